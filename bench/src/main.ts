import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { GeneratorProcess } from './load/generator-process.ts'
import { enterOwnNetwork, WITH_SBIN } from './network/own-network.ts'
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
import { flood } from './suites/flood.ts'
import { growth } from './suites/growth.ts'
import { hang } from './suites/hang.ts'
import { kubernetes } from './suites/kubernetes.ts'
import { latency } from './suites/latency.ts'
import { loading } from './suites/loading.ts'
import { losses } from './suites/losses.ts'
import { maps } from './suites/maps.ts'
import { memory } from './suites/memory.ts'
import { newEndpoint } from './suites/new-endpoint.ts'
import { outage } from './suites/outage.ts'
import { plan } from './suites/plan.ts'
import { policies } from './suites/policies.ts'
import { poolSize } from './suites/pool-size.ts'
import { proof } from './suites/proof.ts'
import { protection } from './suites/protection.ts'
import { rollout } from './suites/rollout.ts'
import { scrape } from './suites/scrape.ts'
import { shares } from './suites/shares.ts'
import { signed } from './suites/signed.ts'
import { soak } from './suites/soak.ts'
import { sources } from './suites/sources.ts'
import { startUp } from './suites/start-up.ts'
import { twoWorkers } from './suites/two-workers.ts'
import { whatIf } from './suites/what-if.ts'
import { xdp } from './suites/xdp.ts'
import { writeCountryDatabase } from './world/country-database.ts'

/** In the order of execution and in the report. */
const SUITES: Readonly<Record<string, Suite>> = {
  outage,
  cost: costPerQuery,
  xdp,
  flood,
  policies,
  shares,
  pool: poolSize,
  decisions,
  growth,
  latency,
  workers: twoWorkers,
  maps,
  simulate: whatIf,
  plan,
  proof,
  losses,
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
  shares,
  poolSize,
  plan,
  proof,
  losses,
  newEndpoint,
  sources,
  rollout,
  hang,
  scrape,
  dashboard,
  kubernetes,
])

/** Suites that make veth pairs, attach XDP programs or filter packets. Each has its own list of programs. */
const AS_ROOT: ReadonlySet<Suite> = new Set([outage, xdp, flood])

