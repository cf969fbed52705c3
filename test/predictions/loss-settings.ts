import { KEYS } from './random-configurations.ts'
import { drawSkeleton } from './words.ts'
import { SITE_NAMES, ZONE } from './world.ts'

/*
 * Random configurations that a simulated server can run, and what a reader of such a file knows without any prediction.
 */

/** What the simulated machine owns. Its endpoints report no load, and it has no primaries. The judges write the guarantees. */
const OWNED = [
  /^(listen|control|notify|state_dir|log|revisions|guarantees)\b/,
  /^health\.(stores|namespace|name|vantage|control|keys|signing_key|local_dir)\b/,
  /\.capacity\.(source|unit)\b|\.records\./,
]
const DRAWN_KEYS = KEYS.filter((key) => !OWNED.some((owned) => owned.test(key)))

/** With this pace a verdict follows within `SETTLE_MS`. Slower checks would only make a judge wait. */
const PACE = { interval: '2s', timeout: '500ms', fall: 2, rise: 2 }
const OTHER_PACE = ['jitter', 'tolerant', 'initial_delay', 'fast_interval', 'down_after', 'max_concurrent', 'max_rate']
export const SETTLE_MS = 9000

/** Sets a few keys, most of them several times: a fault often needs one feature in all pools, or two features in one service. */
export async function drawSettings(configurations, draw) {
  let settings = drawSkeleton(draw)
  for (let keys = draw.between(2, 8); keys > 0; keys--) {
    const key = drawKeyBelow(draw, draw.pick(FOCUS))
    for (let times = draw.pick([1, 2, 4]); times > 0; times--) {
      const changed = (await configurations.change(draw, settings, key, 6))?.settings
      if (changed !== undefined && namesOf(changed).length > 0 && changed.checks?.up) settings = changed
    }
  }
  return fitToMachine(settings)
}

/** Where the walk to a key begins. The first one reaches every key. */
const FOCUS = [
  '',
  '',
  'health',
  'health.ramp',
  'sites.*',
  'zones.*',
  'services.*',
  'services.*',
  'services.*',
  'services.*.on_all_down',
  'services.*.policy',
  'services.*.policy.geo.areas.*',
  'services.*.pools.*',
  'services.*.pools.*.service',
  'services.*.pools.*.endpoints',
  'services.*.pools.*.standby',
  'services.*.pools.*.endpoints',
]

/** Walks down the tree of keys, so that a key with few siblings is as likely as a section with fifty keys. */
function drawKeyBelow(draw, outer) {
  const inner = DRAWN_KEYS.filter((key) => key.split('.').slice(0, -1).join('.') === outer)
  const isEnd = inner.length === 0 || (!FOCUS.includes(outer) && outer.includes('.') && draw.chance(0.2))
  return isEnd ? outer : drawKeyBelow(draw, draw.pick(inner))
}

/** A change of a section may have set keys inside it that the machine owns. */
function fitToMachine(drawn) {
  const prune = (value, path) => {
    if (typeof value !== 'object' || Array.isArray(value)) return value
    const kept = Object.entries(value).filter(([name]) => !OWNED.some((owned) => owned.test(path + name)))
    return Object.fromEntries(kept.map(([name, inner]) => [name, prune(inner, `${path}${name}.`)]))
  }
  // A judge would need a million queries to see an endpoint beside one with the greatest weight.
  const limitWeight = (key, value) => (key === 'weight' ? Math.min(value, 100) : value)
  const settings = JSON.parse(JSON.stringify(prune(drawn, '')), limitWeight)
  for (const check of Object.values(settings.checks)) {
    for (const key of OTHER_PACE) delete check[key]
    Object.assign(check, check.type === 'push' ? { ttl: '4s' } : PACE, 'port' in check && { port: 80 })
  }
  // A shorter ramp would be over before a judge looks.
  if (settings.health?.ramp !== undefined) settings.health.ramp = '1m'
  if (typeof settings.zones[ZONE].records !== 'string') settings.zones[ZONE].records = 'records.zone'
  // The judges know only the clients of their own databases.
  if (!settings.geo?.databases?.length) settings.geo = { ...settings.geo, databases: ['clients.mmdb'] }
  return settings
}

/** The steered names, each with its service. */
export function namesOf({ zones }) {
  const { steer = {}, steer_file: file } = zones?.[ZONE] ?? {}
  return Object.entries({ ...steer, ...(file === 'names.txt' && { listed: 'shop' }) })
    .filter(([, service]) => service !== 'whoami')
    .map(([label, service]) => ({
      name: label === '@' ? `${ZONE}.` : `${label.replace('*', 'any')}.${ZONE}.`,
      service,
    }))
}

/** Whether the address is in a pool without any check. */
export function isUnchecked({ services }, address) {
  return Object.values(services)
    .flatMap(({ checks, pools = {} }) => (checks === undefined ? Object.values(pools) : []))
    .some((pool) => JSON.stringify(pool).includes(`"${address}"`) && !hasKey(pool, 'checks'))
}

/** The load that a site holds. */
export function limitOf({ sites }, site) {
  const { capacity = Number.POSITIVE_INFINITY } = sites[site] ?? {}
  return (capacity.value ?? capacity) * (capacity.max_utilization ?? 0.8)
}

export function limitedSites(settings) {
  return SITE_NAMES.filter((site) => Number.isFinite(limitOf(settings, site)))
}

export function isOff(value) {
  return value === false || value === 'off'
}

/** Whether a key has this value anywhere in the settings, or any value. */
export function hasKey(settings, key, value) {
  return JSON.stringify(settings).includes(`"${key}":${value === undefined ? '' : JSON.stringify(value)}`)
}
