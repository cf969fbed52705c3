import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { printReport } from '../report/print-report.ts'
import { printGoals } from '../report/print-section.ts'
import { daySection } from './day-section.ts'

const USAGE = `Usage: npm run bench:capacity [-- OPTIONS]

Plays a day of load, with and without capacity.

  --write            put the report into bench/CAPACITY.md
`

const { values } = parseArgs({
  options: { write: { type: 'boolean', default: false }, help: { type: 'boolean', default: false } },
})
if (values.help) {
  console.log(USAGE)
  process.exit(0)
}
const say = (line: string): void => console.error(`  ${line}`)
const sections = [daySection(say)]
const report = printReport('Capacity', 'npm run bench:capacity', sections)
console.log(`${report}\n${printGoals(sections.flatMap(({ goals }) => goals))}`)
if (values.write) writeFileSync(fileURLToPath(new URL('../../CAPACITY.md', import.meta.url)), report)
