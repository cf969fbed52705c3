import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { checkOptions, NUMBERS } from './check-options.ts'
import { SHAPES } from './commands/shapes.ts'
import { GeneratorProcess } from './load/generator-process.ts'
import { enterOwnNetwork, WITH_SBIN } from './network/own-network.ts'
import { type ListedSuite, PAGES } from './pages.ts'
import { describeRun } from './report/describe-run.ts'
import { formatGoals, formatSection } from './report/format-section.ts'
import { findFlaw, replaceSection } from './report/publish.ts'
import type { Goal } from './report/section.ts'
import type { Bench } from './suites/bench.ts'
import { writeCountryDatabase } from './world/country-database.ts'

const SUITES: ReadonlyMap<string, ListedSuite> = new Map(PAGES.flatMap(({ suites }) => Object.entries(suites)))
/** Debian does not have the programs of these suites, so a run of all suites does not insist on them. */
const OPTIONAL: ReadonlyMap<string, string> = new Map([
  ['kubernetes', 'kube-apiserver'],
  ['terraform', 'tofu'],
])
const DEFAULTS = { rounds: '15', slice: '500', soak: '600', changes: '100' } as const

const USAGE = `Usage: npm run bench [-- OPTIONS]

Measures windrose beside gdnsd, Knot and PowerDNS, on this machine, in network namespaces of its own. About two hours.
The suites outage, unreliable, clients, large, main, front, busy, probes, commands, xdp and flood need root.
On the PATH, kubernetes needs kube-apiserver and etcd, and terraform needs tofu.

  --only SUITE,...   only these: ${[...SUITES.keys()].join(', ')}
  --rounds N         rounds of each comparison (${DEFAULTS.rounds})
  --slice MS         length of one load (${DEFAULTS.slice})
  --soak SECONDS     length of the soak test, and of the failures in the suite unreliable (${DEFAULTS.soak})
  --changes N        reloads, rollouts and changes of health under load (${DEFAULTS.changes})
  --shapes NAME,...  the sizes of configuration in the suite commands (${Object.keys(SHAPES).join(',')})
  --against FOLDER   a built checkout of another version, for the suites cost, latency, cold, memory, pool, proof, losses, unreliable, large,
                     main, front, busy, probes, fleet, watching, teams and commands
  --write            replace each suite's section of its page in bench/, as soon as it has run; not with --against

These choose another measurement instead. The first two have their own --help:

  --nearest          how near the answers are, and what many sets of sites cost
  --takeover         replace a server again and again under load
  --availability     the size of the history of availability, and the time of its reports
  --codec            the wire codec beside dns2
`

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      rounds: { type: 'string', default: DEFAULTS.rounds },
      slice: { type: 'string', default: DEFAULTS.slice },
      soak: { type: 'string', default: DEFAULTS.soak },
      changes: { type: 'string', default: DEFAULTS.changes },
      shapes: { type: 'string' },
      against: { type: 'string' },
      write: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  const refusal = checkOptions(values, [...SUITES.keys()])
  if (refusal !== undefined) {
    console.error(`${refusal}\n\n${USAGE}`)
    return 2
  }
  const wanted =
    values.only?.split(',') ??
    SUITES.keys()
      .filter((name) => !OPTIONAL.has(name) || isOnPath(OPTIONAL.get(name)!))
      .toArray()
  const isRoot = process.getuid?.() === 0
  const names = wanted.filter((name) => isRoot || !SUITES.get(name)!.needsRoot)
  if (!hasPrograms(names.map((name) => SUITES.get(name)!))) return 1
  const shared = enterOwnNetwork(STOCK_TLS)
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
  const numbers = NUMBERS.map((key) => Number(values[key]))
  const [rounds, sliceMs, soakSeconds, changes] = numbers as [number, number, number, number]
  const database = join(folder, 'country.mmdb')
  const say = (line: string): void => console.error(`  ${line}`)
  const options = NUMBERS.flatMap((key) => (values[key] === DEFAULTS[key] ? [] : `--${key} ${values[key]}`))
  if (values.shapes !== undefined) options.push(`--shapes ${values.shapes}`)
  const goals: Goal[] = []
  const failed: string[] = []
  try {
    const needsDatabase = names.some((name) => !SUITES.get(name)!.skipsDatabase)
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
      shapes: values.shapes?.split(','),
      against: values.against === undefined ? undefined : resolve(values.against),
      say,
    }
    for (const name of names) {
      console.error(`${new Date().toISOString().slice(11, 19)} ${name}`)
      try {
        goals.push(...(await runSuite(name, bench, options, values.write)))
      } catch (error) {
        // The other suites still run.
        console.error(error)
        failed.push(name)
      }
    }
  } finally {
    generator.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  console.log(formatGoals(goals))
  if (failed.length > 0) console.error(`some suites failed: repeat them with --only ${failed.join(',')}`)
  return failed.length > 0 ? 1 : 0
}

/** A machine's own settings may prefer a curve that triples the cost of a handshake, or add authorities that each start must read. */
const STOCK_TLS = { OPENSSL_CONF: '/dev/null', NODE_EXTRA_CA_CERTS: undefined }
const SERVER_CORE = '0'
const GENERATOR_CORE = '1'
/** IPv6 blocks of the clients. */
const IPV6_BLOCKS = 8192

/** Prints the suite's section, and returns its goals. Throws if the run is broken, and then writes nothing. */
async function runSuite(
  name: string,
  bench: Bench,
  options: readonly string[],
  mustWrite: boolean,
): Promise<readonly Goal[]> {
  const { run, programs = [] } = SUITES.get(name)!
  const command = ['npm run bench -- --only', name, ...options].join(' ')
  const note = describeRun(
    command,
    programs.map(({ program }) => program),
  )
  const section = await run(bench)
  const text = `${formatSection(section)}\n${note}`
  console.log(text)
  const flaw = findFlaw(section)
  if (flaw !== undefined) throw new Error(`the run of ${name} does not count: ${flaw}`)
  if (mustWrite) {
    const page = new URL(`../../${PAGES.find(({ suites }) => name in suites)!.file}`, import.meta.url)
    writeFileSync(page, replaceSection(readFileSync(page, 'utf8'), name, text))
  }
  return section.goals
}

function isOnPath(program: string): boolean {
  return spawnSync('sh', ['-c', `command -v ${program}`], { env: WITH_SBIN }).status === 0
}

/** Reports missing Debian packages; installs nothing. */
function hasPrograms(suites: readonly ListedSuite[]): boolean {
  const needed = [
    { program: 'taskset', package: 'util-linux' },
    { program: 'ip', package: 'iproute2' },
    ...suites.flatMap(({ programs = [] }) => programs),
  ]
  const missing = needed.filter(({ program }) => !isOnPath(program)).flatMap((need) => need.package.split(' '))
  if (missing.length === 0) return true
  console.error(
    `The benchmark needs more programs. On Debian, as root:\n\n  apt-get install ${[...new Set(missing)].join(' ')}\n`,
  )
  return false
}

process.exit(await main())
