import { setTimeout as pause } from 'node:timers/promises'
import { alternate, type Sample } from '../measure/sample.ts'
import { median, medianInterval, ratios } from '../measure/statistics.ts'
import { withPeersBehindVeth } from '../network/behind-veth.ts'
import { xdpEcho } from '../peers/echo.ts'
import { gdnsd } from '../peers/gdnsd.ts'
import type { Peer } from '../peers/peer.ts'
import { windroseOverSockets, windroseOverXdp } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { WORLD } from '../world/world.ts'
import type { Suite } from './bench.ts'
import { checkAnswers, closedLoop } from './closed-loop.ts'
import { STEERED } from './workloads.ts'

const PEERS = [windroseOverXdp, windroseOverSockets, gdnsd, xdpEcho]
const COMPILE_MS = 2000

/** Measures the CPU cost of a query over a veth pair, for the answering thread and for the whole machine. */
export const xdp: Suite = async (bench) => {
  const samples = await withPeersBehindVeth(bench, PEERS, async (servers) => {
    bench.say(`over a veth pair: ${STEERED.name}`)
    const load = closedLoop(bench, STEERED, WORLD)
    // A generator that spins would fill its core, whatever a query costs.
    const contenders = servers.map((server) => ({ server, load: { ...load, pace: { ...load.pace, rests: true } } }))
    // V8 compiles in the background, and gets little of the core while a server is under load.
    await alternate(bench.generator, contenders, 1)
    await pause(COMPILE_MS)
    return alternate(bench.generator, contenders, bench.rounds)
  })
  const of = (peer: Peer): Sample[] => samples[PEERS.indexOf(peer)]!
  for (const peer of PEERS) if (peer !== xdpEcho) checkAnswers(peer.name, STEERED, of(peer))
  const against = (peer: Peer, figure: 'answering' | 'machine'): number[] =>
    ratios(
      of(windroseOverXdp).map((sample) => sample[figure]),
      of(peer).map((sample) => sample[figure]),
    )
  const cells = (peer: Peer, figure: 'answering' | 'machine'): string[] => {
    const shares = against(peer, figure)
    const interval = medianInterval(shares).map((share) => share.toFixed(2))
    const compared = peer === windroseOverXdp ? ['', ''] : [median(shares).toFixed(2), interval.join('–')]
    return [median(of(peer).map((sample) => sample[figure])).toFixed(2), ...compared]
  }
  const goal = (peer: Peer, max: number): Goal => ({
    what: `CPU per query over a veth pair, AF_XDP / ${peer.name}`,
    value: median(against(peer, 'answering')),
    max,
    unit: '',
  })
  return {
    title: 'CPU per query over a veth pair',
    text: `A steered A with an IPv4 subnet, in microseconds a query. \`answering\` is the CPU time of the threads that answer.
\`machine\` is the time for which any core was not idle: the server, the client, and the kernel's work for both.
A ratio is the time of windrose over AF_XDP divided by the other server's in the same round; the table has the median and its
95 % confidence interval. \`XDP echo\` is the lower bound: windrose's AF_XDP loop, which only sends each packet back.
No real network card has been tried.`,
    columns: [
      'server',
      'answering us',
      'AF_XDP / it',
      '95 %',
      'machine us',
      'AF_XDP / it',
      '95 %',
      'queries/s',
      'lost',
    ],
    rows: PEERS.map((peer) => [
      peer.name,
      ...cells(peer, 'answering'),
      ...cells(peer, 'machine'),
      Math.round(median(of(peer).map(({ queriesPerSecond }) => queriesPerSecond))).toLocaleString('en'),
      String(of(peer).reduce((sum, { result }) => sum + result.lost, 0)),
    ]),
    goals: [goal(gdnsd, 0.75), goal(xdpEcho, 1.3)],
  }
}
