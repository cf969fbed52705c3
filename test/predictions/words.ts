import { addressAt, SITE_NAMES, SITES, ZONE } from './world.ts'

/*
 * The schema says that a value is a text or a number, but not which ones mean something. A key without a row here gets any
 * word that its schema accepts.
 */

const SERVICES = ['web', 'shop', 'lb']
const AREAS = ['country:DE', 'country:DE', 'country:US', 'continent:EU', 'west', '5.1.0.0/17']
const PREFIXES = ['5.1.0.0/17', '8.1.0.0/16', '127.0.0.0/8']
const DURATIONS = ['500ms', '1s', '2s', '5s', '20s', '1m', '10m']
const FILES = ['tsig.key', 'cookie.txt', 'part.yaml', 'names.txt', 'keys']
const OTHERS = ['word', '/path', 'POST', '0d0a', '127.0.0.1', '127.0.0.1:5301', 'http://127.0.0.1:9/', '2040-01-01']

export const ANY_WORD = [...SITE_NAMES, ...SERVICES, ...PREFIXES, ...DURATIONS, ...FILES, ...OTHERS]

const sitesOf = ({ settings, path }) => Object.keys(settings.services[path[1]]?.pools ?? SITES)
const siteOf = ({ path }) => (SITE_NAMES.includes(path[3]) ? path[3] : 'fra')
const services = ({ draw }) => [...SERVICES, `${draw.pick(SERVICES)}/${draw.pick(SITE_NAMES)}`]
const checks = ({ settings }) => Object.keys(settings.checks)
const address = (at) => [addressAt(siteOf(at), at.draw.pick(['ipv4', 'ipv4', 'ipv6']), at.draw.between(100, 199))]

/** The texts and numbers of a key. The first row that matches applies. */
export const VALUES = [
  [/\.(address|check_address)$|\.pools\.\*(\.endpoints)?$/, address],
  [/\.(alias|cname)$/, (at) => [`lb.${ZONE}`, `to-lb.${ZONE}`, `${siteOf(at)}.cloud.test`]],
  [/\.sources\.\*\.file$/, (at) => [`${siteOf(at)}.json`]],
  [/\.sources\.\*\.labels\.\*$/, () => ['web', 'shop', 'typo']],
  [/\.srv$/, (at) => [`_http._tcp.${siteOf(at)}.cloud.test`]],
  [/^services.*\.(sites|tiers|failover|areas\.\*)$/, sitesOf],
  [/\.(sites?|served_by)$/, () => SITE_NAMES],
  [/^(services|guarantees).*\.(service|on_all_down)$|\.(steer|templates)\.\*$/, services],
  [/^services.*\.checks|\.source\.check$/, (at) => [...checks(at), 1]],
  [/^geo\.areas\.\*$/, () => ['country:DE', 'country:FR', 'country:JP']],
  [/\.vantages\.\*\.areas$/, () => ['DE', 'US', 'west']],
  [/\.vantage$/, () => SITE_NAMES],
  [/^guarantees\.clients$/, () => ['all', ...AREAS]],
  [/\.within$/, () => ['1000km', '7000km', '11000km']],
  [/\.nearest\.tolerance$/, () => ['1000km', '7000km', '7000km']],
  [/\.(survives|lost)$/, () => [0, 1, 1, 1, 2]],
  [/\.(load|capacity|capacity\.value)$/, () => [10, 100, 1000]],
  [/\.bias\.\*$/, () => [-90, 50, 99]],
  [/\.at$/, ({ path }) => Object.values(SITES).map((at) => at[path.at(-1)])],
  [/\.country$/, () => ['DE', 'US', 'SG']],
  [/^server\.proxy_protocol\.listen$/, () => ['127.0.0.1:5302']],
  [/^server\.proxy_protocol\.from$/, () => PREFIXES],
  [/\.(prefix|client_subnet|allow|networks|readers|exempt|addresses)$/, () => [...PREFIXES, 'networks.yaml']],
  [/^geo\.databases$/, () => ['clients.mmdb', 'moved.mmdb']],
  [/\.records$/, () => ['records.zone', 'more.zone']],
  [/\.(acme|names)$/, () => ['www', 'shop']],
  [/\.updates\.templates$/, () => ['*.apps']],
  [/\.tsig$/, () => ['tsig.key']],
  [/\.(primaries|notify|resolvers?)$/, () => ['127.0.0.1:5301']],
  [/^health\.stores(\.url)?$/, () => ['rediss://127.0.0.1:6379', 'redis+sentinel://127.0.0.1:26379/main']],
  [/^health\.signing_key$/, () => ['fleet.key']],
  [/^health\.keys$/, () => ['fleet.yaml']],
  [/^control\.tokens$/, () => ['tokens.yaml']],
  [/\.expect\.answers$/, () => ['192.0.2.1']],
  [/\.status$/, () => [200, 204, 429]],
]

/** The names of new entries in a mapping. */
export const NAMES = [
  [/^sites$|\.pools$|\.vantages$/, () => SITE_NAMES],
  [/\.bias$/, sitesOf],
  [/^services$/, () => SERVICES],
  [/^zones$/, () => [ZONE]],
  [/^geo\.areas$/, () => ['west']],
  [/\.geo\.areas$/, () => AREAS],
  [/\.steer$/, () => ['@', 'www', 'api', '*.app']],
  [/\.templates$/, () => ['*.apps']],
  [/\.labels$/, () => ['job']],
  [/./, () => ['one', 'two']],
]

/** What a new mapping begins with, where the schema does not say that it is needed. */
export const BEGINNINGS = [
  [/\.geo\.areas$/, () => ({ default: [] })],
  [/^notify$/, ({ draw }) => draw.pick([{}, { url: 'http://127.0.0.1:9/', format: 'alertmanager' }])],
  [/\.auth$/, ({ draw }) => draw.pick([{}, { user: 'one', password: 'cookie.txt' }])],
]

/** Two or three services with checks, in the long forms, so that one more key leaves all others as they are. */
export function drawSkeleton(draw) {
  let host = 0
  const capacities = draw.pick([
    [{}],
    [{}],
    [{}, { capacity: { value: 100 } }],
    [10, 100, 1000].map((value) => ({ capacity: { value } })),
  ])
  const pool = (site) => {
    const families = draw.pick([['ipv4'], ['ipv4', 'ipv6'], ['ipv4', 'ipv6'], ['ipv4', 'ipv4', 'ipv6']])
    return [site, { endpoints: families.map((family) => ({ address: addressAt(site, family, ++host) })) }]
  }
  const service = (count) => ({
    policy: [draw.pick(['nearest', 'nearest', 'failover', 'weighted'])],
    checks: ['up'],
    pools: Object.fromEntries(draw.some(SITE_NAMES, count).map(pool)),
  })
  return {
    state_dir: 'state',
    geo: { databases: ['clients.mmdb'], areas: { west: ['country:DE', 'country:FR'] } },
    sites: Object.fromEntries(SITE_NAMES.map((site) => [site, { at: SITES[site], ...draw.pick(capacities) }])),
    checks: { up: { type: 'http', interval: '2s', timeout: '500ms' } },
    services: { web: service(draw.between(2, 4)), shop: service(draw.between(1, 3)), lb: service(2) },
    zones: { [ZONE]: { records: 'records.zone', steer: { www: 'web', shop: 'shop', lb: 'lb' } } },
  }
}
