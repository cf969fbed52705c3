import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { GeneratorProcess } from './load/generator-process.ts'
import { gdnsd } from './peers/gdnsd.ts'
import { knot } from './peers/knot.ts'
import { powerdns } from './peers/powerdns.ts'
import { printReport } from './report/print-report.ts'
import { printGoals } from './report/print-section.ts'
import type { Section } from './report/section.ts'
import type { Bench, Suite } from './suites/bench.ts'
import { changes as changesUnderLoad } from './suites/changes.ts'
import { costPerQuery } from './suites/cost-per-query.ts'
import { dashboard } from './suites/dashboard.ts'
import { decisions } from './suites/decisions.ts'
import { growth } from './suites/growth.ts'
import { hang } from './suites/hang.ts'
import { kubernetes } from './suites/kubernetes.ts'
import { latency } from './suites/latency.ts'
import { loading } from './suites/loading.ts'
import { maps } from './suites/maps.ts'
import { memory } from './suites/memory.ts'
import { newEndpoint } from './suites/new-endpoint.ts'
import { plan } from './suites/plan.ts'
import { policies } from './suites/policies.ts'
import { proof } from './suites/proof.ts'
import { protection } from './suites/protection.ts'
import { rollout } from './suites/rollout.ts'
import { scrape } from './suites/scrape.ts'
import { signed } from './suites/signed.ts'
import { soak } from './suites/soak.ts'
import { sources } from './suites/sources.ts'
import { startUp } from './suites/start-up.ts'
import { twoWorkers } from './suites/two-workers.ts'
import { whatIf } from './suites/what-if.ts'
import { writeCountryDatabase } from './world/country-database.ts'

/** In the order of execution and in the report. */
const SUITES: Readonly<Record<string, Suite>> = {
  cost: costPerQuery,
  policies,
  decisions,
  growth,
  latency,
  workers: twoWorkers,
  maps,
  simulate: whatIf,
  plan,
  proof,
  start: startUp,
  loading,
  memory,
  signed,
  protection,
  changes: changesUnderLoad,
  endpoint: newEndpoint,
  sources,
  rollout,
  hang,
  scrape,
  dashboard,
  soak,
  kubernetes,
}

/** Suites that need no other servers. */
const ALONE: ReadonlySet<Suite> = new Set([
  plan,
  proof,
  newEndpoint,
  sources,
  rollout,
  hang,
  scrape,
  dashboard,
  kubernetes,
])

