/** The code of a simulation without a server, loaded only for that. A lazy import of the package would load all of it. */
export { simulateFromFile } from '@windrose/what-if'
