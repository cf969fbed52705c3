import { formatSpan } from '@windrose/text'
import type { FleetLayout } from '../layout.ts'
import type { RandomStream } from '../random-stream.ts'

/** Something that goes wrong at a site, on a machine, or between two of them. */
export interface Fault {
  readonly kind: FaultKind
  /** The name of a site, a machine or a store, or the address of an endpoint. */
  readonly at: string
  /** The other end of a link. */
  readonly to?: string
  /** How far a clock is ahead; negative if it is behind. For `days`, how much time passes. */
  readonly skewMs?: number
}

/** What each kind of fault happens to, and what it means. `Network` and `World.begin` make it so. */
export const FAULTS = {
  burn: ['site', 'burns with all that stands in it'],
  dead: ['site', 'has only dead endpoints'],
  edge: ['site', 'has endpoints that can be reached only from inside'],
  cut: ['site', 'is cut off from everything'],
  nat: ['site', 'loses the Internet, but not the private network to the stores'],
  filter: ['site', 'can open no connection to the outside, but takes them'],
  management: ['site', 'cannot reach the stores of other sites'],
  isolated: ['site', 'loses all other sites and stores; users reach it'],
  unprobed: ['site', 'has endpoints whose check nobody can run'],
  private: ['site', 'opens its health ports only to the inside'],
  link: ['link', 'loses its link with'],
  oneway: ['link', 'can open no connection to'],
  sick: ['endpoint', 'is dead'],
  killed: ['machine', 'is killed with kill -9, after one of its next writes'],
  stopped: ['machine', 'is stopped'],
  starved: ['machine', 'gets the processor for 2 seconds in 12'],
  deaf: ['machine', 'cannot probe other sites'],
  blind: ['machine', 'cannot run its checks'],
  liar: ['machine', 'sees all other sites down'],
  flatterer: ['machine', 'sees everything up'],
  uplink: ['machine', 'reaches nothing at all; users reach it'],
  unresolved: ['machine', 'loses its resolver, and finds neither stores nor targets'],
  clock: ['machine', 'has a clock that is'],
  misled: ['server', 'has a resolver that lies'],
  full: ['server', 'has a full disk'],
  hung: ['server', 'has a disk whose writes hang'],
  wiped: ['server', 'is lost, and is installed again with an empty disk'],
  restored: ['server', 'is lost, and is restored from its last backup'],
  lost: ['store', 'answers nobody'],
  slow: ['store', 'takes two seconds for each command'],
  frozen: ['store', 'returns what it had when it froze'],
  emptied: ['store', 'loses all entries, again and again'],
  old: ['store', 'fails, and returns with the entries of its last dump'],
  storeless: ['fleet', 'loses all its stores'],
  control: ['fleet', 'gets no response from its control servers'],
  unanswered: ['fleet', 'gets no response to its notices, although they arrive'],
  days: ['fleet', 'is off while the true time jumps'],
} as const

/** The name of a kind of fault. */
export type FaultKind = keyof typeof FAULTS

/** The kinds that any history may have. The others happen only where a history says so. */
export const COMMON_FAULTS: readonly FaultKind[] = (Object.keys(FAULTS) as FaultKind[]).filter(
  (kind) => !['days', 'hung', 'control', 'unanswered'].includes(kind),
)

/** The faults after which a server may lack what it has written. */
export const LOSE_DISK: readonly FaultKind[] = ['wiped', 'restored', 'full', 'hung']

/** Describes a fault in words. */
export function formatFault({ kind, at, to, skewMs }: Fault): string {
  const skew = skewMs === undefined ? '' : ` ${formatSpan(Math.abs(skewMs))} ${skewMs > 0 ? 'ahead' : 'behind'}`
  return `${at} ${FAULTS[kind][1]}${to === undefined ? '' : ` ${to}`}${skew}`
}

/** Draws a fault of this kind. `addresses` are those of the endpoints. */
export function drawFault(
  draw: RandomStream,
  kind: FaultKind,
  layout: FleetLayout,
  addresses: readonly string[],
): Fault {
  const { sites, servers, agents, stores } = layout
  switch (FAULTS[kind][0]) {
    case 'site':
      return { kind, at: draw.pick(sites) }
    case 'link': {
      const [at, to] = draw.some(sites, 2)
      return { kind, at: at!, to: to! }
    }
    case 'endpoint':
      return { kind, at: draw.pick(addresses) }
    case 'machine': {
      const { name: at } = draw.pick([...servers, ...servers, ...agents])
      return kind === 'clock' ? { kind, at, skewMs: draw.pick(SKEWS_MS) * draw.pick([1, -1]) } : { kind, at }
    }
    case 'server':
      return { kind, at: draw.pick(servers).name }
    case 'store':
      return { kind, at: draw.pick(stores).name }
    case 'fleet':
      return { kind, at: FLEET }
  }
}

/** The `at` of a fault of the whole fleet. */
export const FLEET = 'the fleet'

const DAY_MS = 86_400_000
const SKEWS_MS = [120_000, 900_000, 2 * DAY_MS, 40 * DAY_MS, 730 * DAY_MS]
