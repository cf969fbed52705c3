import { type Name, Rclass, type Rr, Rtype, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import type { SourceMoment } from '../../evidence/connectivity.ts'
import { faultStep, type SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import type { NetworkMember } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { Exception } from '../../ruling.ts'
import type { Resolution } from '../../world/outside.ts'
import type { World } from '../../world/world.ts'
import { addJudge } from './judge.ts'
import {
  addPool,
  type Claim,
  drawList,
  drawPoolOptions,
  drawTimes,
  formatList,
  GRACE_MS,
  type PoolOptions,
  type SourcedPool,
} from './pool.ts'
import { hasJustFoundStore, type Reading, Readings, SETTLE_MS, votersOf } from './readings.ts'

const MANNERS = [
  'says NXDOMAIN',
  'gives other addresses',
  'gives its first addresses',
  'says SERVFAIL',
  'cuts answers to three and has no TCP',
] as const
/** How a resolver errs. */
export type Manner = (typeof MANNERS)[number]

/** An SRV name that each server looks up at its own resolver. */
export class SrvName {
  readonly pool: SourcedPool
  readonly #history: SimulatedHistory
  readonly #first: readonly string[]
  readonly #readings = new Readings()
  /** The addresses that each process has had to list at the last moment. */
  readonly #listed = new Map<ServerMachine['process'], Set<string>>()
  #addresses: readonly string[]
  /** What a resolver does while it is `misled`. */
  #lie: Manner | undefined
  /** What all resolvers do. */
  #failure: Manner | undefined

  constructor(history: SimulatedHistory, options: PoolOptions, count: number) {
    const pool = addPool(history, 'srv', options, (name) => ({ srv: `${name}.service.test` }))
    this.pool = pool
    this.#history = history
    this.#first = pool.living.slice(0, count)
    this.#addresses = this.#first
    history.preparations.push((world) => {
      const { names } = world.outside
      const draw = world.draw.fork(pool.name)
      const owner = `${pool.name}.service.test.`
      names.set(owner, ({ from, isTcp }) => this.#resolve(owner, this.#mannerOf(world, from), isTcp, draw))
      for (const address of [...pool.living, ...pool.dead, pool.standby ?? []].flat()) {
        const record = recordOf(hostOf(address), Rtype.A, readAddress(address)!)
        names.set(hostOf(address), ({ qtype }) => (qtype === Rtype.A ? [record] : []))
      }
    })
    addJudge(history, pool, () => ({
      observe: (moment) => {
        for (const server of moment.world.servers) this.#readings.note(moment, server, this.#read(moment.world, server))
      },
      claim: (moment, server, address) => this.#claim(moment, server, address),
      savesUntil: (_, listedAt) => listedAt + GRACE_MS,
      failure: (moment, server) => this.#readings.failure(moment, server),
    }))
  }

  change(atMs: number, addresses: readonly string[]): void {
    this.#step(atMs, `leads to ${formatList(addresses)}`, () => {
      this.#addresses = addresses
      this.#failure = undefined
    })
  }

  /** Until the next change. */
  fail(atMs: number, manner: Manner): void {
    this.#step(atMs, `has a name server that ${manner}`, () => {
      this.#failure = manner
    })
  }

  mislead(manner: Manner): void {
    this.#step(0, `is one for which a resolver that lies ${manner}`, () => {
      this.#lie = manner
    })
  }

  #step(atMs: number, text: string, run: () => void): void {
    this.#history.steps.push({ atMs, text: `the SRV name of ${this.pool.name} ${text}`, run })
  }

  #mannerOf({ network }: World, { name }: NetworkMember): Manner | undefined {
    return (network.has('misled', name) ? this.#lie : undefined) ?? this.#failure
  }

  /** A list of three or more may have been cut, so it cannot be read without TCP. */
  #readingOf(manner: Manner | undefined): Reading {
    if (manner === 'says NXDOMAIN') return []
    if (manner === 'gives other addresses') return this.pool.dead
    if (manner === 'gives its first addresses') return this.#first
    if (manner === 'says SERVFAIL') return undefined
    return manner !== undefined && this.#addresses.length + Number(this.pool.hasStandby === true) >= CUT_TO
      ? undefined
      : this.#addresses
  }

  #read(world: World, { member, name }: ServerMachine): Reading {
    if (world.network.has('unresolved', name) || world.network.has('uplink', name)) return undefined
    return this.#readingOf(this.#mannerOf(world, member))
  }

  #resolve(owner: string, manner: Manner | undefined, isTcp: boolean, draw: RandomStream): Resolution {
    const isCut = manner === 'cuts answers to three and has no TCP'
    if (isCut && isTcp) return 'silent'
    const addresses = isCut ? draw.some(this.#addresses, CUT_TO) : this.#readingOf(manner)
    if (addresses === undefined) return 'servfail'
    if (addresses.length === 0) return 'nxdomain'
    const srv = (address: string, priority: number): Rr =>
      recordOf(owner, Rtype.SRV, Uint8Array.of(0, priority, 0, 1, 0, 80, ...(readName(hostOf(address)) as Name)))
    const { standby } = this.pool
    const records = [
      ...addresses.map((address) => srv(address, 1)),
      ...(standby === undefined ? [] : [srv(standby, 2)]),
    ]
    return isCut ? records.slice(0, CUT_TO) : records
  }

  /**
   * ES13: an address is listed if at least half of the living servers that get a non-empty answer have it, and an empty answer counts
   * only if none gets another. A source that cannot be read keeps its last list.
   */
  #claim(moment: SourceMoment, server: ServerMachine, address: string): Claim | Exception {
    const { sure, possible } = votersOf(moment, server)
    const always = (test: (reading: Reading) => boolean): number =>
      sure.filter((other) => this.#readings.recent(other).every(test)).length
    const ever = (test: (reading: Reading) => boolean): number =>
      possible.filter((other) => this.#readings.recent(other).some(test)).length
    const has = (wanted: string) => (reading: Reading) => reading?.includes(wanted) === true
    const lacks = (wanted: string) => (reading: Reading) => Boolean(reading?.length) && !reading!.includes(wanted)
    const wins = (wanted: string): boolean => always(has(wanted)) >= Math.max(1, ever(lacks(wanted)))
    const listed = this.#listed.getOrInsertComputed(server.process, () => new Set())
    if (ever(lacks(address)) > 0 && hasJustFoundStore(moment, server)) {
      listed.delete(address)
      return 'ES14'
    }
    if (wins(address) || (listed.has(address) && ever((reading) => reading?.includes(address) === false) === 0)) {
      listed.add(address)
      return 'listed'
    }
    listed.delete(address)
    // A server that was just heard still counts with the last reading that has arrived.
    if (possible.some((other) => !sure.includes(other))) return 'ES1'
    // ES13: a server that has found nothing since its start keeps the list until it hears the server that wrote it.
    const { reading, from } = this.#readings.last(server)
    const isNew = reading?.length === 0 && from < server.process!.startedAt + SETTLE_MS
    if (isNew && sure.length < moment.world.servers.length) return 'ES13'
    const votes = ever(has(address))
    if (votes === 0) return always((reading) => reading !== undefined) > 0 ? 'dropped' : 'ES13'
    return votes < always(lacks(address)) && this.#addresses.some(wins) ? 'dropped' : 'ES13'
  }
}

