import { alternate } from '../measure/sample.ts'
import { median, ratios } from '../measure/statistics.ts'
import type { Peer } from '../peers/peer.ts'
import { COMMAND, windrose } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Bench, withPeers } from '../suites/bench.ts'
import { checkAnswers, closedLoop } from '../suites/closed-loop.ts'
import { startOnce } from '../suites/start-up.ts'
import { STEERED } from '../suites/workloads.ts'
import { WORLD } from '../world/world.ts'

const STARTS = 7

/** Compares this build with another one, taking turns. `other` is the path of its command. */
export async function costAgainst(bench: Bench, other: string): Promise<Section> {
  const peers = [COMMAND, other].map(
    (program): Peer => ({
      ...windrose,
      prepare: (world, place) => {
        const command = windrose.prepare(world, place)
        return { ...command, args: command.args.with(0, program) }
      },
    }),
  )
  const cpu = await withPeers(
    bench,
    peers.map((peer) => ({ peer, world: WORLD })),
    async (servers) => {
      const contenders = servers.map((server) => ({ server, load: closedLoop(bench, STEERED, WORLD) }))
      const samples = await alternate(bench.generator, contenders, bench.rounds)
      for (const own of samples) checkAnswers('windrose', STEERED, own)
      return samples.map((own) => own.map(({ answering, rest }) => answering + rest))
    },
  )
  const starts: Awaited<ReturnType<typeof startOnce>>[][] = [[], []]
  for (let i = 0; i < STARTS; i++) {
    for (const [which, peer] of peers.entries()) starts[which]!.push(await startOnce(bench, 10, peer))
  }
  const figures = [
    { what: 'processor time of a steered answer, all threads, us', values: cpu, max: 1.03 },
    { what: 'time to the first answer, s', values: starts.map((own) => own.map(({ seconds }) => seconds)), max: 1.25 },
    {
      what: 'resident memory then, MB',
      values: starts.map((own) => own.map(({ megabytes }) => megabytes)),
      max: 1.25,
    },
  ].map((figure) => ({ ...figure, ratio: median(ratios(figure.values[0]!, figure.values[1]!)) }))
  return {
    title: 'Cost, against another build',
    text: `Medians of ${bench.rounds} rounds and of ${STARTS} starts; each ratio is the median of the ratios within a round.`,
    columns: ['figure', 'this build', 'the other', 'ratio'],
    rows: figures.map(({ what, values, ratio }) => [
      what,
      ...[...values.map(median), ratio].map((one) => one.toFixed(2)),
    ]),
    goals: figures.map(({ what, ratio, max }) => ({
      what: `${what.replace(/, \w+$/, '')}: ratio`,
      value: ratio,
      max,
      unit: '',
    })),
  }
}
