import { join } from 'node:path'
import { alternate, type Contender } from '../measure/sample.ts'
import { median, medianInterval, ratios } from '../measure/statistics.ts'
import { OTHER_VERSION } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Bench, withPeers } from '../suites/bench.ts'
import { checkAnswers, closedLoop } from '../suites/closed-loop.ts'
import { STEERED, STEERED_IPV6, type Workload } from '../suites/workloads.ts'
import { writeCountryDatabase } from '../world/country-database.ts'
import { WORLD } from '../world/world.ts'
import { ALL_SETS, type Company, ONE_SET, REGIONS, sampleOf } from './company.ts'
import { nearestServices, type SiteSet } from './services.ts'

/** A site has one address of each family here. */
const WORKLOADS: readonly Workload[] = [{ ...STEERED, records: 1 }, STEERED_IPV6]
const IPV6_BLOCKS = 8192
/** The compiler and the answer cache need longer than one round. */
const WARM_UP_MS = 1000

/** Compares the processor time of a steered query with that of the build with the command `other`. */
export async function queryCost(plain: Bench, company: Company, other: string, starts = 3): Promise<Section> {
  const bench = { ...plain, ipv6Blocks: writeCountryDatabase(join(plain.folder, 'country.mmdb'), IPV6_BLOCKS) }
  const sets = ALL_SETS.slice(0, company.services)
  const sample = sampleOf(company)
  const setups = [
    { own: [ONE_SET], others: [ONE_SET] },
    { own: sets, others: sets.map((_, i) => sets[sample[i % sample.length]!]!) },
  ]
  const results = []
  for (const { own, others } of setups) {
    // Two processes of one build differ by more than two rounds do, so the rounds are spread over several starts.
    const runs: number[][][] = []
    for (let i = 0; i < starts; i++) runs.push(await takeTurns(bench, own, others, other))
    for (const [k, { name }] of WORKLOADS.entries()) {
      const values = [2 * k, 2 * k + 1].map((which) => runs.flatMap((run) => run[which]!))
      const byStart = runs.map((run) => median(ratios(run[2 * k]!, run[2 * k + 1]!)))
      const what = `${name}, ${own.length === 1 ? 'one service' : `${own.length.toLocaleString('en')} services`}`
      results.push({ what, values, byStart, each: ratios(values[0]!, values[1]!) })
    }
  }
  const range = (values: readonly number[]): string =>
    `${Math.min(...values).toFixed(2)} to ${Math.max(...values).toFixed(2)}`
  return {
    title: 'Processor time of a query',
    text: `Microseconds of all threads: medians of ${starts} starts with ${bench.rounds} rounds each. In the other version, the services share ${sample.length} sets.`,
    columns: ['queries', 'windrose', OTHER_VERSION, 'ratio', '95 % interval', 'range of the starts'],
    rows: results.map(({ what, values, byStart, each }) => [
      what,
      ...[...values, each].map((own) => median(own).toFixed(2)),
      range(medianInterval(each)),
      range(byStart),
    ]),
    goals: results.map(({ what, each }) => ({
      what: `${what}: processor time / ${OTHER_VERSION}`,
      value: median(each),
      max: 1.03,
      unit: '',
    })),
  }
}

/** Returns the microseconds per query of each round: for each workload those of this build, and then those of the other. */
function takeTurns(
  bench: Bench,
  own: readonly SiteSet[],
  others: readonly SiteSet[],
  command: string,
): Promise<number[][]> {
  const peers = [nearestServices(REGIONS, own), nearestServices(REGIONS, others, { command })]
  return withPeers(
    bench,
    peers.map((peer) => ({ peer, world: WORLD })),
    async (servers) => {
      const costs: number[][] = []
      for (const workload of WORKLOADS) {
        const contenders = (sliceMs: number): Contender[] =>
          servers.map((server) => ({
            server,
            load: closedLoop({ ...bench, sliceMs }, workload, { names: own.length }),
          }))
        await alternate(bench.generator, contenders(WARM_UP_MS), 0)
        for (const samples of await alternate(bench.generator, contenders(bench.sliceMs), bench.rounds)) {
          checkAnswers('windrose', workload, samples)
          costs.push(samples.map(({ answering, rest }) => answering + rest))
        }
      }
      return costs
    },
  )
}
