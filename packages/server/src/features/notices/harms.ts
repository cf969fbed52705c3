import { createHash } from 'node:crypto'
import type { HurtService, Incident } from '../incidents/incident.ts'
import { isOngoing, type Period } from '../incidents/periods.ts'

/** The worst first. A pool that is `down` is also `partial`, so that its recovery, one endpoint after the other, is no news. */
export const HARM_KINDS = ['no_address', 'down', 'partial'] as const

/** One thing in an incident that people must be told. */
export interface Harm {
  /** The same on all servers. It is short, because each notice records the keys of thousands of services. */
  readonly key: string
  readonly kind: (typeof HARM_KINDS)[number]
  readonly service: string
  /** For `no_address`: `web over IPv6 in country:DE`. Otherwise the service. */
  readonly clients: string
  readonly isOver: boolean
}

/** All harm that an incident has done. A problem has no services, and is one harm. */
export function harmsOf(incident: Incident): readonly Harm[] {
  const { services, upAt } = incident
  if (services.length === 0)
    return [{ key: 'problem', kind: 'down', service: '', clients: '', isOver: upAt !== undefined }]
  if (!KNOWN.has(services)) KNOWN.set(services, services.flatMap(harmsTo))
  return KNOWN.get(services)!
}

const KNOWN = new WeakMap<Incident['services'], readonly Harm[]>()

function harmsTo({ service, outages = [], unserved = [] }: HurtService): readonly Harm[] {
  const harm = (kind: Harm['kind'], period: Period, clients = service, group = ''): Harm => {
    const key = createHash('sha256').update(`${service} ${kind} ${group}`).digest('base64url').slice(0, 8)
    return { key, kind, service, clients, isOver: !isOngoing(period) }
  }
  const last = outages.at(-1)
  return [
    ...unserved.flatMap((one) =>
      one.isCause ? one.groups.map((group) => harm('no_address', one, one.clients, group)) : [],
    ),
    ...(last === undefined
      ? []
      : [{ ...harm('down', last), ...(!last.isDown && { isOver: true }) }, harm('partial', last)]),
  ]
}
