import { BAD_STORE, type Connectivity, REJOIN_MS } from '../../evidence/connectivity.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { type NetworkMember, OUTSIDE } from '../../layout.ts'
import type { Network } from '../../world/network.ts'
import type { World } from '../../world/world.ts'
import { fallMs } from './editions.ts'
import type { RolloutAttempt } from './operators.ts'

/** What the world has done to a rollout, from shortly before its request until now. */
export class Circumstances {
  readonly #world: World
  readonly #hearing: Connectivity
  readonly #first: ServerMachine
  readonly #sentAt: number

  constructor(world: World, hearing: Connectivity, { server, sentAt }: Pick<RolloutAttempt, 'server' | 'sentAt'>) {
    this.#world = world
    this.#hearing = hearing
    this.#first = server
    this.#sentAt = sentAt
  }

  /** Whether the first server has run throughout, and has lost no store to a fault since the request. */
  get isFirstSteady(): boolean {
    const first = this.#first
    const states = this.#statesWithin(0)
    const hasLost = (store: NetworkMember): boolean =>
      turnsFalse(states.map((state) => state.reachesStore(first.member, store)))
    const { stores } = this.#world.layout
    const keepsStore = stores.some((store) => states.every((state) => state.reachesStore(first.member, store)))
    const runsSince = this.#hearing.sureSince(first, first)
    // A start lasts until the server has read all its stores. That takes several beats after one was slow.
    const earlier = this.#world.network.statesSince(runsSince, this.#sentAt - REJOIN_MS)
    const isUnread = (store: NetworkMember): boolean =>
      states.some((state) => state.reachesStore(first.member, store)) &&
      !earlier.some((state) => state.reachesStore(first.member, store) && !state.has('frozen', store.name))
    const isStillReading =
      stores.some(isUnread) ||
      this.#world.network.episodes.some(
        ({ fault, from, to }) =>
          fault.kind === 'slow' && from < runsSince + STARTING_MS && to > this.#sentAt - REJOIN_MS,
      )
    // It answers queries before it has given up on a store that it cannot reach.
    const awaitsStore = stores.some((store) => earlier.some((state) => !state.reachesStore(first.member, store)))
    const isReady = Math.max(first.readyAt, runsSince + (awaitsStore ? STARTING_MS : 0)) < this.#sentAt
    // A process whose disk hangs takes long to stop.
    const isStopping = states.some((state) => state.has('stopped', first.name))
    return isReady && !isStillReading && !isStopping && (keepsStore || !stores.some(hasLost))
  }

  /** Whether a server that may be waited for has been held up in one of the ways of ER4. */
  get mayDelay(): boolean {
    const { servers, layout } = this.#world
    const heard = servers.filter((server) => this.#hearing.possibleAt(this.#first, server) >= this.#sentAt)
    return this.#statesWithin(STARTING_MS).some((state) =>
      heard.some(({ name, member }) => {
        const stores = layout.stores.filter((store) => state.reachesStore(member, store))
        const isLate =
          stores.length > 0 && stores.every((store) => BAD_STORE.some((kind) => state.has(kind, store.name)))
        return (
          isLate ||
          state.has('starved', name) ||
          state.has('hung', name) ||
          (!state.has('burn', member.site) && !state.reaches(member, OUTSIDE))
        )
      }),
    )
  }

  /** The servers without whose agreement the rollout cannot have ended. */
  get awaited(): readonly ServerMachine[] {
    const { servers } = this.#world
    const heard = servers.filter((server) => this.#hearing.possibleAt(this.#first, server) >= this.#sentAt)
    const isHeardByAll = (server: ServerMachine): boolean =>
      heard.every((other) => this.#hearing.sureSince(server, other) < this.#sentAt - REJOIN_MS)
    return servers.filter((server) => server === this.#first || (heard.includes(server) && isHeardByAll(server)))
  }

  /** Whether some server may take an address for healthy at the start of its trial, and then for failing. */
  readonly mayBeginToFail = (address: string): boolean => {
    const { network, machines, layout } = this.#world
    const states = this.#statesWithin(fallMs(layout, address))
    return (
      // An agent may still vote by the failures that it saw with the same check, before another edition replaced it.
      network.origins.mayHaveFailed(address, this.#sentAt - RISE_MS) ||
      machines.some(({ member, process }) => {
        const passes = states.map((state) => state.probe(member, address) === 'success')
        // A process that has just started has no result of its own, and goes by the others.
        return turnsFalse([process!.startedAt > this.#sentAt - STARTING_MS, ...passes])
      })
    )
  }

  /** Whether a server has seen an address up for long, and no process that it can hear has failed it or passes everything. */
  isHealthyAt({ member, process }: ServerMachine, address: string): boolean {
    const { network, machines, layout } = this.#world
    if (network.origins.mayHaveFailed(address, this.#sentAt - RISE_MS)) return false
    const states = this.#statesWithin(RISE_MS)
    const isHeard = (other: NetworkMember, state: Network): boolean =>
      other === member ||
      layout.stores.some((store) => state.reachesStore(member, store) && state.reachesStore(other, store))
    const agrees = (other: NetworkMember, state: Network): boolean =>
      !state.has('flatterer', other.name) && (!isHeard(other, state) || state.probe(other, address) === 'success')
    return (
      process!.startedAt < this.#sentAt - STARTING_MS &&
      states.every(
        (state) => state.reaches(member, OUTSIDE) && machines.every((machine) => agrees(machine.member, state)),
      )
    )
  }

  #statesWithin(msBefore: number): readonly Network[] {
    return this.#world.network.statesSince(this.#sentAt - msBefore)
  }
}

function turnsFalse(values: readonly boolean[]): boolean {
  return values.some((value, i) => !value && values[i - 1] === true)
}

/** A process has read its stores and has its first results by then. */
const STARTING_MS = 5000
/** The checks of the editions have followed a repair by then. */
const RISE_MS = 15_000
