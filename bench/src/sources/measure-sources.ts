import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { composeMessage, type Name, queryMessage, Rtype, readName } from '@windrose/dns'
import { type Sample, takeSample } from '../measure/sample.ts'
import { median, ratios } from '../measure/statistics.ts'
import type { RunningPeer } from '../peers/peer.ts'
import type { Bench } from '../suites/bench.ts'
import { ZONE } from '../world/world.ts'
import { CHANGES_PER_SECOND, SERVICES, SETTLE_MS, SITES, type SourceFleet, WATCHED } from './source-fleet.ts'

/** Milliseconds from a call until all servers answer with its address, ascending. */
export async function timeChanges({ servers, put, newAddress }: SourceFleet, count: number): Promise<number[]> {
  const times: number[] = []
  for (let i = 0; i < count; i++) {
    const address = newAddress()
    const start = performance.now()
    const answered = Promise.all(servers.map((server) => untilAnswered(server, address))).then(() => performance.now())
    const [end] = await Promise.all([answered, put(`${WATCHED}/pools/${SITES[0]}/sources/one`, [address])])
    times.push(end - start)
    await pause(PAUSE_MS)
  }
  return times.sort((a, b) => a - b)
}

const PAUSE_MS = 100
const ANSWERED_MS = 20_000
const QUERY = composeMessage(queryMessage({ qname: readName(`${WATCHED}.${ZONE}.`) as Name, qtype: Rtype.A }))

async function untilAnswered({ target }: RunningPeer, address: string): Promise<void> {
  const rdata = Buffer.from(address.split('.').map(Number))
  const signal = AbortSignal.timeout(ANSWERED_MS)
  const socket = createSocket('udp4')
  try {
    for (;;) {
      socket.send(QUERY, target.port, target.address)
      const [response] = (await once(socket, 'message', { signal })) as [Buffer]
      if (response.includes(rdata)) return
      await pause(2)
    }
  } finally {
    socket.close()
  }
}

export const QUERIES_PER_SECOND = 50_000

/** What changes cost the server that gets both the calls and the queries. */
export interface UnderLoad {
  /** Of the queries during changes, and of those without. */
  readonly lost: Readonly<Record<'changing' | 'quiet', number>>
  readonly sent: number
  readonly changesPerSecond: number
  readonly answering: Cost
  readonly whole: Cost
}

/** Microseconds of processor time for a query, and the median of their ratios in a round. */
export type Cost = Readonly<Record<'quiet' | 'changing' | 'ratio', number>>

/** Loads the first server without and with changes in turn. A first round for warming up is not counted. */
export async function loadWhileChanging({ generator }: Bench, fleet: SourceFleet, rounds: number): Promise<UnderLoad> {
  const load = (seed: number): Promise<Sample> =>
    takeSample(generator, fleet.servers[0]!, {
      queries: { owner: 'g#', names: SERVICES, zone: ZONE, qtype: Rtype.A, subnet: 'ipv4' },
      sockets: 4,
      durationMs: LOAD_MS,
      seed,
      pace: { kind: 'open', queriesPerSecond: QUERIES_PER_SECOND, rests: true },
    })
  const count = (LOAD_MS / 1000) * CHANGES_PER_SECOND
  const taken: { quiet: Sample; changing: Sample; seconds: number }[] = []
  for (let round = 0; round <= rounds; round++) {
    const quiet = await load(round)
    const [changing, seconds] = await Promise.all([load(round), fleet.change(count)])
    if (round > 0) taken.push({ quiet, changing, seconds })
    await pause(SETTLE_MS / 2)
  }
  const costOf = (read: (sample: Sample) => number): Cost => {
    const quiet = taken.map((round) => read(round.quiet))
    const changing = taken.map((round) => read(round.changing))
    return { quiet: median(quiet), changing: median(changing), ratio: median(ratios(changing, quiet)) }
  }
  const sum = (read: (round: (typeof taken)[number]) => number): number =>
    taken.reduce((all, round) => all + read(round), 0)
  return {
    lost: { changing: sum(({ changing }) => changing.result.lost), quiet: sum(({ quiet }) => quiet.result.lost) },
    sent: sum(({ changing }) => changing.result.sent),
    changesPerSecond: (rounds * count) / sum(({ seconds }) => seconds),
    answering: costOf(({ answering }) => answering),
    whole: costOf(({ answering, rest }) => answering + rest),
  }
}

const LOAD_MS = 3000

/** The mean of the octets that all servers send to the store for a change, without what they send when nothing changes. */
export async function countOctets({ redis, change }: SourceFleet, count: number): Promise<number> {
  const during = async (work: () => Promise<unknown>): Promise<{ octets: number; ms: number }> => {
    const before = await redis.info('total_net_input_bytes')
    const start = performance.now()
    await work()
    await pause(SETTLE_MS)
    return { octets: (await redis.info('total_net_input_bytes')) - before, ms: performance.now() - start }
  }
  const changing = await during(() => change(count))
  const quiet = await during(async () => undefined)
  return (changing.octets - (quiet.octets * changing.ms) / quiet.ms) / count
}
