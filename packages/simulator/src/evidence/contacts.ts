import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import type { SimulatedMachine } from '../host/machine.ts'
import type { SimulatedProcess } from '../host/process.ts'
import type { NetworkMember } from '../layout.ts'
import type { World } from '../world/world.ts'
import { BAD_STORE, REJOIN_MS } from './connectivity.ts'

/** How a server hears another server or an agent. */
export interface ServerContact {
  /** For how long it has surely got each of its entries at once. */
  readonly sureMs: number
  /** How old its latest entry may be; 0 while the contact is sure. */
  readonly unsureMs: number
  /** How much older than with a sure contact a vote may be that still counts. */
  readonly staleMs: number
  /** For how long it has surely heard nothing, and whether that has taken the other's vote away. */
  readonly lostMs: number
  readonly isLost: boolean
}

interface Link {
  /** The last times at which the contact was not sure, was sure, and was possible. */
  brokenAt: number
  sureAt: number
  possibleAt: number
}

/** Whose votes each server counts, by the faults alone. */
export class Contacts {
  readonly #links = new Map<SimulatedMachine, Map<SimulatedMachine, Link>>()
  readonly #started = new Set<SimulatedProcess | undefined>()
  #now = 0
  /** When an entry could last reach a server long after it was written. */
  #delayedAt = 0

  /** Call it twice a second. */
  observe({ machines, servers, network, layout, timeline: { now } }: World): void {
    this.#now = now
    for (const machine of machines) {
      const isServing =
        servers.find((server) => server === machine)?.http !== undefined || machine.member.role === 'agent'
      if (isServing && now - machine.process!.startedAt > LOADED_MS) this.#started.add(machine.process)
    }
    const storesOf = new Map<SimulatedMachine, readonly NetworkMember[]>(
      machines.map((machine) => [
        machine,
        machine.process?.isAlive ? layout.stores.filter((store) => network.reachesStore(machine.member, store)) : [],
      ]),
    )
    const isSteady = (machine: SimulatedMachine): boolean =>
      this.hasStarted(machine) && !network.has('starved', machine.name)
    // After a repair a server may find an entry that is new to it, although its writer is long gone.
    const isRepaired = network.episodes.some(({ to }) => to <= now && to > now - REJOIN_MS)
    if (isRepaired || !machines.every((other) => isSteady(other) || !other.process?.isAlive)) this.#delayedAt = now
    if (network.faults.some(({ kind }) => kind === 'slow' || kind === 'frozen')) this.#delayedAt = now
    for (const server of servers) {
      const own = storesOf.get(server)!
      const good = own.filter(({ name }) => !BAD_STORE.some((kind) => network.has(kind, name)))
      // Other servers carry entries from store to store.
      const near = new Set(own)
      for (const store of near)
        for (const carried of servers.map((server) => storesOf.get(server)!))
          for (const other of carried.includes(store) ? carried : []) near.add(other)
      for (const other of machines) {
        const link = this.#linkOf(server, other)
        const theirs = storesOf.get(other)!
        const isGood = isSteady(server) && isSteady(other) && good.some((store) => theirs.includes(store))
        // At the start of a history no old connection has to time out.
        if (!isGood) link.brokenAt = now < SILENCE_MS ? now - REJOIN_MS + 2 * BEAT_MS : now
        if (now - link.brokenAt >= REJOIN_MS) link.sureAt = now
        if (isRepaired || !isSteady(server) || theirs.some((store) => near.has(store))) link.possibleAt = now
      }
    }
  }

  /** Whether the present process of a machine has loaded its configuration. */
  hasStarted({ process }: SimulatedMachine): boolean {
    return this.#started.has(process)
  }

  between(server: SimulatedMachine, other: SimulatedMachine): ServerContact {
    if (server === other)
      return { sureMs: this.#now - server.process!.startedAt, unsureMs: 0, staleMs: 0, lostMs: 0, isLost: false }
    const { brokenAt, sureAt, possibleAt } = this.#linkOf(server, other)
    return {
      sureMs: Math.max(0, this.#now - brokenAt - REJOIN_MS),
      unsureMs: this.#now - sureAt,
      // A store that loses entries delays none, so a vote is either recent or over.
      staleMs: Math.min(this.#now - sureAt, this.#now - this.#delayedAt > VOTE_MS ? VOTE_MS : Number.POSITIVE_INFINITY),
      lostMs: this.#now - possibleAt,
      isLost: this.#now - possibleAt > SILENCE_MS + 4 * BEAT_MS,
    }
  }

  #linkOf(server: SimulatedMachine, other: SimulatedMachine): Link {
    const links = this.#links.get(server) ?? new Map<SimulatedMachine, Link>()
    if (!links.has(other)) this.#links.set(server, links.set(other, { brokenAt: 0, sureAt: 0, possibleAt: 0 }))
    return links.get(other)!
  }
}

const LOADED_MS = 2000
/** An entry is read within two beats, and counts for a silence. */
const VOTE_MS = 2 * BEAT_MS + SILENCE_MS
