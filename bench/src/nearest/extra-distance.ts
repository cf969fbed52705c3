import { greatCircleKm } from '@windrose/geo'
import { mean } from '../measure/statistics.ts'
import type { Version } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Bench, withPeers } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { SITES as ANCHORS, DEPLOYMENTS as MEASURED } from './clients.ts'
import type { PlacedNetwork } from './operators.ts'
import { askAll, nearestServices, type SiteSet, type Sites } from './services.ts'

const SITES: Sites = { ...ANCHORS, nrt: [35.68, 139.69], gru: [-23.55, -46.63] }
const DEPLOYMENTS: Readonly<Record<string, SiteSet>> = {
  'us2-eu': MEASURED['us2-eu']!,
  continents3: MEASURED['continents3']!,
  sites6: ['ewr', 'fnc', 'ams', 'sin', 'nrt', 'gru'],
}
const FAR_KM = 1000
/** At most 1 % of the IPv6 networks of these operators may be sent too far. */
const WITH_GOAL: readonly string[] = ['aws', 'cloudflare', 'starlink', 't-mobile-us']

/** Asks the real server for every network. It steers by great circles, like the score, so each extra kilometre is a wrong place. */
export function extraDistance(bench: Bench, networks: readonly PlacedNetwork[], version: Version): Promise<Section> {
  const sets = Object.values(DEPLOYMENTS)
  const peer = nearestServices(SITES, sets, { command: version.command, geo: { distance: 'great_circle' } })
  const subnets = networks.map(({ subnet }) => subnet)
  return withPeers(bench, [{ peer, world: WORLD }], async ([server]) => {
    const answered: string[][] = []
    for (const i of sets.keys()) answered.push((await askAll(server!, SITES, i, subnets)).map(({ site }) => site))
    return scoreDistance(networks, answered, version)
  })
}

/** `answered` has a list for each deployment, with the site of each network. */
export function scoreDistance(
  networks: readonly PlacedNetwork[],
  answered: readonly (readonly string[])[],
  { name, isOwn }: Pick<Version, 'name' | 'isOwn'>,
): Section {
  const operators = [...new Set(networks.map(({ operator }) => operator))].sort()
  const groups = ['IPv6', 'IPv4']
    .flatMap((family) => operators.map((operator) => ({ operator, family })))
    .flatMap(({ operator, family }) => {
      const members = networks.flatMap((network, i) =>
        network.operator === operator && network.family === family ? i : [],
      )
      const scores = Object.values(DEPLOYMENTS).map((set, k) => {
        const extras = members.map((i) => extraKm(networks[i]!, answered[k]![i]!, set))
        return { percent: mean(extras.map((km) => (km > FAR_KM ? 100 : 0))), km: mean(extras) }
      })
      return members.length === 0 ? [] : { operator, family, count: members.length, scores }
    })
  return {
    title: `Extra distance over the nearest site: ${name}`,
    text: `The percentage of networks that are sent more than ${FAR_KM.toLocaleString('en')} km too far, and the mean extra kilometres.`,
    columns: ['operator', 'family', 'networks', ...Object.keys(DEPLOYMENTS)],
    rows: groups.map(({ operator, family, count, scores }) => [
      operator,
      family,
      count.toLocaleString('en'),
      ...scores.map(({ percent, km }) => `${percent.toFixed(1)} / ${km.toFixed(0)}`),
    ]),
    goals: groups
      .filter(({ operator, family }) => isOwn && family === 'IPv6' && WITH_GOAL.includes(operator))
      .map(({ operator, scores }) => ({
        what: `IPv6 networks of ${operator} that are sent too far, with the worst sites`,
        value: Math.max(...scores.map(({ percent }) => percent)),
        max: 1,
        unit: ' %',
      })),
  }
}

function extraKm({ at }: PlacedNetwork, answered: string, set: SiteSet): number {
  const km = (site: string): number => greatCircleKm(at, { latitude: SITES[site]![0], longitude: SITES[site]![1] })
  return km(answered) - Math.min(...set.map(km))
}
