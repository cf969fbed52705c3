/**
 * The `windrose` command.
 *
 * Read `program.ts` first. Each family of verbs has a folder, which is loaded only when one of its verbs is used.
 */

export { createProgram } from './program.ts'