const USAGE = `Usage: npm run bench [-- OPTIONS]

Measures windrose beside gdnsd, Knot and PowerDNS, on this machine, over loopback. About half an hour.

  --only SUITE,...   only these: ${Object.keys(SUITES).join(', ')}
  --rounds N         rounds of each comparison (15)
  --slice MS         length of one load (500)
  --soak SECONDS     length of the soak test (600)
  --changes N        reloads, rollouts and changes of health under load (100)
  --write            put the report into bench/RESULTS.md, LOADING.md, SOURCES.md and ROLLOUT.md; with --only, into a file named after the suites
`

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      rounds: { type: 'string', default: '15' },
      slice: { type: 'string', default: '500' },
      soak: { type: 'string', default: '600' },
      changes: { type: 'string', default: '100' },
      write: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  // Debian has no API server of Kubernetes, so that suite runs only on request.
  const names = values.only?.split(',') ?? Object.keys(SUITES).filter((name) => name !== 'kubernetes')
  const unknown = names.filter((name) => SUITES[name] === undefined)
  const numbers = [values.rounds, values.slice, values.soak, values.changes].map(Number)
  if (unknown.length > 0 || numbers.some((number) => !(number >= 1))) {
    console.error(unknown.length > 0 ? `there is no suite "${unknown.join('", "')}"\n` : 'not a number\n')
    console.error(USAGE)
    return 2
  }
  if (names.some((name) => !ALONE.has(SUITES[name]!)) && !hasPeers()) return 1

  const folder = mkdtempSync(join(tmpdir(), 'windrose-bench-'))
  const generator = new GeneratorProcess(GENERATOR_CORE)
  const [rounds, sliceMs, soakSeconds, changes] = numbers as [number, number, number, number]
  const database = join(folder, 'country.mmdb')
  const say = (line: string): void => console.error(`  ${line}`)
  const measured = new Map<string, Section>()
  const failed: string[] = []
  try {
    // Writing it takes half a minute.
    const needsDatabase = names.some((name) => !['plan', 'proof', 'sources', 'rollout', 'kubernetes'].includes(name))
    const ipv6Blocks = needsDatabase ? writeCountryDatabase(database, IPV6_BLOCKS) : []
    const bench: Bench = {
      generator,
      serverCore: SERVER_CORE,
      folder,
      database,
      ipv6Blocks,
      rounds,
      sliceMs,
      soakSeconds,
      changes,
      say,
    }
    for (const name of names) {
      try {
        measured.set(name, await SUITES[name]!(bench))
      } catch (error) {
        // The results of half an hour are not lost with it.
        console.error(error)
        failed.push(name)
      }
    }
  } finally {
    generator.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  const args = process.argv.slice(2).filter((argument) => argument !== '--write')
  const command = ['npm run bench', ...(args.length > 0 ? ['--', ...args] : [])].join(' ')
  for (const { file, title, sections } of pagesOf(measured, values.only !== undefined)) {
    const report = printReport(title, command, sections)
    console.log(report)
    if (values.write) writeFileSync(fileURLToPath(new URL(`../${file}.md`, import.meta.url)), report)
  }
  console.log(printGoals([...measured.values()].flatMap(({ goals }) => goals)))
  if (failed.length > 0) console.error(`\nfailed, and not in the report: ${failed.join(', ')}`)
  return failed.length > 0 ? 1 : 0
}

const SERVER_CORE = '0'
const GENERATOR_CORE = '1'
/** IPv6 blocks of the clients. */
const IPV6_BLOCKS = 8192

/** The titles of the suites that have a page of their own, so that no figure stands in two. */
const OWN_PAGES: Readonly<Record<string, string>> = {
  plan: 'Plan',
  proof: 'Proofs',
  loading: 'Loading',
  sources: 'Sources',
  rollout: 'Rollouts',
  kubernetes: 'Kubernetes',
}

/** Divides the sections into pages. */
function pagesOf(measured: ReadonlyMap<string, Section>, isPart: boolean): Page[] {
  const others = [...measured].filter(([name]) => OWN_PAGES[name] === undefined)
  const file = isPart ? others.map(([name]) => name.toUpperCase()).join('-') : 'RESULTS'
  return [
    ...(others.length === 0 ? [] : [{ file, title: 'Results', sections: others.map(([, section]) => section) }]),
    ...[...measured].flatMap(([name, section]) => {
      const title = OWN_PAGES[name]
      return title === undefined ? [] : [{ file: name.toUpperCase(), title, sections: [section] }]
    }),
  ]
}

interface Page {
  /** Without `.md`. */
  readonly file: string
  readonly title: string
  readonly sections: readonly Section[]
}

/** Reports missing Debian packages; installs nothing. */
function hasPeers(): boolean {
  const path = `${process.env['PATH']}:/usr/sbin`
  const isThere = (program: string): boolean =>
    spawnSync('sh', ['-c', `command -v ${program}`], { env: { ...process.env, PATH: path } }).status === 0
  const missing = [gdnsd, knot, powerdns].flatMap(({ from }) =>
    from === undefined || isThere(from.program) ? [] : [from.package],
  )
  if (!isThere('taskset')) missing.push('util-linux')
  if (!isThere(process.env['CHROMIUM'] ?? 'chromium')) missing.push('chromium')
  if (missing.length === 0) return true
  const packages = new Set(missing.flatMap((name) => (name === 'knot' ? ['knot', 'knot-module-geoip'] : [name])))
  console.error(
    `The benchmark needs programs to compare with. On Debian, as root:\n\n  apt-get install ${[...packages].join(' ')}\n`,
  )
  return false
}

process.exit(await main())
