import { type EndpointIndex, type Fleet, stateOn } from '@windrose/fleet'
import { isUpState, mayVote, TargetState } from '@windrose/health'
import { Memo, type TimeSlice } from '@windrose/system'
import * as z from 'zod'
import { listAnswered } from '../alarm/decisions.ts'
import { type EndpointFault, faultAt } from './endpoint-fault.ts'

/** The way from a vantage to an endpoint. */
interface Path {
  readonly vantage: string
  readonly id: string
  /** Since when the fleet has lacked the vantage, in milliseconds of LivedClock. */
  readonly goneAt?: number | undefined
}

/** Finds the answered endpoints that a vantage has reached, and no longer does. The others outvote it, so its users stay (H2). */
export class BrokenPaths {
  /** Both are by endpoint and vantage. */
  #outvoted: ReadonlyMap<string, Path> = new Map()
  #broken: ReadonlyMap<string, Path>

  constructor(saved: unknown) {
    this.#broken = new Map(SAVED.parse(saved).map((path) => [nameOf(path), path]))
  }

  /**
   * The broken paths to save. An agent without a disk forgets at its restart that it has reached an address, so the servers must remember.
   */
  get saved(): readonly Path[] {
    return this.#broken
      .values()
      .map(({ vantage, id }) => ({ vantage, id }))
      .toArray()
  }

  async find(fleet: Fleet, slice: TimeSlice): Promise<readonly EndpointFault[]> {
    const { endpointIndex, votes } = fleet
    const before = this.#outvoted
    const outvoted = findOutvoted(fleet)
    // When a site fails, one vantage is always the first to see that. So a path must be outvoted in two scans.
    const confirmed = [...outvoted].filter(([name]) => before.has(name))
    this.#outvoted = outvoted
    this.#broken = new Map([...keepUnrepaired(this.#broken, fleet), ...confirmed])
    const found: EndpointFault[] = []
    for (const { vantage, id } of this.#broken.values()) {
      const endpoint = findEndpoint(endpointIndex, id)!
      const isOutvoted = votes.vantages.has(vantage) && isUpState(stateOn(endpoint, votes.global))
      const isHarmful = isOutvoted && isAnswered(endpointIndex, endpoint.index)
      found.push(faultAt(endpointIndex, endpoint.index, !isHarmful, vantage))
      if (found.length > FEW && slice.isOver) await slice.next()
    }
    return found
  }
}

const SAVED = z.array(z.object({ vantage: z.string(), id: z.string() })).catch([])
const FEW = 10
/** A process that restarts leaves the fleet meanwhile. */
const RESTART_MS = 600_000

function nameOf({ id, vantage }: Path): string {
  return `${id} from ${vantage}`
}

/** A vantage reports "down" only for a target that it has reached before. */
function findOutvoted(fleet: Fleet): ReadonlyMap<string, Path> {
  const { endpointIndex, votes } = fleet
  const found = new Map<string, Path>()
  for (const { vantage, reported } of fleet.voters()) {
    const together = votes.vantages.get(vantage) ?? reported
    for (let i = reported.indexOf(TargetState.down); i >= 0; i = reported.indexOf(TargetState.down, i + 1)) {
      if (!isUpState(votes.global[i]!) || !mayVote(vantage, endpointIndex.targets[i]!.check)) continue
      for (const endpoint of endpointIndex.endpointsOf[i]!) {
        const { id } = endpoint
        if (stateOn(endpoint, together) === TargetState.down) found.set(nameOf({ vantage, id }), { vantage, id })
      }
    }
  }
  return found
}

/** A path stays broken while its vantage is silent, or its endpoint is down for all. It ends when either is removed. */
function* keepUnrepaired(paths: ReadonlyMap<string, Path>, fleet: Fleet): Generator<[string, Path]> {
  const { targets } = fleet.endpointIndex
  const now = fleet.clock.now()
  for (const [name, { vantage, id, goneAt = now }] of paths) {
    const endpoint = findEndpoint(fleet.endpointIndex, id)
    if (!endpoint?.counting.some((position) => mayVote(vantage, targets[position]!.check))) continue
    const states = fleet.votes.vantages.get(vantage)
    if (states !== undefined && isUpState(stateOn(endpoint, states))) continue
    if (states !== undefined || fleet.roster.members.some((peer) => peer.vantage === vantage))
      yield [name, { vantage, id }]
    else if (now - goneAt < RESTART_MS) yield [name, { vantage, id, goneAt }]
  }
}

function findEndpoint({ endpoints }: EndpointIndex, id: string): EndpointIndex['endpoints'][number] | undefined {
  return BY_ID.of(endpoints, [], () => new Map(endpoints.map((endpoint) => [endpoint.id, endpoint]))).get(id)
}

function isAnswered(index: EndpointIndex, row: number): boolean {
  const { configuration, table, maps } = index
  return configuration.endpoints[row]!.servedBy.some((position) => {
    if (configuration.unsteered?.includes(position)) return false
    const service = configuration.services[position]!
    return ANSWERED.of(service, [table.epochs.buffer, table.epochs[position], maps], () =>
      listAnswered(service, index),
    ).has(row)
  })
}

const BY_ID = new Memo<ReadonlyMap<string, EndpointIndex['endpoints'][number]>>()
const ANSWERED = new Memo<ReadonlySet<number>>()
