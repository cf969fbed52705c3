import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { EdnsOption, type Name, parseClientSubnet, Rtype, readName } from '@windrose/dns'
import { askServer } from '@windrose/dns-client'
import { defaultDatabase } from '@windrose/geo'
import { median } from '../measure/statistics.ts'
import { type Peer, startPeer } from '../peers/peer.ts'
import { COMMAND, serveCommand, writeConfiguration } from '../peers/windrose.ts'
import type { Goal, Section } from '../report/section.ts'
import { takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Client, DEPLOYMENTS, SITES } from './clients.ts'
import { composeAsnDatabase, simulateVisits } from './visits.ts'

const WEIGHTS: Readonly<Record<string, (client: Client) => number>> = {
  // China has a fifth of all users, and very few clients here.
  'users without China': ({ country, users }) => (country === 'CN' ? 0 : users),
  'with China': ({ users }) => users,
  'US clients': ({ country }) => (country === 'US' ? 1 : 0),
}

const GOALS: readonly (readonly [setup: string, deployment: string, weight: string, max: number])[] = [
  ['default', 'us2-eu', 'US clients', 3],
  ['default', 'us2-eu', 'users without China', 1.5],
  ['default', 'continents3', 'users without China', 1.5],
  ['default', 'sites5', 'users without China', 2.2],
  ['learnt', 'sites5', 'with China', 2],
]

const VISITS = 10_000
const NAMES = Object.keys(SITES)

/** Asks the real server for every client, and scores the answers with the measured round trips. */
export async function extraRoundTrips(clients: readonly Client[], folder: string): Promise<Section> {
  writeFileSync(join(folder, 'asn.mmdb'), composeAsnDatabase(clients))
  writeFileSync(join(folder, 'samples.csv'), simulateVisits(clients, VISITS, 0.1))
  const setups = {
    'great circles': { distance: 'great_circle' },
    default: {},
    learnt: { databases: [defaultDatabase(), join(folder, 'asn.mmdb')], learnt: 'learnt.csv' },
  }
  const rows: string[][] = []
  const goals: Goal[] = []
  for (const [setup, geo] of Object.entries(setups)) {
    const place = { folder: join(folder, setup), port: takePort(), database: '' }
    mkdirSync(place.folder)
    const server = await startPeer(peerWith(geo, join(folder, 'samples.csv')), WORLD, place, '0,1')
    try {
      for (const [deployment, sites] of Object.entries(DEPLOYMENTS)) {
        const answers = await askAll(clients, deployment, place.port)
        const extras = clients.map(
          ({ rtt }, i) => rtt[answers[i]!.site]! - Math.min(...sites.map((site) => rtt[site]!)),
        )
        const scores = Object.entries(WEIGHTS).map(([name, weigh]) => ({ name, ...score(extras, clients.map(weigh)) }))
        const scope = median(answers.map((answer) => answer.scope))
        rows.push([
          setup,
          deployment,
          ...scores.map(({ mean, p95 }) => `${mean.toFixed(1)} / ${p95.toFixed(0)}`),
          `/${scope}`,
        ])
        for (const [, , weight, max] of GOALS.filter((goal) => goal[0] === setup && goal[1] === deployment)) {
          const value = scores.find(({ name }) => name === weight)!.mean
          goals.push({ what: `mean extra round trip, ${setup}, ${deployment}, ${weight}`, value, max, unit: ' ms' })
        }
      }
    } finally {
      await server.stop()
    }
  }
  return {
    title: 'Extra round trip over the fastest site',
    text: `Mean and 95th percentile in milliseconds, for ${clients.length.toLocaleString('en')} networks of RIPE Atlas. \`learnt\` is after
${VISITS.toLocaleString('en')} simulated visits, a tenth of them with false times. Narrower scopes cost resolvers more cache.`,
    columns: ['steering', 'sites', ...Object.keys(WEIGHTS), 'median scope'],
    rows,
    goals,
  }
}

function peerWith(geo: object, samples: string): Peer {
  const pools = (sites: readonly string[]) =>
    Object.fromEntries(sites.map((site) => [site, [`192.0.2.${NAMES.indexOf(site)}`]]))
  const entries = Object.entries(DEPLOYMENTS)
  const settings = {
    geo,
    sites: Object.fromEntries(NAMES.map((site) => [site, { at: SITES[site] }])),
    services: Object.fromEntries(entries.map(([name, sites]) => [name, { policy: 'nearest', pools: pools(sites) }])),
    zones: {
      [ZONE]: {
        records: 'zone',
        steer: { '*': 'sites5', ...Object.fromEntries(entries.map(([name]) => [name, name])) },
      },
    },
  }
  const yaml = Object.entries(settings)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join('')
  return {
    name: 'windrose',
    answers: () => true,
    prepare: (world, place) => {
      writeConfiguration(yaml, '@ 60 SOA ns hostmaster 1 1h 15m 1w 30s\n@ 60 NS ns.invalid.\n', { world, place })
      if ('learnt' in geo)
        spawnSync(process.execPath, [COMMAND, 'learn', samples], { cwd: place.folder, stdio: ['ignore', 2, 2] })
      return serveCommand(place)
    },
  }
}

async function askAll(
  clients: readonly Client[],
  label: string,
  port: number,
): Promise<readonly { site: string; scope: number }[]> {
  const answers = []
  const question = {
    address: '127.0.0.1',
    port,
    qname: readName(`${label}.${ZONE}.`) as Name,
    qtype: Rtype.A,
    timeoutMs: 10_000,
  }
  for (const { subnet } of clients) {
    const {
      answers: [record],
      edns,
    } = await askServer({ ...question, client: { address: subnet, length: 24 } })
    const option = edns!.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)!
    answers.push({ site: NAMES[record!.rdata[3]!]!, scope: parseClientSubnet(option.data)!.scopeLength })
  }
  return answers
}

function score(extras: readonly number[], weights: readonly number[]): { readonly mean: number; readonly p95: number } {
  const rows = extras.map((ms, i) => ({ ms, weight: weights[i]! })).sort((a, b) => a.ms - b.ms)
  const total = weights.reduce((sum, weight) => sum + weight, 0)
  let seen = 0
  const p95 = rows.find(({ weight }) => {
    seen += weight
    return seen >= 0.95 * total
  })
  return { mean: rows.reduce((sum, { ms, weight }) => sum + ms * weight, 0) / total, p95: p95?.ms ?? 0 }
}
