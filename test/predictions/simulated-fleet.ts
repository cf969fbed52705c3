import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sendZone, sign } from '@windrose/answering'
import { composeMessage, formatName, parseMessage, queryMessage, Rclass, Rtype, readName } from '@windrose/dns'
import { formatAddress, readAddress, readPrefix } from '@windrose/ip'
import { simulatedStoreUrl } from '@windrose/simulator/host/store'
import { CONTROL_SERVER, layoutOf } from '@windrose/simulator/layout'
import { baseSettings } from '@windrose/simulator/world/configuration'
import { call, read } from '@windrose/simulator/world/user'
import { World } from '@windrose/simulator/world/world'
import { SETTLE_MS } from './loss-settings.ts'
import { addressAt, SITE_NAMES, siteOf, ZONE } from './world.ts'

/** Plays `work` with real servers on simulated machines. `steps` gets what happens, for the report of a failure. */
export async function withFleet({ configurations, settings, draw, steps }, work) {
  const fleet = new SimulatedFleet(configurations.folder, settings, draw, steps)
  try {
    await fleet.start()
    return await work(fleet)
  } finally {
    fleet.world.close()
    await fleet.world.timeline.settle()
  }
}

/** A fleet as its users see it, by DNS and by the API, and the truth about its endpoints. */
class SimulatedFleet {
  /** The sites and addresses that are dead, each with the function that repairs it. */
  dead = new Map()
  /** Runs once a second. */
  traffic = undefined
  /** Whether a resolver has given up on a chain of CNAME records. */
  hasCnameLoop = false

  constructor(folder, settings, draw, steps) {
    const places = draw.some(SITE_NAMES, draw.pick([1, 1, 1, 1, 2]))
    const layout = { ...layoutOf(places, { stores: places.slice(1), isSigned: false }), sites: SITE_NAMES }
    Object.assign(this, { settings, draw, steps, world: new World(layout, draw.fork('world')) })
    this.server = this.world.servers[0]
    this.note(`servers start at ${places.join(' and ')}`)
    this.world.configure(baseSettings(layout))
    for (const server of this.world.servers) this.#install(server, folder)
    this.#fillCloud()
    this.world.network.findHost = (name, from) => {
      const asked = { name: name.replace(/\.?$/, '.'), resolver: addressAt(from.site, 'ipv4', 53) }
      const find = (family) => this.resolve({ ...asked, family }, this.world.server(from.name))[0]
      return find('ipv4') ?? find('ipv6')
    }
  }

