import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { SeededRandom } from '../load/seeded-random.ts'
import { REGIONS } from '../nearest/company.ts'
import { ZONE } from '../world/world.ts'
import type { Shape } from './shapes.ts'

/** The service `web` fails over from the first site to the second. */
export const WATCHED: string = `www.${ZONE}`

/** What differs between the versions of a run. */
export interface Dialect {
  /** The block `check_defaults` that the version's `init` writes, if any. */
  readonly checkDefaults: string
  /** Of the origins: HTTP on port 80 plus this, and HTTPS on 443 plus this. */
  readonly portOffset: number
}

/** Writes a file, and the folders that lead to it. */
export function writeFile(folder: string, name: string, text: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
}

/** Writes `gslb/gslb.yaml` with its zones, a team's file, the same zones for gdnsd, and logs. They are the same in each run. */
export function writeFiles(folder: string, shape: Shape, dialect: Dialect): void {
  const services = new Services(shape, dialect)
  const { pick, sites } = services
  const { zoneFiles = shape.zones } = shape
  const zones = Array.from({ length: shape.zones }, (_, i) => ({
    name: i === 0 ? ZONE : `${pick(WORDS)}-${pick(WORDS)}${i}.example`,
    file: `zones/${i < zoneFiles ? i : 1 + (i % 20)}.zone`,
    records: recordsOf(i, pick(shape.records), pick),
    steer: i === 0 ? ['www: web', 'db: db'] : [],
  }))
  const names = Array.from({ length: shape.services - 2 }, (_, i) => `${pick(WORDS)}-${i}`)
  const own = [services.failover('web', 'auto'), services.failover('db', 'manual'), ...names.map(services.any)]
  if (shape.zones > 10 * shape.services)
    for (const { steer } of zones.slice(1)) steer.push(...['"@"', 'www'].map((owner) => `${owner}: ${pick(names)}`))
  for (const [i, name] of names.entries())
    zones[i % zones.length]!.steer.push(`${name}: ${name}`, ...(i % 5 === 0 ? [`"*.${name}": ${name}`] : []))
  const grant = (i: number): string => `t${i}: { names: ["*.t${i}.${ZONE}"], networks: [127.0.0.0/8, "2001:db8::/32"] }`
  const zoneLines = zones.map(({ name, file, steer }, i) => {
    return `${name}:\n    records: ${file}\n    steer: { ${steer.join(', ')} }${i === 0 ? '\n    acme: [www]' : ''}`
  })
  const blocks = {
    health: ['vantages: { fra: {}, iad: {} }'],
    sites: sites.map((site) => `${site}: { at: [${REGIONS[site]!.join(', ')}] }`),
    checks: services.checks,
    services: own,
    teams: Array.from({ length: shape.teams }, (_, i) => grant(i)),
    zones: zoneLines,
  }
  writeFile(folder, 'gslb/gslb.yaml', dialect.checkDefaults + formatBlocks(blocks))
  for (const { file, records } of zones.slice(0, zoneFiles)) writeFile(folder, `gslb/${file}`, records)

  const team = WORDS.slice(0, 5).map((word) => `t0-${word}`)
  const steered = `${ZONE}: { steer: { ${team.map((name) => `${name}.t0: ${name}`).join(', ')} } }`
  writeFile(folder, 'team/team.yaml', formatBlocks({ services: team.map(services.withSharedCheck), zones: [steered] }))

  const pairs = ['web', 'db', ...names].map(
    (name, i) => `${name} => { primary => ${addressOf(0, i)}, secondary => ${addressOf(1, i)} }`,
  )
  const types = 'service_types => { web => { plugin => http_status } }'
  writeFile(
    folder,
    'gdnsd/config',
    `${types}\nplugins => { simplefo => {\nservice_types => web\n${pairs.join('\n')}\n} }\n`,
  )
  for (const { name, records, steer } of zones) {
    const dynamic = steer.map((line) => `${line.replaceAll('"', '').replace(': ', ' 30 DYNA simplefo!')}\n`)
    writeFile(folder, `gdnsd/zones/${name}`, records + dynamic.join(''))
  }

  const clients = Array.from({ length: 10_000 }, (_, i) => `${2 + (i % 90)}.${(i * 7) % 256}.${i % 251}.0`)
  const today = new Date().toISOString()
  const samples = clients.map((client, i) => `${today},${client},${sites[i % sites.length]},${20 + (i % 200)}`)
  writeFile(folder, 'queries.log', clients.map((client) => `${WATCHED} A ${client}/24\n`).join(''))
  writeFile(folder, 'samples.csv', `time,client,site,ms\n${samples.join('\n')}\n`)
}

/** The sites are numbered from 0, so `Estate` can let the first one fail. */
export function addressOf(site: number, machine: number): string {
  return `127.${site + 1}.${machine >> 7}.${(machine & 127) + 1}`
}

const WORDS = 'shop api auth cdn mail search billing media chat docs maps video pay feed admin push'.split(' ')

type Pick = <T>(list: readonly T[]) => T

