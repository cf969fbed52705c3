import { TRAIN } from '../load/flood-run.ts'
import { median, medianInterval } from '../measure/statistics.ts'
import { type PeerBehindVeth, withPeersBehindVeth } from '../network/behind-veth.ts'
import { gdnsd } from '../peers/gdnsd.ts'
import { windroseOverSockets, windroseOverXdp } from '../peers/windrose.ts'
import { WORLD } from '../world/world.ts'
import type { Bench, Suite } from './bench.ts'
import { STEERED } from './workloads.ts'

const PEERS = [gdnsd, windroseOverXdp, windroseOverSockets]
/** The flood, as a multiple of the rate that gdnsd can take. */
const OVERLOAD = 2
const LEAD_MS = 250

/** Measures the share of honest queries that each server answers during a flood of random names. */
export const flood: Suite = async (bench) => {
  const rounds = await withPeersBehindVeth(bench, PEERS, async (servers) => {
    bench.say('a flood of random names')
    const taken: Round[] = []
    for (let seed = 0; seed <= bench.rounds; seed++) {
      const capacity = (await takeTurn(bench, servers[0]!, seed)).responses
      const turns: Turn[] = []
      for (const server of servers) turns.push(await takeTurn(bench, server, seed, capacity * OVERLOAD))
      // The first round is for warming up.
      if (seed > 0) taken.push({ capacity, turns })
    }
    return taken
  })
  const whole = (values: readonly number[]): string => Math.round(median(values)).toLocaleString('en')
  const percent = (share: number): string => (share * 100).toFixed(1)
  const overload = (i: number): number => median(rounds.map(({ capacity, turns }) => turns[i]!.offered / capacity))
  return {
    title: 'Honest queries during a flood',
    text: `gdnsd can take ${whole(rounds.map(({ capacity }) => capacity))} queries a second for random names. The generator aims at ${OVERLOAD} times the rate of the same round, and
\`offered\` is what it really sent. One query in ${TRAIN} is honest: a steered A with an IPv4 subnet. It is sent once, without a retry.
The table has the medians of the rounds, and the 95 % confidence interval of the share.`,
    columns: ['server', 'offered/s', 'offered / rate of gdnsd', 'responses/s', 'honest answered, %', '95 %'],
    rows: PEERS.map(({ name }, i) => {
      const own = rounds.map(({ turns }) => turns[i]!)
      const shares = own.map(({ share }) => share)
      return [
        name,
        whole(own.map(({ offered }) => offered)),
        overload(i).toFixed(2),
        whole(own.map(({ responses }) => responses)),
        percent(median(shares)),
        medianInterval(shares).map(percent).join('–'),
      ]
    }),
    goals: PEERS.map(({ name }, i) => ({
      what: `shortfall of the flood that was offered to ${name}`,
      value: Math.max(0, 1 - overload(i) / OVERLOAD) * 100,
      max: 5,
      unit: ' %',
    })),
  }
}

interface Round {
  /** Queries a second that gdnsd answers. */
  readonly capacity: number
  readonly turns: readonly Turn[]
}

/** Queries and responses a second, and the share of the honest queries that got their answer. */
type Turn = Readonly<Record<'offered' | 'responses' | 'share', number>>

/** Floods one server; without a rate, as fast as the generator can. Throws if a response is wrong. */
async function takeTurn(bench: Bench, server: PeerBehindVeth, seed: number, queriesPerSecond?: number): Promise<Turn> {
  const { seconds, sent, responses, honestSent, honestAnswered, wrong } = await bench.generator.flood({
    target: server.target,
    device: server.pair.device,
    honest: STEERED.queries(WORLD),
    records: STEERED.records,
    ...(queriesPerSecond !== undefined && { queriesPerSecond }),
    leadMs: LEAD_MS,
    durationMs: bench.sliceMs * 2,
    seed,
  })
  if (wrong > 0) throw new Error(`${server.peer.name} sent ${wrong} wrong responses during a flood`)
  if (sent === 0) throw new Error('the kernel refused to send the flood: it needs Linux 6.11 or later')
  return { offered: sent / seconds, responses: responses / seconds, share: honestAnswered / honestSent }
}
