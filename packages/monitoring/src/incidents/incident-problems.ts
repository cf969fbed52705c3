import { type Impact, type Problem, problemKey, unreliableKey } from '@windrose/fleet'
import { minOf } from '@windrose/system'
import type { HurtService, Incident } from './incident.ts'
import { isOngoing } from './periods.ts'

/** Lists what fails in an incident now, as problems of the kind `site_down`: pools, and clients without an address. */
export function problemsOf(incident: Incident): readonly Problem[] {
  return KNOWN.getOrInsertComputed(incident, ({ site, services }) => {
    const unreliable = services.flatMap(({ outages = [] }) =>
      outages.filter((outage) => outage.isUnreliable && isOngoing(outage)),
    )
    const firstAt = minOf(unreliable.map(({ seenAt }) => seenAt))
    return services.flatMap((hurt) => listFailures(site, hurt, firstAt))
  })
}

const KNOWN = new WeakMap<Incident, readonly Problem[]>()

/** A problem of the kind `site_down` about one pool. */
export function poolProblem(site: string, since: number, reason: string, impact: Impact): Problem {
  const pool = `${impact.service}/${site}`
  const about = { services: [impact.service] }
  return {
    kind: 'site_down',
    subject: site,
    about,
    labels: { pool: [pool] },
    message: `${pool}: ${reason}`,
    since,
    impact,
  }
}

function listFailures(
  site: string,
  { service, outages = [], unserved = [] }: HurtService,
  firstUnreliableAt: number,
): readonly Problem[] {
  const last = outages.at(-1)
  const describe = (kind: Impact['kind'], since: number, more: Partial<Impact>): Problem =>
    poolProblem(site, since, last?.reason ?? '', {
      kind,
      service,
      clients: service,
      key: problemKey(service, kind, more.family),
      ...more,
    })
  const withoutAddress = unserved
    .filter((period) => period.isCause && isOngoing(period))
    .flatMap(({ groups, clients, seenAt }) =>
      groups.map((family) => describe('no_address', seenAt, { clients, family })),
    )
  if (last === undefined || !isOngoing(last)) return withoutAddress
  const { seenAt, isDown, isIdle = false, isUnreliable = false } = last
  const facts = { isIdle, workedAt: last.began.earliest ?? undefined }
  // A page about a pool without users does not speak for one with users.
  const shared = isUnreliable && {
    isUnreliable,
    key: unreliableKey(service, isIdle ? 'idle' : '', seenAt - firstUnreliableAt),
  }
  return [
    ...withoutAddress,
    ...(isDown ? [describe('down', seenAt, facts)] : []),
    describe('partial', seenAt, { ...facts, ...shared }),
  ]
}
