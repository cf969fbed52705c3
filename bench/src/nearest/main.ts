import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { GeneratorProcess } from '../load/generator-process.ts'
import { enterOwnNetwork } from '../network/own-network.ts'
import { commandIn, versionsOf } from '../peers/windrose.ts'
import { describeRun } from '../report/describe-run.ts'
import { formatGoals, formatSection } from '../report/format-section.ts'
import type { Goal, Section } from '../report/section.ts'
import type { Bench } from '../suites/bench.ts'
import { extraDistance } from './extra-distance.ts'
import { extraRoundTrips } from './extra-round-trips.ts'
import { type Options, type Part, readOptions, USAGE } from './options.ts'
import { queryCost } from './query-cost.ts'
import { compareScopes } from './scopes.ts'
import { manySets, smallServer } from './start-cost.ts'

const PARTS: Readonly<Record<Part, (bench: Bench, options: Options) => Promise<Section | Section[]>>> = {
  trips: ({ folder }, { clients }) => extraRoundTrips(clients, folder),
  distance: async (bench, { networks, against }) => {
    const sections: Section[] = []
    for (const version of versionsOf({ against })) sections.push(await extraDistance(bench, networks, version))
    return sections
  },
  scopes: (bench, options) => {
    const ipv4 = options.clients.map(({ subnet }) => ({ address: subnet, length: 24 }))
    const ipv6 = options.networks.filter(({ family }) => family === 'IPv6').map(({ subnet }) => subnet)
    return compareScopes(bench, options, commandIn(options.against!), [
      { name: 'IPv4 networks of RIPE Atlas', subnets: ipv4, maxBits: 1 },
      ...(ipv6.length === 0 ? [] : [{ name: 'IPv6 networks of the operators', subnets: ipv6 }]),
    ])
  },
  sets: (bench, { services, starts }) => manySets(bench, services, starts),
  small: (bench, { against, starts }) => smallServer(bench, commandIn(against!), starts),
  queries: (bench, options) => queryCost(bench, options, commandIn(options.against!), options.starts),
}

async function main(args: readonly string[]): Promise<number> {
  if (args.length === 0 || args.includes('--help')) {
    console.error(USAGE)
    return args.length === 0 ? 2 : 0
  }
  let options: Options
  try {
    // npm runs this in the root of the repository.
    options = readOptions(args, process.env['INIT_CWD'] ?? '.')
  } catch (error) {
    console.error(`${(error as Error).message}\nSee --help and bench/NEAREST.md.`)
    return 2
  }
  const shared = enterOwnNetwork()
  if (shared !== undefined) {
    console.error(
      `cannot make a network namespace (${shared.problem}): run the benchmark as root, or allow user namespaces`,
    )
    return 1
  }
  const bench: Bench = {
    generator: new GeneratorProcess('1'),
    serverCore: '0',
    folder: mkdtempSync(join(tmpdir(), 'windrose-nearest-')),
    database: '',
    ipv6Blocks: [],
    rounds: 15,
    sliceMs: 200,
    soakSeconds: 0,
    changes: 0,
    say: console.error,
  }
  const goals: Goal[] = []
  try {
    for (const part of options.parts) {
      bench.say(`${new Date().toISOString().slice(11, 19)} ${part}`)
      for (const section of [await PARTS[part](bench, options)].flat()) {
        console.log(formatSection(section))
        goals.push(...section.goals)
      }
    }
  } finally {
    bench.generator.stop()
    rmSync(bench.folder, { recursive: true, force: true })
  }
  if (goals.length > 0) console.log(formatGoals(goals))
  console.log(describeRun(['npm run bench -- --nearest', ...args].join(' '), []))
  return 0
}

process.exit(await main(process.argv.slice(2)))
