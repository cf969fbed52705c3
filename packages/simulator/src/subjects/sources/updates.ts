import { createHmac } from 'node:crypto'
import {
  composeMessage,
  formatRcode,
  type Name,
  Opcode,
  queryMessage,
  Rclass,
  Rcode,
  type Rr,
  Rtype,
  readName,
} from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import type { SimulatedHistory } from '../../history.ts'
import { OUTSIDE, somebodyAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { ZONE } from '../../world/configuration.ts'
import { exchange } from '../../world/user.ts'
import { addJudge } from './judge.ts'
import { type Wish, WriteLedger, type WriteOutcome } from './ledger.ts'
import { addPool, drawPoolOptions, drawTimes, FIRST_MS, GRACE_MS, type PoolOptions, type SourcedPool } from './pool.ts'

/** Machines that share a key for DNS UPDATE. ES12: an UPDATE counts for each address alone. */
export class Updates {
  readonly pool: SourcedPool
  readonly #history: SimulatedHistory
  readonly #ledgers: ReadonlyMap<string, WriteLedger>

  constructor(history: SimulatedHistory, options: PoolOptions) {
    // The name of an UPDATE leads to the whole service.
    const pool = addPool(history, 'update', { ...options, hasOtherSite: false })
    const { name, site, networks } = pool
    const ledgers = new Map(pool.living.map((address) => [address, new WriteLedger()]))
    this.pool = pool
    this.#history = history
    this.#ledgers = ledgers
    const { files, zone } = history.settings
    files[`${name}.key`] = `key "${name}" { algorithm hmac-sha256; secret "${btoa(SECRET)}"; };\n`
    Object.assign(zone, { updates: [...(zone.updates ?? []), { tsig: `${name}.key`, site, networks }] })
    // An UPDATE names the service by its DNS name.
    zone.steer[name] = name
    addJudge(history, pool, () => ({
      observe: (moment) => {
        for (const ledger of ledgers.values()) ledger.spread(moment)
      },
      claim: (_, server, address) => (ledgers.has(address) ? ledgers.get(address)!.claim(server, address) : 'removed'),
      savesUntil: (_, listedAt) =>
        ledgers.values().some((ledger) => ledger.isForcedAfter(listedAt)) ? 0 : listedAt + GRACE_MS,
    }))
  }

  add(atMs: number, host: number, server: string): void {
    const address = this.pool.living[host]!
    const record = { rclass: Rclass.IN, ttl: 60, rdata: readAddress(address)! }
    this.#step(atMs, server, `adds ${address}`, record, [address], { addresses: [address] })
  }

  delete(atMs: number, host: number, server: string): void {
    const address = this.pool.living[host]!
    const record = { rclass: Rclass.NONE, ttl: 0, rdata: readAddress(address)! }
    this.#step(atMs, server, `deletes ${address}`, record, [address], { addresses: [], isForced: true })
  }

  deleteRrset(atMs: number, server: string): void {
    const record = { rclass: Rclass.ANY, ttl: 0, rdata: new Uint8Array() }
    this.#step(atMs, server, 'deletes the RRset', record, this.pool.living, { addresses: [], isRelative: true })
  }

  #step(
    atMs: number,
    at: string,
    text: string,
    record: Omit<Rr, 'owner' | 'rtype'>,
    touched: readonly string[],
    wish: Wish,
  ): void {
    const { name, site } = this.pool
    this.#history.steps.push({
      atMs,
      text: `an UPDATE of ${name} at ${at} ${text}`,
      run: (world) => {
        const server = world.server(at)
        const from = somebodyAt(site)
        const packet = composeUpdate(name, record, atMs & 0xffff, world.network.wallMs(OUTSIDE))
        const sent = exchange(world, server, packet, from).then((response): WriteOutcome => {
          world.trace?.(`UPDATE at ${at}: ${response === undefined ? 'no response' : formatRcode(response.rcode)}`)
          if (response === undefined || response.rcode === Rcode.SERVFAIL) return 'unknown'
          const isTaken = response.rcode === Rcode.NOERROR
          // TSIG refuses a wrong time, and a server refuses an update that seems older than one that it has.
          const exception = !isTaken && world.network.episodes.some(({ fault }) => fault.kind === 'clock') && 'ES4'
          world.rule(
            'S4 write',
            exception || brokenBy(!isTaken && `${at} refuses an UPDATE: ${formatRcode(response.rcode)}`),
          )
          return isTaken ? 'acknowledged' : 'refused'
        })
        for (const address of touched) void this.#ledgers.get(address)!.record(world, server, from, wish, sent)
      },
    })
  }
}

const SECRET = 'a secret that the machines share'
const FUDGE_S = 300

/** Signed as RFC 8945 section 4.3 says. `label` is also the name of the key. */
function composeUpdate(label: string, record: Omit<Rr, 'owner' | 'rtype'>, id: number, timeMs: number): Uint8Array {
  const nameOf = (text: string): Name => readName(`${text}.`) as Name
  const words = (...values: number[]): Buffer => Buffer.from(values.flatMap((value) => [value >> 8, value & 255]))
  const message = {
    ...queryMessage({ qname: nameOf(ZONE), qtype: Rtype.SOA, id }),
    opcode: Opcode.UPDATE,
    authorities: [{ ...record, owner: nameOf(`${label}.${ZONE}`), rtype: Rtype.A }],
  }
  const unsigned = Buffer.from(composeMessage(message))
  const seconds = Math.floor(timeMs / 1000)
  const head = Buffer.concat([nameOf('hmac-sha256'), words(0, seconds >>> 16, seconds & 0xffff, FUDGE_S)])
  const covered = Buffer.concat([unsigned, nameOf(label), words(Rclass.ANY, 0, 0), head, words(0, 0)])
  const mac = createHmac('sha256', SECRET).update(covered).digest()
  const rdata = Buffer.concat([head, words(mac.length), mac, words(id, 0, 0)])
  unsigned.writeUInt16BE(unsigned.readUInt16BE(ADDITIONALS_OFFSET) + 1, ADDITIONALS_OFFSET)
  return Buffer.concat([unsigned, nameOf(label), words(Rtype.TSIG, Rclass.ANY, 0, 0, rdata.length), rdata])
}

const ADDITIONALS_OFFSET = 10

/** Adds a pool whose endpoints come from dynamic updates, with its changes and its judge. */
export function drawUpdates(history: SimulatedHistory, draw: RandomStream): void {
  const updates = new Updates(history, { ...drawPoolOptions(history, draw), isNested: false })
  const server = (): string => draw.pick(history.layout.servers).name
  updates.add(FIRST_MS, 0, server())
  for (const atMs of drawTimes(history, draw, draw.between(4, 12))) {
    if (draw.chance(0.1)) updates.deleteRrset(atMs, server())
    else if (draw.chance(0.35)) updates.delete(atMs, draw.between(0, 3), server())
    else updates.add(atMs, draw.between(0, 3), server())
    // Machines are often started together.
    if (draw.chance(0.5)) updates.add(atMs + draw.pick([30, 300, 2000]), draw.between(0, 4), server())
  }
}