/** Draws services. Each chooses its sites, its policy and its check freely. */
class Services {
  readonly sites: readonly string[]
  readonly checks: string[]
  readonly #random = new SeededRandom(7)
  readonly #shape: Shape
  readonly #machines: number[]
  /** The keys that all HTTP checks but that of the watched service have. */
  readonly #http: string

  constructor(shape: Shape, { portOffset }: Dialect) {
    this.#shape = shape
    this.sites = Object.keys(REGIONS).slice(0, shape.sites)
    this.#machines = this.sites.map(() => 0)
    const port = `port: ${80 + portOffset}`
    const interval = shape.interval === undefined ? '' : `, interval: ${shape.interval}`
    this.#http = `type: http, ${port}${interval}`
    this.checks = [
      `watched: { type: http, ${port}, host: ${WATCHED} }`,
      `web: { ${this.#http}, host: www.example.com, path: /healthz }`,
      `port: { type: tcp, ${port}${interval} }`,
      `secure: { type: https, port: ${443 + portOffset}, host: www.example.com, tls: { verify: off }${interval} }`,
    ]
  }

  readonly pick: Pick = (list) => list[this.#random.below(list.length)]!

  failover(name: string, failback: 'auto' | 'manual'): string {
    const policy = failback === 'auto' ? 'failover' : '[{ failover: { tiers: [fra, iad], failback: manual } }]'
    const pools = `{ fra: [${this.#address(0)}], iad: [${this.#address(1)}] }`
    return `${name}: { policy: ${policy}, checks: [watched], ttl: 2s, pools: ${pools} }`
  }

  /** Three of ten services have a check of their own. */
  readonly any = (name: string): string => {
    if (this.#random.below(10) >= 3) return this.withSharedCheck(name)
    this.checks.push(`${name}-ok: { ${this.#http}, host: ${name}.example.com, path: /health/${name} }`)
    return this.#draw(name, `${name}-ok`)
  }

  readonly withSharedCheck = (name: string): string =>
    this.#draw(name, this.pick(['web', 'web', 'web', 'port', 'port', 'secure']))

  #draw(name: string, check: string): string {
    const free = [...this.sites.keys()]
    const count = this.#random.below(25) === 0 ? free.length : Math.min(free.length, this.pick([2, 2, 2, 3, 3, 4]))
    const chosen = Array.from({ length: count }, () => free.splice(this.#random.below(free.length), 1)[0]!)
    const policy = this.#policy(chosen.map((site) => this.sites[site]!))
    const hasIpv6 = this.#random.below(5) === 0
    const pools = chosen.map((site) => {
      const endpoints = Array.from({ length: this.pick(this.#shape.machines) }, () => this.#address(site)).map(
        (address) =>
          policy.includes('weighted') ? `{ address: ${address}, weight: ${this.pick([1, 2, 5])} }` : address,
      )
      if (hasIpv6) endpoints.push(`"2001:db8:${site + 1}::${this.#machines[site]}"`)
      return `      ${this.sites[site]}: [${endpoints.join(', ')}]`
    })
    return `${name}:\n    policy: ${policy}\n    checks: [${check}]\n    pools:\n${pools.join('\n')}`
  }

  #policy(sites: readonly string[]): string {
    const [first, second] = sites
    const continent = this.pick(['EU', 'NA', 'AS'])
    const country = this.pick(['US', 'DE', 'JP', 'BR', 'FR', 'IN'])
    const areas = `{ "continent:${continent}": [${first}], "country:${country}": [${second}, ${first}], default: [] }`
    return this.pick([
      ...['nearest', 'nearest', 'nearest', '[nearest, weighted]', '[nearest, consistent]'],
      ...['failover', 'failover', 'weighted', 'all'],
      `[{ failover: { tiers: [${sites.join(', ')}], failback: manual } }]`,
      `[{ nearest: { bias: { ${first}: ${this.pick([10, 25, 50])} } } }]`,
      `[{ geo: { areas: ${areas} } }, nearest]`,
    ])
  }

  #address(site: number): string {
    return addressOf(site, this.#machines[site]!++)
  }
}

function recordsOf(zone: number, hosts: number, pick: Pick): string {
  const host = (i: number): string =>
    pick([
      `A 203.0.113.${1 + (i % 250)}`,
      `AAAA 2001:db8:ff::${i % 9999}`,
      `CNAME h${i}.example.net.`,
      `TXT "v=${zone}.${i}"`,
    ])
  return [
    '$TTL 3600',
    `@ SOA ns1.${ZONE}. hostmaster.${ZONE}. 1 3600 900 604800 30`,
    ...[1, 2].flatMap((n) => [`@ NS ns${n}.${ZONE}.`, ...(zone === 0 ? [`ns${n} A 192.0.2.5${n}`] : [])]),
    `@ MX 10 mx${zone % 7}.example.net.`,
    `@ TXT "v=spf1 include:_spf${zone}.example.net -all"`,
    '_dmarc TXT "v=DMARC1; p=none"',
    ...Array.from({ length: hosts }, (_, i) => `host${i} ${host(i)}`),
    '',
  ].join('\n')
}

function formatBlocks(blocks: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(blocks)
    .filter(([, lines]) => lines.length > 0)
    .map(([key, lines]) => `${key}:\n${lines.map((line) => `  ${line}\n`).join('')}`)
    .join('')
}
