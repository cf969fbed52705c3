import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { processorSeconds } from '../measure/processor-seconds.ts'
import { median } from '../measure/statistics.ts'
import type { Suite } from './bench.ts'

const SERVICES = 1000
const RUNS = 5
const SITES = { fra: 'DE', iad: 'US', sin: 'SG', gru: 'BR', syd: 'AU', jnb: 'ZA' }

/** Compares the processor time of a plan with that of checking the same file. */
export const plan: Suite = async (bench) => {
  const folder = join(bench.folder, 'plan')
  mkdirSync(folder)
  writeFileSync(join(folder, 'zone'), '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 192.0.2.53\n')
  writeFileSync(join(folder, 'windrose.yaml'), configuration(false))
  writeFileSync(join(folder, 'new.yaml'), configuration(true))
  const checks: number[] = []
  const plans: number[] = []
  for (let run = 1; run <= RUNS; run++) {
    bench.say(`check and plan, run ${run} of ${RUNS}`)
    checks.push(processorSeconds(['check', 'new.yaml'], /valid/, { cwd: folder }))
    plans.push(processorSeconds(['plan', 'new.yaml', '--against', 'windrose.yaml'], / of s0 move/, { cwd: folder }))
  }
  const times = median(plans) / median(checks)
  return {
    title: 'One changed service',
    text: `${SERVICES.toLocaleString('en-US')} services with the policy \`nearest\`, six sites and a check; one of them loses a site. Processor seconds of
the whole process with all its threads, as the median of ${RUNS} runs. \`plan\` compiles both files, and counts the clients of the included database.`,
    columns: ['command', 'processor s', 'times `check`'],
    rows: [
      ['`check new.yaml`', median(checks).toFixed(2), '1.00'],
      ['`plan new.yaml --against windrose.yaml`', median(plans).toFixed(2), times.toFixed(2)],
    ],
    goals: [{ what: 'plan of one changed service among 1,000, against check', value: times, max: 2, unit: ' times' }],
  }
}

function configuration(isChanged: boolean): string {
  const numbers = Array.from({ length: SERVICES }, (_, i) => i)
  const pools = (i: number): string[] =>
    Object.keys(SITES)
      .map((site, n) => `${site}: [127.${n + 1}.${i >> 8}.${i & 255}]`)
      .slice(isChanged && i === 0 ? 1 : 0)
  const sites = Object.entries(SITES).map(([site, country]) => `${site}: { country: ${country} }`)
  return `health: { control: [] }
sites: { ${sites.join(', ')} }
checks: { health: { type: http, path: /healthz } }
services:
${numbers.map((i) => `  s${i}: { policy: nearest, checks: [health], pools: { ${pools(i).join(', ')} } }`).join('\n')}
zones:
  gslb.example:
    records: zone
    steer: { ${numbers.map((i) => `n${i}: s${i}`).join(', ')} }
`
}