  #install({ member, files }, folder) {
    const own = this.world.folderOf(member)
    cpSync(folder, own, { recursive: true, filter: (path) => !path.endsWith('tokens.yaml') })
    const stores = this.world.layout.stores.map(simulatedStoreUrl)
    const health = {
      ...this.settings.health,
      name: member.name,
      vantage: member.site,
      stores,
      control: [CONTROL_SERVER],
    }
    // The simulated world has no parent zone, and nothing at the addresses of the NS records.
    const server = { ...this.settings.server, check_delegation: 'off', check_name_servers: 'off' }
    const machine = { listen: ['192.0.2.53:53'], state_dir: '/state', control: { tokens: 'tokens.yaml' }, health }
    writeFileSync(join(own, 'windrose.yaml'), JSON.stringify({ ...this.settings, ...machine, server }))
    for (const file of readdirSync(own, { recursive: true }).filter((name) => name.includes('.'))) {
      files.write(join(own, file), readFileSync(join(own, file)))
    }
  }

  /** Each site has a host name and an SRV name outside the zone. */
  #fillCloud() {
    const { names } = this.world.outside
    for (const site of SITE_NAMES) {
      const host = `${site}.cloud.test.`
      const serve = (name, rdataOf) =>
        names.set(name, ({ qtype }) =>
          rdataOf[qtype]
            ? [{ owner: readName(name), rtype: qtype, rclass: Rclass.IN, ttl: 60, rdata: rdataOf[qtype] }]
            : [],
        )
      const [v4, v6] = FAMILIES.map((family) => readAddress(addressAt(site, family, CLOUD_HOST)))
      serve(host, { [Rtype.A]: v4, [Rtype.AAAA]: v6 })
      serve(`_http._tcp.${host}`, { [Rtype.SRV]: Uint8Array.of(0, 1, 0, 1, 0, 80, ...readName(host)) })
    }
  }

  async start() {
    for (const machine of this.world.machines) machine.start()
    await this.wait(START_MS)
    const { ready, waitingFor } = await this.status()
    if (!ready) throw new Error(`the server still waits for ${waitingFor}`)
  }

  note(step) {
    this.steps.push(`${this.world.timeline.now / 1000}s ${step}`)
  }

  async wait(ms = SETTLE_MS + (JSON.stringify(this.settings).includes('"failback":"manual"') ? PENDING_MS : 0)) {
    const { timeline, breaches } = this.world
    for (let left = ms; left > 0; left -= 1000) {
      await timeline.runUntil(timeline.now + Math.min(left, 1000))
      this.traffic?.()
      if (timeline.now % 2000 < 1000) await this.#push()
    }
    if (breaches.length > 0) throw new Error(breaches[0].text)
  }

  /** Endpoints that live report to their push checks. */
  async #push() {
    const checks = Object.keys(this.settings.checks).filter((name) => this.settings.checks[name].type === 'push')
    if (checks.length === 0 || this.server.http === undefined) return
    this.targets ??= new Set((await this.status()).endpoints.map(({ target }) => target))
    for (const target of this.targets) {
      const address = readAddress(target) ? target : this.world.network.findHost(target, this.server.member)
      for (const check of address && this.lives(address) ? checks : []) {
        void call(this.world, this.server, { method: 'PUT', path: `push/${check}/${target}`, body: { status: 'ok' } })
      }
    }
  }

  /** `what` is a site or an address. */
  kill(what) {
    this.note(`${what} dies`)
    this.dead.set(what, this.world.begin({ kind: SITE_NAMES.includes(what) ? 'dead' : 'sick', at: what }))
  }

  repair(what) {
    this.note(`${what} returns`)
    this.dead.get(what)()
    this.dead.delete(what)
  }

  /** Calls `look` while a site is dead. With `failback: manual`, the operator then ends the drains that the loss has caused. */
  async lose(site, look) {
    const before = (await this.status()).overrides.map(({ id }) => id)
    this.kill(site)
    await this.wait()
    look()
    this.repair(site)
    await this.wait()
    const held = (await this.status()).overrides.filter(({ id }) => !before.includes(id))
    for (const { id } of held) await this.clear(id)
    if (held.length > 0) await this.wait(2000)
  }

  lives(address) {
    return !this.dead.has(address) && !this.dead.has(siteOf(address))
  }

  async status() {
    return (await this.world.timeline.hold(read(this.world, this.server, 'GET /api/v1/status'))).body
  }

  /** Returns the body of the response. A site without endpoints may be refused as a target: then it is undefined. */
  async request(method, path, body) {
    let response = null
    void call(this.world, this.server, { method, path, body }).then((got) => {
      response = got ?? { status: 'nothing' }
    })
    while (response === null) await this.world.timeline.runUntil(this.world.timeline.now + 250)
    if (response.status < 300 || response.status === 404) return response.status === 404 ? undefined : response.body
    throw new Error(`${method} ${path} gets ${JSON.stringify(response)} ${this.world.breaches[0]?.text ?? ''}`)
  }

  async override(site, action) {
    this.note(`override: ${action} ${site}`)
    await this.request('POST', 'overrides', { target: `site:${site}`, action, reason: 'test' })
  }

  async clear(target) {
    this.note(`the overrides of ${target} are cleared`)
    await this.request('DELETE', `overrides/${encodeURIComponent(target)}`)
  }

  /** The addresses that a resolver ends with, after all CNAME records. Its queries count as `weight` queries each. */
  resolve({ name, family, resolver, subnet, weight = 0 }, { dns } = this.server) {
    const qtype = family === 'ipv4' ? Rtype.A : Rtype.AAAA
    const client = subnet && readPrefix(subnet).prefix
    for (let [next, left] = [name, CNAMES_MAX]; left > 0; left--) {
      if (!next.endsWith(`${ZONE}.`)) return [addressAt(next.split('.')[0], family, CLOUD_HOST)]
      const query = composeMessage(queryMessage({ qname: readName(next), qtype, client }))
      const response = dns?.weigh(weight, () => dns.respond(query, readAddress(resolver)))
      const answers = response ? parseMessage(response).answers : []
      const addresses = answers.flatMap(({ rtype, rdata }) => (rtype === qtype ? formatAddress(rdata) : []))
      const cname = answers.findLast(({ rtype }) => rtype === Rtype.CNAME)
      if (addresses.length > 0 || cname === undefined) return addresses
      next = formatName(cname.rdata)
    }
    this.hasCnameLoop = true
    return []
  }

  /** The addresses that a secondary has for a name. Undefined if the zone has no secondaries. */
  copyOf(name) {
    const { secondaries } = this.settings.zones[ZONE]
    const { copies } = this.server.dns.runtime.snapshot
    if (secondaries === undefined) return undefined
    // The copy is the same for every secondary, so this one needs no key.
    const open = copies.map((copy) => ({ ...copy, allow: undefined, key: undefined }))
    const query = composeMessage(queryMessage({ qname: readName(`${ZONE}.`), qtype: Rtype.AXFR }))
    const options = { copies: open, keys: [], sign, now: this.server.process.clock.wallMs, onTransfer: () => undefined }
    const messages = sendZone(query, { source: readAddress('198.51.100.53'), family: 4 }, options)
    return [...{ [Symbol.iterator]: () => messages }]
      .flatMap((message) => parseMessage(message).answers)
      .filter(
        ({ owner, rtype }) => formatName(owner).replace('*', 'any') === name && [Rtype.A, Rtype.AAAA].includes(rtype),
      )
      .map(({ rdata }) => formatAddress(rdata))
  }
}

export const FAMILIES = ['ipv4', 'ipv6']
const CLOUD_HOST = 240
const CNAMES_MAX = 4
/** A manual failover waits for another round of probes, and for a beat (EC14). */
const PENDING_MS = 5000
const START_MS = 12_000
