import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { median, ratios } from '../measure/statistics.ts'
import { gdnsd } from '../peers/gdnsd.ts'
import { type Peer, startPeer } from '../peers/peer.ts'
import { otherVersions, windrose } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { WORLD } from '../world/world.ts'
import { type Bench, type Suite, takePort, withPeers } from './bench.ts'
import { checkAnswers, closedLoop } from './closed-loop.ts'
import { STEERED } from './workloads.ts'

const FIRST_MS = 6000
const PEAK_MS = 3000

interface Start {
  readonly seconds: number
  readonly lostPercent: number
}

/** Measures how soon a server answers after its start, and whether it then takes a heavy load at once. */
export const coldStart: Suite = async (bench) => {
  const rate = Math.floor((await peakOfGdnsd(bench)) / 2)
  const peers = [gdnsd, windrose, ...otherVersions(bench)]
  const starts = peers.map((): Start[] => [])
  for (let round = 1; round <= bench.rounds; round++) {
    for (const [i, peer] of peers.entries()) {
      const start = await startUnderLoad(bench, peer, rate, round)
      starts[i]!.push(start)
      bench.say(`round ${round}, ${peer.name}: ${start.seconds.toFixed(2)} s, ${start.lostPercent.toFixed(2)} % lost`)
    }
  }
  const times = starts.map((ofPeer) => ofPeer.map(({ seconds }) => seconds))
  const losses = starts.map((ofPeer) => ofPeer.map(({ lostPercent }) => lostPercent))
  const excess = median(losses[1]!) - median(losses[0]!)
  const goals: Goal[] = [{ what: 'queries lost after a start, less gdnsd', value: excess, max: 0.5, unit: ' points' }]
  const timeRatio = (i: number): number => median(ratios(times[i]!, times[2]!))
  const isCompared = peers.length > 2
  if (isCompared)
    goals.push({ what: 'time to the first answer / the other version', value: timeRatio(1), max: 1, unit: '' })
  return {
    title: 'A start under load',
    text: `Each server starts on one core, ${bench.rounds} times in turn. From its first right answer on, it gets ${rate.toLocaleString('en')} steered queries a second for
${FIRST_MS / 1000} s. That is half of what gdnsd could answer in this run. The figures are medians${isCompared ? ', and the ratio is taken within each round' : ''}.`,
    columns: ['server', 'lost %', 'worst start, lost %', 'first answer s', '/ the other version'],
    rows: peers.map(({ name }, i) => [
      name,
      ...[median(losses[i]!), Math.max(...losses[i]!), median(times[i]!)].map((value) => value.toFixed(2)),
      isCompared ? timeRatio(i).toFixed(2) : '',
    ]),
    goals,
  }
}

/** In answers a second. */
function peakOfGdnsd(bench: Bench): Promise<number> {
  return withPeers(bench, [{ peer: gdnsd, world: WORLD }], async ([server]) => {
    const load = { ...closedLoop(bench, STEERED, WORLD), durationMs: PEAK_MS, target: server!.target, seed: 0 }
    const { answered, seconds } = await bench.generator.run(load)
    return answered / seconds
  })
}

async function startUnderLoad(bench: Bench, peer: Peer, queriesPerSecond: number, seed: number): Promise<Start> {
  const port = takePort()
  const place = { folder: join(bench.folder, `cold-${port}`), port, database: bench.database }
  mkdirSync(place.folder)
  // The files are written before the clock starts.
  const command = peer.prepare(WORLD, place)
  const begin = performance.now()
  const server = await startPeer({ ...peer, prepare: () => command }, WORLD, place, bench.serverCore)
  const seconds = (performance.now() - begin) / 1000
  try {
    const result = await bench.generator.run({
      target: server.target,
      queries: STEERED.queries(WORLD),
      sockets: 16,
      durationMs: FIRST_MS,
      seed,
      pace: { kind: 'open', queriesPerSecond },
    })
    checkAnswers(peer.name, STEERED, [{ result }])
    return { seconds, lostPercent: (100 * result.lost) / result.sent }
  } finally {
    await server.stop()
  }
}
