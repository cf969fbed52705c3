import type { Fleet, FoundNote } from '@windrose/fleet'
import type { Incident } from '../incidents/incident.ts'

/**
 * Returns one note for each vantage whose prober finds that all its paths to the outside lose packets (C15). It is dormant while
 * the site of that name has one of the `open` incidents.
 */
export function findLossyUplinks(
  { vantage: own, prober, peers }: Fleet,
  open: readonly Incident[],
): readonly FoundNote[] {
  const others = peers.flatMap(({ vantage, isAlive, body }) => (isAlive && body.lossy ? vantage : []))
  const vantages = new Set([...(prober.stats().isLossy ? [own] : []), ...others])
  return [...vantages].sort().map((vantage) => ({
    subject: vantage,
    about: { site: vantage },
    message: `all paths from vantage ${vantage} lose packets, also those to the control servers; its own uplink may be broken, so its timeouts move no clients`,
    isDormant: open.some(({ site }) => site === vantage),
  }))
}