const USAGE = `Usage: npm run bench [-- OPTIONS]

Measures windrose beside gdnsd, Knot and PowerDNS, on this machine, in network namespaces of its own. About half an hour.
The suites outage, xdp and flood need root.

  --only SUITE,...   only these: ${Object.keys(SUITES).join(', ')}
  --rounds N         rounds of each comparison (15)
  --slice MS         length of one load (500)
  --soak SECONDS     length of the soak test (600)
  --changes N        reloads, rollouts and changes of health under load (100)
  --against FOLDER   a built checkout of another version, for the suites pool, proof and losses
  --write            put the report into bench/RESULTS.md, OUTAGE.md, COST.md, XDP.md, LOADING.md, SOURCES.md and ROLLOUT.md; with --only, into a file named after the suites
`

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      rounds: { type: 'string', default: '15' },
      slice: { type: 'string', default: '500' },
      soak: { type: 'string', default: '600' },
      changes: { type: 'string', default: '100' },
      against: { type: 'string' },
      write: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  // Debian has no API server of Kubernetes, so that suite runs only on request.
  const wanted = values.only?.split(',') ?? Object.keys(SUITES).filter((name) => name !== 'kubernetes')
  const unknown = wanted.filter((name) => SUITES[name] === undefined)
  const numbers = [values.rounds, values.slice, values.soak, values.changes].map(Number)
  if (unknown.length > 0 || numbers.some((number) => !(number >= 1))) {
    console.error(unknown.length > 0 ? `there is no suite "${unknown.join('", "')}"\n` : 'not a number\n')
    console.error(USAGE)
    return 2
  }
  const isRoot = process.getuid?.() === 0
  const names = wanted.filter((name) => isRoot || !AS_ROOT.has(SUITES[name]!))
  if (!hasPrograms(names.map((name) => SUITES[name]!))) return 1
  const shared = enterOwnNetwork()
  if (shared !== undefined) {
    console.error(
      `cannot make a network namespace (${shared.problem}): run the benchmark as root, or allow user namespaces`,
    )
    return 1
  }
  const skipped = wanted.filter((name) => !names.includes(name))
  if (skipped.length > 0) console.error(`skipped for lack of root: ${skipped.join(', ')}`)
  if (names.length === 0) return 1

  const folder = mkdtempSync(join(tmpdir(), 'windrose-bench-'))
  const generator = new GeneratorProcess(GENERATOR_CORE)
  const [rounds, sliceMs, soakSeconds, changes] = numbers as [number, number, number, number]
  const database = join(folder, 'country.mmdb')
  const say = (line: string): void => console.error(`  ${line}`)
  const measured = new Map<string, Section>()
  const failed: string[] = []
  try {
    // Writing it takes half a minute.
    const needsDatabase = names.some(
      (name) =>
        !['outage', 'shares', 'pool', 'plan', 'proof', 'losses', 'sources', 'rollout', 'kubernetes'].includes(name),
    )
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
      against: values.against === undefined ? undefined : resolve(values.against),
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

/** The pages of the suites that are not in RESULTS.md, so that no figure stands in two. The first suite names the file. */
const OWN_PAGES: readonly { readonly title: string; readonly suites: readonly string[] }[] = [
  { title: 'Outages', suites: ['outage'] },
  { title: 'Processor time, start and memory', suites: ['cost', 'policies', 'start', 'memory'] },
  { title: 'AF_XDP', suites: ['xdp', 'flood'] },
  { title: 'Large pools', suites: ['shares', 'pool'] },
  { title: 'Plan', suites: ['plan'] },
  { title: 'Proofs', suites: ['proof', 'losses'] },
  { title: 'Loading', suites: ['loading'] },
  { title: 'Sources', suites: ['sources'] },
  { title: 'Rollouts', suites: ['rollout'] },
  { title: 'Kubernetes', suites: ['kubernetes'] },
]

/** Divides the sections into pages. */
function pagesOf(measured: ReadonlyMap<string, Section>, isPart: boolean): Page[] {
  const others = [...measured].filter(([name]) => !OWN_PAGES.some(({ suites }) => suites.includes(name)))
  const file = isPart ? others.map(([name]) => name.toUpperCase()).join('-') : 'RESULTS'
  return [
    ...(others.length === 0 ? [] : [{ file, title: 'Results', sections: others.map(([, section]) => section) }]),
    ...OWN_PAGES.flatMap(({ title, suites }) => {
      const sections = suites.flatMap((name) => measured.get(name) ?? [])
      return sections.length === 0 ? [] : [{ file: suites[0]!.toUpperCase(), title, sections }]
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
function hasPrograms(suites: readonly Suite[]): boolean {
  const needed = [
    { program: 'taskset', package: 'util-linux' },
    { program: 'ip', package: 'iproute2' },
  ]
  if (suites.includes(xdp) || suites.includes(flood))
    needed.push(gdnsd.from!, { program: 'ethtool', package: 'ethtool' })
  if (suites.includes(outage)) {
    const others = {
      pdns_server: 'pdns-backend-bind',
      unbound: 'unbound',
      nft: 'nftables',
      'redis-server': 'redis-server',
    }
    for (const [program, name] of Object.entries(others)) needed.push({ program, package: name })
    needed.push(gdnsd.from!)
  }
  if (suites.some((suite) => !AS_ROOT.has(suite) && !ALONE.has(suite))) {
    const chromium = { program: process.env['CHROMIUM'] ?? 'chromium', package: 'chromium' }
    needed.push(gdnsd.from!, knot.from!, powerdns.from!, chromium)
  }
  const missing = needed
    .filter(({ program }) => spawnSync('sh', ['-c', `command -v ${program}`], { env: WITH_SBIN }).status !== 0)
    .flatMap(({ package: name }) => (name === 'knot' ? ['knot', 'knot-module-geoip'] : [name]))
  if (missing.length === 0) return true
  console.error(
    `The benchmark needs more programs. On Debian, as root:\n\n  apt-get install ${[...new Set(missing)].join(' ')}\n`,
  )
  return false
}

process.exit(await main())
