import { join } from 'node:path'
import { Rtype } from '@windrose/dns'
import { alternate, type Sample } from '../measure/sample.ts'
import { median, medianInterval, ratios } from '../measure/statistics.ts'
import { POOL_POLICIES, windroseWithPool } from '../peers/windrose-pool.ts'
import type { Goal } from '../report/section.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'
import { checkAnswers, closedLoop } from './closed-loop.ts'
import type { Workload } from './workloads.ts'

/** Measures the cost of a query to a large pool against a small one, and to the small one against another version. */
export const poolSize: Suite = (bench) => {
  const other =
    bench.against === undefined ? [] : [windroseWithPool(6, join(bench.against, 'packages/cli/bin/windrose.js'))]
  const wanted = [windroseWithPool(6), windroseWithPool(1000), ...other].map((peer) => ({ peer, world: WORLD }))
  return withPeers(bench, wanted, async (servers) => {
    const rows: string[][] = []
    const goals: Goal[] = []
    for (const { title, owner, records } of POOL_POLICIES) {
      if (records === undefined) continue
      bench.say(`pool: ${title}`)
      const queries: Workload['queries'] = () => ({ owner, names: 1, zone: ZONE, qtype: Rtype.A, subnet: 'ipv4' })
      const workload: Workload = { name: title, queries, records, rcode: 0 }
      const contenders = servers.map((server) => ({ server, load: closedLoop(bench, workload, WORLD) }))
      const samples = await alternate(bench.generator, contenders, bench.rounds)
      for (const own of samples) checkAnswers('windrose', workload, own)
      const [small, large, before] = samples.map(timesOf)
      const compare = (what: string, shares: readonly number[], max: number): string[] => {
        goals.push({ what: `CPU per query, ${title}, ${what}`, value: median(shares), max, unit: '' })
        return [
          median(shares).toFixed(2),
          medianInterval(shares)
            .map((end) => end.toFixed(2))
            .join('–'),
        ]
      }
      rows.push([
        title,
        median(small!).toFixed(2),
        ...compare('1,000 endpoints / 6', ratios(large!, small!), 1.2),
        ...(before === undefined ? ['', ''] : compare('6 endpoints / the other version', ratios(small!, before), 1.03)),
      ])
    }
    return {
      title: 'CPU per query with a large pool',
      text: `A with a random IPv4 subnet, to servers with 6 and with 1,000 endpoints in the pool${other.length > 0 ? ', and to the version of `--against` with 6' : ''}.
They take turns. \`us\` is the CPU time of the thread that answers, in microseconds a query. Ratios are medians of the rounds.`,
      columns: ['policy', 'us with 6', '1,000 / 6', '95 %', '6 / other version', '95 %'],
      rows,
      goals,
    }
  })
}

function timesOf(samples: readonly Sample[]): number[] {
  return samples.map(({ answering }) => answering)
}
