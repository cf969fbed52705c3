import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { defaultDatabase } from '@windrose/geo'
import { median } from '../measure/statistics.ts'
import { type Peer, startPeer } from '../peers/peer.ts'
import { COMMAND } from '../peers/windrose.ts'
import type { Goal, Section } from '../report/section.ts'
import { takePort } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { type Client, DEPLOYMENTS, SITES } from './clients.ts'
import { askAll, nearestServices } from './services.ts'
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

/** Asks the real server for every client, and scores the answers with the measured round trips. */
export async function extraRoundTrips(clients: readonly Client[], folder: string): Promise<Section> {
  writeFileSync(join(folder, 'asn.mmdb'), composeAsnDatabase(clients))
  writeFileSync(join(folder, 'samples.csv'), simulateVisits(clients, VISITS, 0.1))
  const setups = {
    'great circles': { distance: 'great_circle' },
    default: {},
    learnt: { databases: [defaultDatabase(), join(folder, 'asn.mmdb')], learnt: 'learnt.csv' },
  }
  const subnets = clients.map(({ subnet }) => ({ address: subnet, length: 24 }))
  const rows: string[][] = []
  const goals: Goal[] = []
  for (const [setup, geo] of Object.entries(setups)) {
    const place = { folder: join(folder, setup), port: takePort(), database: '' }
    mkdirSync(place.folder)
    const server = await startPeer(peerWith(geo, join(folder, 'samples.csv')), WORLD, place, '0,1')
    try {
      for (const [service, [deployment, sites]] of Object.entries(DEPLOYMENTS).entries()) {
        const answers = await askAll(server, SITES, service, subnets)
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
  const peer = nearestServices(SITES, Object.values(DEPLOYMENTS), { geo })
  return {
    ...peer,
    prepare: (world, place) => {
      const command = peer.prepare(world, place)
      if ('learnt' in geo)
        spawnSync(process.execPath, [COMMAND, 'learn', samples], { cwd: place.folder, stdio: ['ignore', 2, 2] })
      return command
    },
  }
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
