import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import type { SourceMoment } from '../../evidence/connectivity.ts'
import type { Contacts } from '../../evidence/contacts.ts'
import { WARM_MS } from '../../history.ts'
import type { SimulatedMachine } from '../../host/machine.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { KnownPool } from '../../world/outside.ts'
import type { Family } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { EndpointOwner, Listing } from '../services/owner.ts'
import { joinResults, type Pusher, type PushResult } from '../services/pusher.ts'
import { addressesOf, CHECKS, type DrawnPool, type DrawnService, familyOf } from '../services/services.ts'
import { HEARD_MS, Votes } from '../services/votes.ts'

/** What a server must know of an endpoint by now. A field is undefined if the server may believe one thing or another. */
export interface EndpointFact {
  readonly listing: Listing | undefined
  readonly result: PushResult | undefined
  readonly isDrained: boolean | undefined
}

/** Gives the facts about the endpoint with an address. */
export type Facts = (address: string) => EndpointFact

/** Whether a server must count an endpoint as healthy. */
export function isHealthy({ listing, result }: EndpointFact): boolean {
  return listing === 'listed' && result === 'up'
}

/** Whether a result is up or unconfirmed. Either ranks above every dead endpoint. */
export function isWell(result: EndpointFact['result']): boolean {
  return result === 'up' || result === 'sound'
}

/** Whether an endpoint is listed and well. */
export function isSound({ listing, result }: EndpointFact): boolean {
  return listing === 'listed' && isWell(result)
}

/** Whether an endpoint is down, disputed, or has never been up. */
export function isDead({ result }: EndpointFact): boolean {
  return result === 'disputed' || result === 'down' || result === 'never'
}

/** Whether nobody says that an endpoint is up, although it need not be down. */
export function isUnconfirmed({ result }: EndpointFact): boolean {
  return result === 'expired' || result === 'stranded'
}

/** Whether an endpoint cannot be a client's healthy address. */
export function isOut(fact: EndpointFact): boolean {
  return fact.listing === 'removed' || isDead(fact)
}

/** Whether a pool surely has enough endpoints of a family up for `panic` and `min_healthy`. */
export function hasEnough(
  { panic }: DrawnService,
  pool: DrawnPool,
  family: Family,
  facts: Facts,
  isUp: (fact: EndpointFact) => boolean = isHealthy,
): boolean {
  const all = addressesOf(pool, family).map(facts)
  const counting = all.filter(({ listing, result }) => listing !== 'removed' && result !== 'never')
  return all.filter(isUp).length >= Math.max(pool.minHealthy ?? 1, panic * counting.length)
}

/** Whether a pool is surely not drained by its team, and has enough endpoints up in each of its families. */
export function isServing(
  service: DrawnService,
  pool: DrawnPool,
  facts: Facts,
  isUp: (fact: EndpointFact) => boolean,
): boolean {
  if (facts(pool.addresses[0]!).isDrained !== false) return false
  return [...new Set(pool.addresses.map(familyOf))].every((family) => hasEnough(service, pool, family, facts, isUp))
}

/** The callers of one service. */
export interface Callers {
  readonly owners: ReadonlyMap<DrawnPool, EndpointOwner>
  /** By address, one for each receiver. Empty unless the service has a push check. */
  readonly pushers: ReadonlyMap<string, readonly Pusher[]>
}

/** Joins what the world and the callers know about the endpoints of one service. It never asks a server. */
export class Truth {
  readonly votes: Votes
  readonly #contacts: Contacts
  readonly #service: DrawnService
  readonly #callers: Callers
  /** By process and address: since when the process has surely had the endpoint. */
  readonly #listedSince = new Map<SimulatedProcess | undefined, Map<string, number>>()
  readonly #facts = new Map<ServerMachine, ReadonlyMap<string, EndpointFact>>()
  /** When a server last reached nothing outside. */
  readonly #cutAt = new Map<ServerMachine, number>()
  /** By server and address: when callers had last taken it away for sure, and when possibly. */
  readonly #withdrawnAt = new Map<string, number>()
  readonly #doubtedAt = new Map<string, number>()

