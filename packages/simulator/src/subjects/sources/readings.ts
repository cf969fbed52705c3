import { hasHad, type SourceMoment } from '../../evidence/connectivity.ts'
import type { ServerMachine } from '../../host/server-machine.ts'

/** The addresses that a server would read in a file or at an SRV name; undefined if it cannot read them. */
export type Reading = readonly string[] | undefined

/** The time in which every server reads a change, and hears what the others read, or that they are gone. */
export const SETTLE_MS = 15_000
/** ES14: servers that disagree for more than 30 s beyond the TTL are a problem. */
const DISAGREEMENT_MS: number = 30_000 + SETTLE_MS

/** Records what each server may have read lately in a file or at an SRV name. */
export class Readings {
  readonly #seen = new Map<ServerMachine, { readonly reading: Reading; readonly from: number; to: number }[]>()

  /** A starved server may be minutes behind, so what it has read stays possible. */
  note({ world, now }: SourceMoment, server: ServerMachine, reading: Reading): void {
    const seen = (this.#seen.get(server) ?? []).filter(({ to }) => now - to <= SETTLE_MS)
    if (hasHad(world, 'starved', server.name, 0)) for (const reading of seen) reading.to = now
    const last = seen.at(-1)
    if (last !== undefined && last.reading?.join() === reading?.join()) last.to = now
    else seen.push({ reading, from: now, to: now })
    this.#seen.set(server, seen)
  }

  recent(server: ServerMachine): readonly Reading[] {
    return this.#seen.get(server)!.map(({ reading }) => reading)
  }

  /** The present reading, and since when it has been the same. */
  last(server: ServerMachine): { readonly reading: Reading; readonly from: number } {
    return this.#seen.get(server)!.at(-1)!
  }

  /** Whether a server has failed to read for long, and so have all that it may hear. */
  #isUnreadable(moment: SourceMoment, server: ServerMachine): boolean {
    const { hearing, now } = moment
    const hasFailed = (other: ServerMachine): boolean =>
      this.last(other).reading === undefined && now - this.last(other).from > 2 * SETTLE_MS
    return now - hearing.sureSince(server, server) > 2 * SETTLE_MS && moment.world.servers.every(hasFailed)
  }

  /** Whether a server has long heard another that reads something else. */
  #isDisputed({ world, hearing, now }: SourceMoment, server: ServerMachine): boolean {
    const own = this.last(server)
    return world.servers.some((other) => {
      const { reading, from } = this.last(other)
      if (own.reading === undefined || reading === undefined || own.reading.join() === reading.join()) return false
      return now - Math.max(from, own.from, hearing.sureSince(server, other)) > DISAGREEMENT_MS
    })
  }

  /** Why the status of a server must name the source. */
  failure(moment: SourceMoment, server: ServerMachine): string | undefined {
    if (this.#isUnreadable(moment, server)) return 'no server can read it'
    return this.#isDisputed(moment, server) ? 'another server has long read something else' : undefined
  }
}

/** Whether a server has just reached a store again. It may find an old list there, and keeps it until it knows who else is alive (ES14). */
export function hasJustFoundStore(
  { world: { network, layout }, now }: SourceMoment,
  { member }: ServerMachine,
): boolean {
  const states = network.statesSince(now - SETTLE_MS)
  return layout.stores.some(
    (store) => network.reachesStore(member, store) && !states.every((state) => state.reachesStore(member, store)),
  )
}

/** The servers whose readings a server surely has, and those whose readings it may have. It is among them itself. */
export function votersOf(
  { world, hearing, now }: SourceMoment,
  server: ServerMachine,
): { readonly sure: readonly ServerMachine[]; readonly possible: readonly ServerMachine[] } {
  return {
    sure: world.servers.filter((other) => now - hearing.sureSince(server, other) >= SETTLE_MS),
    possible: world.servers.filter((other) => now - hearing.possibleAt(server, other) <= SETTLE_MS),
  }
}
