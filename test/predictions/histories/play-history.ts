import { composeMessage, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { formatAddress, readAddress } from '@windrose/ip'
import { RandomStream } from '@windrose/simulator/random-stream'
import { addressOf, neighbourOf } from '../client-answers.ts'
import { withFleet } from '../simulated-fleet.ts'
import { addressAt, CLIENTS, SITE_NAMES, SITES, siteOf, ZONE } from '../world.ts'

/*
 * Seeded histories of outages, drains and bookings. A judge compares what people are told with what the name server answers.
 */

/** Each is steered under its own name. */
export const SERVICES = ['web', 'api', 'shop']

/**
 * Plays the history of a seed. `createJudge(history)` returns an object with any of these hooks, which may be asynchronous:
 *
 *   before(event)   the fleet is at rest, and the event comes next
 *   after(event)    the fleet is at rest again
 *   second()        a simulated second has passed
 *   end()           all sites have been back, and all overrides gone, for longer than any TTL
 *
 * The events are those of `drawEvent`, and `endMs` pass after the last one. If a hook throws, the error gets the seed, the settings and the steps.
 */
export function playHistory(configurations, seed, createJudge, { events = 8, kinds = KINDS, endMs = 0 } = {}) {
  return withHistory(configurations, seed, async (history, chance) => {
    history.judge = createJudge(history)
    for (let left = events; left > 0; left--) await history.play(history.drawEvent(chance, kinds))
    await history.wait(endMs)
    await history.finish()
  })
}

/** Starts the fleet of a seed, and leaves the events to `play(history, draw)`. */
export async function withHistory(configurations, seed, play) {
  const draw = new RandomStream(`history ${seed}`)
  const trial = { configurations, draw, steps: [], settings: drawSettings(draw.fork('settings')) }
  try {
    await withFleet(trial, (fleet) => play(new History(fleet), draw.fork('events')))
  } catch (error) {
    const lines = [`seed ${seed}: ${error.message}`, JSON.stringify(trial.settings.services), ...trial.steps].join('\n')
    throw Object.assign(error, { message: lines, stack: `${lines}\n${error.stack.match(/^ +at .*/gm)?.join('\n')}` })
  }
}

const KINDS = ['outage', 'outage', 'blip', 'repair', 'drain', 'drain', 'partial', 'booking', 'undrain']
/** The checks have their defaults, so a verdict follows within this time. */
const REST_MS = 20_000

/** Only some sites have IPv6. The services have different TTLs, one of them the default. The order of the pools means nothing. */
function drawSettings(draw) {
  let host = 0
  const order = draw.fork('order of pools')
  const service = (policy, count, more) => {
    const ipv6Chance = draw.pick([0, 0.6, 0.6, 1])
    const pool = (site) =>
      ['ipv4', ...(draw.chance(ipv6Chance) ? ['ipv6'] : [])].map((family) => addressAt(site, family, ++host))
    const sites = draw.some(SITE_NAMES, count)
    const listed = sites.map((site) => [site, pool(site)])
    const pools = Object.fromEntries(order.some(listed, count))
    return { policy: policy === 'failover' ? { failover: sites } : policy, checks: ['up'], pools, ...more }
  }
  return {
    geo: { databases: ['clients.mmdb'] },
    sites: Object.fromEntries(SITE_NAMES.map((site) => [site, { at: SITES[site] }])),
    checks: { up: { type: 'http', host: ZONE } },
    services: {
      web: service('nearest', 4),
      api: service('failover', 2, { ttl: '60s' }),
      shop: service(draw.pick(['nearest', 'weighted', 'failover']), draw.between(1, 3), { ttl: '30s' }),
    },
    zones: { [ZONE]: { records: 'records.zone', steer: Object.fromEntries(SERVICES.map((name) => [name, name])) } },
  }
}

class History {
  /** What has really happened: each has a `site`, and `fromMs` and `toMs` in epoch milliseconds. `toMs` is undefined while it lasts. */
  outages = []
  judge = {}

  constructor(fleet) {
    this.fleet = fleet
  }

  /** The wall clock of the server that is asked, in epoch milliseconds. */
  get nowMs() {
    return this.fleet.server.process.clock.wallMs()
  }

  /**
   * | kind     | has      | is |
   * | outage   | site     | the site dies, and stays dead |
   * | blip     | site, ms | it returns after less than a TTL |
   * | repair   | site     | a dead site returns |
   * | blackout | sites    | all sites that live die together, and stay dead |
   * | recovery | sites    | all dead sites return together |
   * | drain    | request  | of a site or a pool, as the body of a POST to `overrides` |
   * | partial  | request  | the same with a `share` |
   * | booking  | request  | the same with `from` and `for`; it begins and ends within later events |
   * | undrain  | target   | the drains of a target that was drained are ended |
   */
  drawEvent(draw, kinds) {
    const kind = draw.pick(kinds)
    const dead = [...this.fleet.dead.keys()]
    const site = draw.pick(SITE_NAMES)
    const pools = SERVICES.filter((name) => site in this.fleet.settings.services[name].pools)
    const target = draw.chance(0.6) ? `site:${site}` : `${draw.pick(pools)}/${site}`
    const request = { target, action: 'drain', reason: kind }
    if (kind === 'repair' && dead.length > 0) return { kind, site: draw.pick(dead) }
    if (kind === 'undrain' && this.drained.size > 0) return { kind, target: draw.pick([...this.drained]) }
    if (kind === 'outage' && !dead.includes(site)) return { kind, site }
    if (kind === 'blip' && !dead.includes(site)) return { kind, site, ms: draw.between(6, 14) * 1000 }
    const living = SITE_NAMES.filter((name) => !dead.includes(name))
    if (kind === 'blackout' && living.length > 0) return { kind, sites: living }
    if (kind === 'recovery' && dead.length > 0) return { kind, sites: dead }
    if (kind === 'drain') return { kind, request }
    if (kind === 'partial') return { kind, request: { ...request, share: draw.pick([0.1, 0.25, 0.5, 0.9]) } }
    if (kind !== 'booking') return this.drawEvent(draw, kinds)
    const from = new Date(this.nowMs + draw.between(30, 90) * 1000).toISOString()
    return { kind, request: { ...request, from, for: `${draw.between(40, 120)}s` } }
  }

  /** The targets of drains that have no end. */
  drained = new Set()

  async play(event) {
    const { kind, site, sites, request, target } = event
    await this.judge.before?.(event)
    if (kind === 'outage' || kind === 'blip') this.kill(site)
    if (kind === 'blip') await this.wait(event.ms)
    if (kind === 'repair' || kind === 'blip') this.repair(site)
    if (kind === 'blackout') for (const name of sites) this.kill(name)
    if (kind === 'recovery') for (const name of sites) this.repair(name)
    if (kind === 'undrain') await this.undrain(target)
    if (request !== undefined) {
      this.fleet.note(JSON.stringify(request))
      await this.fleet.request('POST', 'overrides', request)
      if (kind !== 'booking') this.drained.add(request.target)
    }
    await this.wait((site ?? sites) === undefined ? 2000 : REST_MS)
    await this.judge.after?.(event)
  }

  async finish() {
    for (const site of [...this.fleet.dead.keys()]) this.repair(site)
    const { overrides, planned } = await this.get('overrides')
    for (const { id } of [...overrides, ...planned]) await this.fleet.clear(id)
    await this.wait(90_000)
    await this.judge.end?.()
  }

  kill(site) {
    this.fleet.kill(site)
    this.outages.push({ site, fromMs: this.nowMs })
  }

  repair(site) {
    this.fleet.repair(site)
    this.outages.findLast((outage) => outage.site === site).toMs = this.nowMs
  }

  async undrain(target) {
    this.drained.delete(target)
    const { overrides } = await this.get('overrides')
    for (const { id } of overrides.filter((override) => override.target === target)) await this.fleet.clear(id)
  }

  async wait(ms) {
    for (let left = ms; left > 0; left -= 1000) {
      await this.fleet.wait(1000)
      await this.judge.second?.()
    }
  }

  /** The body of a route below /api/v1. Simulated time passes meanwhile, without the hook `second`. */
  get(path) {
    return this.fleet.request('GET', path)
  }

  /**
   * Asks the server for a service from `count` networks of each prefix of the database. Each answer has the `country` and the `network`
   * of its client, its `sites` (none if it has no address), and its `ttl` in seconds. The queries count as no traffic.
   */
  ask(service, family = 'ipv4', count = 1, clients = CLIENTS) {
    const { dns } = this.fleet.server
    const qtype = family === 'ipv4' ? Rtype.A : Rtype.AAAA
    const query = composeMessage(queryMessage({ qname: readName(`${service}.${ZONE}.`), qtype }))
    return clients.flatMap(({ prefix, country }) =>
      Array.from({ length: count }, (_, i) => {
        const network = prefix.includes(':')
          ? neighbourOf(`${addressOf(prefix)}/56`, i)
          : prefix.replace('0.0/16', `${i}.0/24`)
        const { answers } = parseMessage(dns.weigh(0, () => dns.respond(query, readAddress(addressOf(network)))))
        const sites = [...new Set(answers.map(({ rdata }) => siteOf(formatAddress(rdata))))]
        return { country, network, sites, ttl: answers[0]?.ttl }
      }),
    )
  }
}
