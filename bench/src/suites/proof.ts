import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { processorSeconds } from '../measure/processor-seconds.ts'
import { median } from '../measure/statistics.ts'
import type { Goal } from '../report/section.ts'
import { sitesOf, WORLD } from '../world/world.ts'
import type { Suite } from './bench.ts'

const RUNS = 5
const SIZES = [
  { sites: 6, lost: 5, what: 'all 63 losses', max: 5 },
  { sites: 30, lost: 3, what: 'all losses of up to three', max: 60 },
]

/** Measures proofs of guarantees against one simulation of the same file, and against the version of `--against`. */
export const proof: Suite = async (bench) => {
  const rows: string[][] = []
  const goals: Goal[] = []
  for (const { sites, lost, what, max } of SIZES) {
    bench.say(`proof, ${sites} sites`)
    const file = writeFiles(join(bench.folder, `proof-${sites}`), sites, lost)
    const site = sitesOf({ ...WORLD, sites })[0]!.name
    const other = bench.against && join(bench.against, 'packages/cli/bin/windrose.js')
    const check = (options = {}): number => processorSeconds(['check', file], /(^proven: .*\n){3}/m, options)
    const runs = Array.from({ length: RUNS }, () => ({
      simulated: processorSeconds(['simulate', '--current', file, '--kill', site, '--json'], /"seconds"/),
      proven: check(),
      before: other ? check({ command: other }) : Number.NaN,
    }))
    const simulated = median(runs.map((run) => run.simulated))
    const proven = median(runs.map((run) => run.proven))
    const change = other ? median(runs.map((run) => run.proven / run.before)) : undefined
    const figures = [simulated.toFixed(2), proven.toFixed(2), (proven / simulated).toFixed(1), change?.toFixed(2) ?? '']
    rows.push([String(sites), what, ...figures])
    goals.push({ what: `proof for ${sites} sites and ${what}`, value: proven / simulated, max, unit: ' times' })
    if (change !== undefined) {
      goals.push({ what: `proof for ${sites} sites, against the other version`, value: change, max: 1, unit: ' times' })
    }
  }
  return {
    title: 'Proof of guarantees',
    text: `Processor seconds of the whole command, the median of ${RUNS} runs, with the included geo database. The service uses \`nearest\`
for both families. \`check\` proves three guarantees for all clients: \`survives\` with a load, \`within\` and \`served_by\`. Spill is off,
so the load of every loss is summed. \`served_by\` forbids only the last resort, so every class is searched. \`within\` is wide enough to hold.`,
    columns: ['sites', 'losses', '`simulate` s', '`check` s', 'times', '`check` / other version'],
    rows,
    goals,
  }
}

/** `spare` is the last resort. */
function writeFiles(folder: string, count: number, lost: number): string {
  const sites = sitesOf({ ...WORLD, sites: count })
  const bySite = (value: (i: number) => unknown) => Object.fromEntries(sites.map(({ name }, i) => [name, value(i)]))
  const configuration = {
    state_dir: 'state',
    sites: { ...bySite((i) => ({ at: sites[i]!.at, capacity: 10_000 })), spare: { at: [-89, 0] } },
    checks: { up: { type: 'tcp', port: 80 } },
    services: {
      web: {
        policy: 'nearest',
        checks: ['up'],
        capacity: false,
        on_all_down: 'sorry',
        pools: bySite((i) => [`192.0.2.${i + 1}`, `2001:db8::${i + 1}`]),
      },
      sorry: { policy: 'failover', pools: { spare: ['198.51.100.1', '2001:db8:1::1'] } },
    },
    zones: { 'example.com': { records: 'zone', steer: { www: 'web' } } },
    guarantees: [
      { survives: lost, load: 1000 },
      { within: '20016km', lost },
      { served_by: sites.map(({ name }) => name), lost },
    ],
  }
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'zone'), '$TTL 60\n@ SOA ns1 h 1 2h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n')
  writeFileSync(join(folder, 'windrose.yaml'), JSON.stringify(configuration))
  return join(folder, 'windrose.yaml')
}
