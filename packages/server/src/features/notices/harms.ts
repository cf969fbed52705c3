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

/** All harm that an incident has done. */
export function harmsOf({ services }: Incident): readonly Harm[] {
  if (!KNOWN.has(services)) KNOWN.set(services, services.flatMap(harmsTo))
  return KNOWN.get(services)!
}

/** Saved notices have these keys, so they must not change. */
export function harmKey(subject: string, kind: Harm['kind'], group = ''): string {
  return createHash('sha256').update(`${subject} ${kind} ${group}`).digest('base64url').slice(0, 8)
}

const KNOWN = new WeakMap<Incident['services'], readonly Harm[]>()

function harmsTo({ service, outages = [], unserved = [] }: HurtService): readonly Harm[] {
  const harm = (kind: Harm['kind'], period: Period, clients = service, group = ''): Harm => {
    return { key: harmKey(service, kind, group), kind, service, clients, isOver: !isOngoing(period) }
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
