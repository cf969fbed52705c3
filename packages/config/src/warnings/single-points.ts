import { type Compilation, reportAtKey } from '../compilation.ts'

/** Warns of parts that could be lost together with one site, as far as the file shows it. */
export function warnOfSinglePoints(compilation: Compilation): void {
  const { health, sites } = compilation.settings
  const warn = (message: string, hint: string): void =>
    reportAtKey(compilation, { severity: 'warning', path: ['health', 'stores'], message, hint })
  const [first] = health.stores
  if (first === undefined) return
  // Sentinels and clusters may be spread over several sites.
  if (health.stores.length === 1 && /^rediss?:/.test(first.url)) {
    const message = 'a single store: if it is lost together with a site, each server has only its own checks'
    warn(message, 'add a second one at another site')
  }
  const named = Object.keys(health.vantages)
  const places = new Set(named.length > 0 ? named : Object.keys(sites))
  if (health.vantage !== undefined) places.add(health.vantage)
  if (places.size === 2) {
    const message = `two vantages (${[...places].join(', ')}) cannot tell a wrong report from a broken site: where they disagree, the site in doubt gets no clients`
    warn(message, 'run "windrose agent" at any third location, and list all three in health.vantages')
  }
}
