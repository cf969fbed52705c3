import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { enterOwnNetwork } from '../network/own-network.ts'
import { printReport } from '../report/print-report.ts'
import { printGoals } from '../report/print-section.ts'
import type { Section } from '../report/section.ts'
import { agentCapacity } from './agent-capacity.ts'
import { fleetSize } from './fleet-size.ts'
import { watching } from './watching.ts'

type HealthSuite = (say: (line: string) => void) => Promise<Section>

const SUITES: Readonly<Record<string, HealthSuite>> = { fleet: fleetSize, agent: agentCapacity, watching }

const USAGE = `Usage: npm run bench:health [-- OPTIONS]

Measures what health checks cost, with redis-servers of its own (Debian's package redis-server).

  --only SUITE,...   only these: ${Object.keys(SUITES).join(', ')}
  --write            put the report into bench/HEALTH.md
`

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    write: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})
const names = values.only?.split(',') ?? Object.keys(SUITES)
if (values.help || names.some((name) => SUITES[name] === undefined)) {
  console.log(USAGE)
  process.exit(values.help ? 0 : 2)
}
// The origins listen on 0.0.0.0, because only that address takes connections to all of 127.0.0.0/8.
const shared = enterOwnNetwork()
if (shared !== undefined) {
  console.error(
    `cannot make a network namespace (${shared.problem}): run the benchmark as root, or allow user namespaces`,
  )
  process.exit(1)
}
const sections: Section[] = []
for (const name of names) sections.push(await SUITES[name]!((line) => console.error(`  ${line}`)))
const report = printReport('Health', 'npm run bench:health', sections)
console.log(`${report}\n${printGoals(sections.flatMap(({ goals }) => goals))}`)
if (values.write) writeFileSync(fileURLToPath(new URL('../../HEALTH.md', import.meta.url)), report)
process.exit(0)