  constructor(service: DrawnService, callers: Callers, contacts: Contacts) {
    this.#contacts = contacts
    const timings = service.pools.flatMap((pool) =>
      pool.addresses.map((address) => [address, CHECKS[service.check]] as const),
    )
    this.votes = new Votes(new Map(timings), this.#contacts, service.hasGrayKeys === true)
    this.#service = service
    this.#callers = callers
  }

  /** Call it twice a second. */
  observe(moment: SourceMoment): void {
    const { world } = moment
    for (const owner of this.#callers.owners.values()) owner.observe(moment)
    this.votes.observe(world, (machine, address) => this.#isProbed(world, machine, address))
    for (const server of world.servers) {
      if (!world.network.reaches(server.member, OUTSIDE)) this.#cutAt.set(server, world.timeline.now)
      this.#facts.set(server, this.#findFacts(world, server))
    }
  }

  factsAt(server: ServerMachine): Facts {
    const facts = this.#facts.get(server)!
    return (address) => facts.get(address)!
  }

  readonly wasWithdrawn: KnownPool['wasWithdrawn'] = ({ name }, address, since) => {
    const isRecent = (times: ReadonlyMap<string, number>): boolean =>
      (times.get(`${name} ${address}`) ?? 0) >= Math.max(since, WARM_MS)
    return isRecent(this.#withdrawnAt) || (isRecent(this.#doubtedAt) ? undefined : false)
  }

  /** An agent probes what the servers that it hears want. */
  #isProbed({ servers }: World, machine: SimulatedMachine, address: string): boolean {
    return servers.some((server) => {
      if (server !== machine && machine.member.role === 'server') return false
      const isHeard = this.#contacts.between(server, machine).unsureMs === 0
      // A server keeps an endpoint after its lease only while it sees it up.
      const fact = this.#facts.get(server)?.get(address)
      const mayBeDropped = fact?.listing === 'lapsed' && !isWell(fact.result)
      return isHeard && !mayBeDropped && this.#listedSince.get(server.process)?.has(address) === true
    })
  }

  #findFacts(world: World, server: ServerMachine): ReadonlyMap<string, EndpointFact> {
    const { now } = world.timeline
    const listedSince = this.#listedSince.getOrInsertComputed(server.process, () => new Map<string, number>())
    const facts = new Map<string, EndpointFact>()
    for (const [pool, owner] of this.#callers.owners) {
      for (const address of pool.addresses) {
        const listing = owner.listingAt(world, server, address)
        if (listing === undefined || listing === 'removed' || !this.#contacts.hasStarted(server))
          listedSince.delete(address)
        else if (!listedSince.has(address)) listedSince.set(address, now)
        const listedMs = now - (listedSince.get(address) ?? now)
        const probed = this.#resultAt(world, server, address, listedMs)
        // EC2: the report of a source makes a spare address down, as if it had been up before.
        const isReported = (listing === 'unready' && listedMs > 0) || (probed === 'never' && owner.wasUnready(address))
        const result = isReported ? 'disputed' : probed
        facts.set(address, { listing, result, isDrained: owner.isDrainedAt(server) })
        const said = listing === 'listed' && this.#callers.pushers.has(address) ? result : listing
        if (said === undefined) this.#doubtedAt.set(`${server.name} ${address}`, now)
        else if (said !== 'listed' && said !== 'up' && said !== 'sound')
          this.#withdrawnAt.set(`${server.name} ${address}`, now)
      }
    }
    return facts
  }

  #resultAt(world: World, server: ServerMachine, address: string, listedMs: number): EndpointFact['result'] {
    const pushers = this.#callers.pushers.get(address)
    const result = pushers
      ? joinResults(pushers.map((pusher) => pusher.resultAt(world, server, this.#contacts, listedMs)))
      : this.votes.resultAt(server, address)
    // EC1: a server that was cut off may only have missed the next push.
    const wasCut = world.timeline.now - (this.#cutAt.get(server) ?? Number.NEGATIVE_INFINITY) < AFTER_CUT_MS
    if (pushers && wasCut && result !== 'up' && result !== 'never') return undefined
    // EH3: a server that starts keeps the verdicts of its disk.
    const isStarting = world.timeline.now - server.process!.startedAt < SILENCE_MS + 2 * BEAT_MS
    const isNew = isStarting || listedMs < CHECKS[this.#service.check].intervalMs + HEARD_MS
    if (!isNew && result !== 'sound') return result
    // Without votes the last verdict stands, and at worst becomes stale.
    const before = world.timeline.now < WARM_MS ? 'up' : this.#facts.get(server)!.get(address)!.result
    return isWell(before) && isWell(result) ? 'sound' : undefined
  }
}

/** A server notices the end of a cut within a few beats, and then waits two silences for pushes. */
const AFTER_CUT_MS = 2 * SILENCE_MS + 3 * BEAT_MS
