import { hash } from 'node:crypto'
import { minOf } from '@windrose/system'
import type { HurtService, Incident } from '../incidents/incident.ts'
import { type IncidentPeriod, isOngoing } from '../incidents/periods.ts'

/**
 * The kinds of failure that people are told of, the worst first. A pool that is `down` is also `partial`, so that its recovery, one
 * endpoint after the other, is no news.
 */
export const HARM_KINDS = ['no_address', 'down', 'partial'] as const

/** One failure within an incident that people must be told of, such as a pool that is down. */
export interface Harm {
  /** The same on all servers. It is short, because each notice records the keys of thousands of services. */
  readonly key: string
  readonly kind: (typeof HARM_KINDS)[number]
  readonly service: string
  /** For `no_address`: `web over IPv6 in country:DE`. Otherwise the service. */
  readonly clients: string
  readonly isOver: boolean
  /** All services of the findings that have this key, if there are several. */
  readonly services?: readonly string[]
  /** When a harm of an incident began, in epoch milliseconds. */
  readonly seenAt?: number
  /** When its pool was last seen working, if that is known. */
  readonly workedAt?: number | undefined
  /** Whether clients have left the pool, because it fails a steady share of its probes. */
  readonly isUnreliable?: boolean
}

/** Lists all failures of pools and clients in an incident. */
export function harmsOf({ services }: Incident): readonly Harm[] {
  if (!KNOWN.has(services)) {
    const unreliable = services.flatMap(({ outages = [] }) =>
      outages.filter((outage) => outage.isUnreliable && isOngoing(outage)),
    )
    const firstAt = minOf(unreliable.map(({ seenAt }) => seenAt))
    KNOWN.set(
      services,
      services.flatMap((hurt) => harmsTo(hurt, firstAt)),
    )
  }
  return KNOWN.get(services)!
}

/** Whether some clients have lost their last address. */
export function hasNoAddress(harms: readonly Harm[]): boolean {
  return harms.some(({ kind }) => kind === 'no_address')
}

/** The key of a harm. Saved notices have these keys, so they must not change. */
export function harmKey(subject: string, kind: Harm['kind'], group = ''): string {
  return hash('sha256', `${subject} ${kind} ${group}`, 'base64url').slice(0, 8)
}

/**
 * The key of the harm of an unreliable pool. The pools of a sick site become unreliable one by one, over minutes. They share a key, so that
 * a receiver is paged once. A pool that comes much later than the first has a cause of its own.
 */
export function unreliableKey(service: string, group: string, afterFirstMs: number): string {
  return harmKey(afterFirstMs < TOGETHER_MS ? '' : service, 'partial', `unreliable ${group}`)
}

const TOGETHER_MS = 600_000
const KNOWN = new WeakMap<Incident['services'], readonly Harm[]>()

function harmsTo({ service, outages = [], unserved = [] }: HurtService, firstUnreliableAt: number): readonly Harm[] {
  const harm = (kind: Harm['kind'], period: IncidentPeriod, clients = service, group = ''): Harm => {
    return {
      key: harmKey(service, kind, group),
      kind,
      service,
      clients,
      isOver: !isOngoing(period),
      seenAt: period.seenAt,
    }
  }
  const last = outages.at(-1)
  const workedAt = last?.began.earliest ?? undefined
  // A page that says "no users were sent there" does not speak for a pool with users.
  const shared = last?.isUnreliable && {
    key: unreliableKey(service, last.isIdle ? 'idle' : '', last.seenAt - firstUnreliableAt),
    isUnreliable: true,
  }
  return [
    ...unserved.flatMap((period) =>
      period.isCause ? period.groups.map((group) => harm('no_address', period, period.clients, group)) : [],
    ),
    ...(last === undefined
      ? []
      : [
          { ...harm('down', last), workedAt, ...(!last.isDown && { isOver: true }) },
          { ...harm('partial', last), workedAt, ...shared },
        ]),
  ]
}
