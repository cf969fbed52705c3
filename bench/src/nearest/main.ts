import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { GeneratorProcess } from '../load/generator-process.ts'
import { printGoals, printSection } from '../report/print-section.ts'
import type { Section } from '../report/section.ts'
import { readClients } from './clients.ts'
import { costAgainst } from './cost.ts'
import { extraRoundTrips } from './extra-round-trips.ts'

const USAGE = `Usage: npm run bench:nearest -- --data FOLDER [--against PROGRAM]

Asks the real server for clients with measured round trips: bench/NEAREST.md says what the files contain.

  --data FOLDER      has probes.csv; repeat it for several. One of them has users.csv
  --against PROGRAM  also compare processor time, start and memory with another build's packages/cli/bin/windrose.js
`

const { values } = parseArgs({
  options: {
    data: { type: 'string', multiple: true, default: [] },
    against: { type: 'string' },
    help: { type: 'boolean' },
  },
})
// npm runs this in the root of the repository.
const fromCaller = (path: string): string => resolve(process.env['INIT_CWD'] ?? '.', path)
const folders = values.data.map(fromCaller)
const usersFile = folders.map((data) => join(data, 'users.csv')).find(existsSync)
if (values.help || usersFile === undefined) {
  console.error(USAGE)
  process.exit(values.help ? 0 : 2)
}

const folder = mkdtempSync(join(tmpdir(), 'windrose-nearest-'))
const sections: Section[] = []
try {
  sections.push(await extraRoundTrips(readClients(folders, usersFile), folder))
  if (values.against !== undefined) {
    const generator = new GeneratorProcess('1')
    const bench = {
      generator,
      serverCore: '0',
      folder,
      database: '',
      ipv6Blocks: [],
      rounds: 61,
      sliceMs: 250,
      soakSeconds: 0,
      changes: 0,
    }
    sections.push(
      await costAgainst({ ...bench, say: console.error }, fromCaller(values.against)).finally(() => generator.stop()),
    )
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
console.log(`${printGoals(sections.flatMap(({ goals }) => goals))}\n${sections.map(printSection).join('\n')}`)
