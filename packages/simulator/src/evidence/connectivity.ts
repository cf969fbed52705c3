import { observerOf, type SimulatedHistory } from '../history.ts'
import type { ServerMachine } from '../host/server-machine.ts'
import { OUTSIDE } from '../layout.ts'
import type { FaultKind } from '../world/faults.ts'
import type { World } from '../world/world.ts'

/** A moment of a history, as the judges of sources see it. */
export interface SourceMoment {
  readonly world: World
  readonly hearing: Connectivity
  readonly now: number
}

/** The time in which two servers find each other again: a timeout of the old connection, a new one, and two heartbeats. */
export const REJOIN_MS = 10_000

/** Which servers hear each other, by the faults alone. Between "surely" and "possibly" a judge demands nothing. */
export class Connectivity {
  /** The servers that have lost what they had learnt, at this moment. */
  forgetful: readonly ServerMachine[] = []
  /** When a server last lost what it had learnt. */
  forgotAt: number = Number.NEGATIVE_INFINITY
  /** Since when all servers surely hear each other; Infinity if they do not. */
  wholeSince: number = Number.POSITIVE_INFINITY
  /** Since when one and the same server is surely heard by no other; Infinity if there is none. */
  silentSince: number = Number.POSITIVE_INFINITY
  /** Whether all servers have heard each other since one last lost what it had learnt. */
  isAcquainted = false
  /** When a server last could not reach the Internet, so that it may take itself for cut off. */
  cutAt: number = Number.NEGATIVE_INFINITY
  readonly #sureSince = new Map<string, number>()
  readonly #possibleAt = new Map<string, number>()

  /** Since when two servers have run and shared a good store; Infinity if they do not. A running server hears itself. */
  sureSince(a: ServerMachine, b: ServerMachine): number {
    return this.#sureSince.get(a.name + b.name) ?? Number.POSITIVE_INFINITY
  }

  /** When two servers last ran and reached the same store. */
  possibleAt(a: ServerMachine, b: ServerMachine): number {
    return this.#possibleAt.get(a.name + b.name) ?? Number.NEGATIVE_INFINITY
  }

  /** Call it twice a second. */
  observe(world: World): void {
    const { servers, network, layout, timeline } = world
    const { now } = timeline
    const reached = servers.map(({ member }) => layout.stores.filter((store) => network.reachesStore(member, store)))
    const isSteady = ({ name, http }: ServerMachine): boolean => http !== undefined && !network.has('starved', name)
    for (const [i, server] of servers.entries()) {
      for (const [j, other] of servers.entries()) {
        const key = server.name + other.name
        const shared = reached[i]!.filter((store) => reached[j]!.includes(store))
        const isGood = i === j || shared.some(({ name }) => !BAD_STORE.some((kind) => network.has(kind, name)))
        if (!isGood || !isSteady(server) || !isSteady(other)) this.#sureSince.delete(key)
        else if (!this.#sureSince.has(key)) this.#sureSince.set(key, now)
        if (server.process?.isAlive && other.process?.isAlive && (i === j || shared.length > 0))
          this.#possibleAt.set(key, now)
      }
    }
    this.wholeSince = Math.max(...servers.flatMap((a) => servers.map((other) => this.sureSince(a, other))))
    const heardAt = (server: ServerMachine): number =>
      Math.max(0, ...servers.flatMap((other) => (other === server ? [] : this.possibleAt(server, other))))
    const earliest = Math.min(...servers.map(heardAt))
    this.silentSince = earliest < now ? earliest : Number.POSITIVE_INFINITY
    if (servers.some(({ member }) => !network.reaches(member, OUTSIDE))) this.cutAt = now
    this.forgetful = servers.filter((server) => isForgetting(world, server))
    if (this.forgetful.length > 0) this.forgotAt = now
    this.isAcquainted = this.forgetful.length === 0 && (this.isAcquainted || now - this.wholeSince >= REJOIN_MS)
  }
}

/** Returns the history's shared record of which servers hear each other. */
export function connectivityOf(history: SimulatedHistory): Connectivity {
  return observerOf(history, Connectivity)
}

/** The faults that make a store unreliable without making it unreachable. */
export const BAD_STORE: readonly FaultKind[] = ['slow', 'frozen', 'emptied']

/** A process whose disk was full or hung takes with it what it could not save. */
function isForgetting({ network, timeline }: World, { name, process }: ServerMachine): boolean {
  if (network.has('wiped', name) || network.has('restored', name)) return true
  if (process === undefined || process.isAlive) return false
  const faults = network.faultsWithin(timeline.now - process.startedAt)
  return faults.some(({ kind, at }) => (kind === 'full' || kind === 'hung') && at === name)
}

/** Whether a machine has had a fault at some time in the last `ms`. */
export function hasHad({ network }: World, kind: FaultKind, name: string, ms: number): boolean {
  return network.faultsWithin(ms).some((fault) => fault.kind === kind && fault.at === name)
}