const CUT_TO = 3
const TTL_S = 3

function hostOf(address: string): string {
  return `${address.replaceAll('.', '-')}.node.test.`
}

function recordOf(owner: string, rtype: number, rdata: Uint8Array): Rr {
  return { owner: readName(owner) as Name, rtype, rclass: Rclass.IN, ttl: TTL_S, rdata }
}

/** Adds a pool whose endpoints come from SRV records, with its changes and its judge. */
export function drawSrvName(history: SimulatedHistory, draw: RandomStream): void {
  const count = draw.between(2, 4)
  const name = new SrvName(history, { ...drawPoolOptions(history, draw), hasStandby: draw.chance(0.4) }, count)
  name.mislead(draw.pick(['says NXDOMAIN', 'gives other addresses', 'gives other addresses', ...MANNERS]))
  const at = draw.pick(history.layout.servers).name
  if (draw.chance(0.5)) history.steps.push(faultStep({ kind: 'misled', at }, drawTimes(history, draw, 1)[0]!, 30_000))
  let addresses: readonly string[] = name.pool.living.slice(0, count)
  for (const atMs of drawTimes(history, draw, draw.between(0, 3))) {
    if (draw.chance(0.25)) name.fail(atMs, draw.pick(MANNERS.slice(-2)))
    else {
      addresses = drawList(name.pool, addresses, draw)
      name.change(atMs, addresses)
    }
  }
}
