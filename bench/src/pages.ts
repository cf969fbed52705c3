import { daySection } from './capacity/day-section.ts'
import { realClients } from './clients/real-clients.ts'
import { commands } from './commands/commands.ts'
import { agentCapacity } from './health/agent-capacity.ts'
import { fleetSize } from './health/fleet-size.ts'
import { watching } from './health/watching.ts'
import { busyCore } from './large-site/busy-core.ts'
import { largeSites } from './large-site/large-sites.ts'
import { mainThread } from './large-site/main-thread.ts'
import { slowFront } from './large-site/slow-front.ts'
import { gdnsd } from './peers/gdnsd.ts'
import { knot } from './peers/knot.ts'
import { powerdns } from './peers/powerdns.ts'
import { terraform } from './sources/terraform.ts'
import type { Suite } from './suites/bench.ts'
import { changes as changesUnderLoad } from './suites/changes.ts'
import { coldStart } from './suites/cold-start.ts'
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
import { stall } from './suites/stall.ts'
import { startUp } from './suites/start-up.ts'
import { twoWorkers } from './suites/two-workers.ts'
import { whatIf } from './suites/what-if.ts'
import { xdp } from './suites/xdp.ts'
import { probeFlood } from './teams/probe-flood.ts'
import { teams } from './teams/teams.ts'
import { unreliableSites } from './unreliable/unreliable-sites.ts'

/** A program that the benchmark does not install. */
export interface Needed {
  readonly program: string
  readonly package: string
}

/** A suite, and what it needs. */
export interface ListedSuite {
  readonly run: Suite
  readonly programs?: readonly Needed[]
  /** It makes veth pairs, attaches XDP programs or filters packets. */
  readonly needsRoot?: true
  /** It does not read the country database, which takes half a minute to write. */
  readonly skipsDatabase?: true
}

interface Page {
  readonly file: string
  /** By their names in `--only`. */
  readonly suites: Readonly<Record<string, ListedSuite>>
}

const debian = (program: string, name: string = program): Needed => ({ program, package: name })
const NGINX = debian('nginx', 'nginx-light')
const ESTATE = [NGINX, debian('nft', 'nftables'), debian('openssl')]
const GDNSD = [gdnsd.from!]
const REDIS = [debian('redis-server')]
const RIVALS = [
  ...GDNSD,
  ...REDIS,
  debian('pdns_server', 'pdns-backend-bind'),
  debian('unbound'),
  debian('nft', 'nftables'),
]
const CLIENTS_AND_PROXIES = [
  ...ESTATE,
  ...['haproxy', 'caddy', 'unbound', 'chromium', 'firefox-esr', 'curl'].map((program) => debian(program)),
  debian('certutil', 'libnss3-tools'),
  debian('go', 'golang-go golang-golang-x-net-dev'),
  debian('javac', 'default-jdk-headless'),
  debian('python3', 'python3-requests'),
]
const VETH = { programs: [...GDNSD, debian('ethtool')], needsRoot: true } as const
const skipsDatabase = true

/** The pages of results. Suites run in this order, and each is on one page. */
export const PAGES: readonly Page[] = [
  {
    file: 'QUERIES.md',
    suites: {
      cost: {
        run: costPerQuery,
        programs: [...GDNSD, knot.from!, powerdns.from!],
      },
      policies: { run: policies, programs: GDNSD },
      xdp: { run: xdp, ...VETH },
      flood: { run: flood, ...VETH },
      latency: { run: latency, programs: GDNSD },
      workers: { run: twoWorkers, programs: GDNSD },
      signed: { run: signed },
      protection: { run: protection },
      growth: { run: growth, programs: GDNSD },
      shares: { run: shares, skipsDatabase },
      pool: { run: poolSize, skipsDatabase },
      decisions: { run: decisions },
      soak: { run: soak },
    },
  },
  {
    file: 'LARGE-SITES.md',
    suites: {
      large: {
        run: largeSites,
        programs: [debian('haproxy'), ...ESTATE],
        needsRoot: true,
        skipsDatabase,
      },
      main: { run: mainThread, programs: ESTATE, needsRoot: true, skipsDatabase },
      front: { run: slowFront, programs: [...REDIS, debian('openssl')], needsRoot: true, skipsDatabase },
      busy: { run: busyCore, programs: ESTATE, needsRoot: true, skipsDatabase },
    },
  },
  {
    file: 'FLEET.md',
    suites: {
      hang: { run: hang },
      capacity: { run: async ({ say }) => daySection(say), skipsDatabase },
      fleet: { run: fleetSize, programs: REDIS, skipsDatabase },
      agent: { run: ({ say }) => agentCapacity(say), programs: [debian('openssl')], skipsDatabase },
      endpoint: { run: newEndpoint },
      sources: { run: sources, programs: REDIS, skipsDatabase },
      kubernetes: { run: kubernetes, skipsDatabase },
      scrape: { run: scrape },
      watching: { run: watching, skipsDatabase },
      losses: { run: losses, skipsDatabase },
      dashboard: { run: dashboard, programs: [debian(process.env['CHROMIUM'] ?? 'chromium', 'chromium')] },
    },
  },
  {
    file: 'UNRELIABLE-SITES.md',
    suites: {
      unreliable: { run: unreliableSites, programs: [...RIVALS, NGINX], needsRoot: true, skipsDatabase },
      outage: { run: outage, programs: RIVALS, needsRoot: true, skipsDatabase },
    },
  },
  {
    file: 'CLIENTS.md',
    suites: { clients: { run: realClients, programs: CLIENTS_AND_PROXIES, needsRoot: true, skipsDatabase } },
  },
  {
    file: 'TEAMS.md',
    suites: {
      teams: { run: teams, programs: REDIS, skipsDatabase },
      terraform: { run: terraform, skipsDatabase },
      probes: { run: probeFlood, programs: ESTATE, needsRoot: true, skipsDatabase },
    },
  },
  {
    file: 'COMMANDS.md',
    suites: { commands: { run: commands, programs: [...REDIS, ...ESTATE], needsRoot: true, skipsDatabase } },
  },
  {
    file: 'CHANGES.md',
    suites: {
      start: { run: startUp },
      cold: { run: coldStart, programs: GDNSD },
      memory: { run: memory, programs: GDNSD },
      loading: { run: loading, programs: [...GDNSD, knot.from!] },
      stall: { run: stall, skipsDatabase },
      maps: { run: maps },
      changes: { run: changesUnderLoad },
      rollout: { run: rollout, programs: REDIS, skipsDatabase },
      proof: { run: proof, skipsDatabase },
      simulate: { run: whatIf },
    },
  },
]
