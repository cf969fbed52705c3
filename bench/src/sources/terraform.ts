import { execFile, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { Resolver } from 'node:dns/promises'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import { type Peer, startPeer } from '../peers/peer.ts'
import { serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Suite, takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { startTimingProxy, type TimedMessage } from './timing-proxy.ts'

const SERVICES = 1000
const HOSTS = 20
const SITES = { fra: 'DE', iad: 'US', sin: 'SG', gru: 'BR', syd: 'AU', jnb: 'ZA' }
/** After this time the provider sends its message again, without the key. */
const TIMEOUT_MS = 2000
const ASK_MS = 20
const ANSWERED_MAX_MS = 120_000
/** A host that a deletion has removed would be missing only after a compilation. */
const WATCH_MS = 12_000

type Tofu = (...args: string[]) => Promise<string>

/** OpenTofu creates hosts of a template among many services, and then changes their TTL. */
export const terraform: Suite = async (bench) => {
  const program = spawnSync('sh', ['-c', 'command -v tofu'], { encoding: 'utf8' }).stdout.trim()
  if (program === '') throw new Error('tofu is not on the PATH: bench/README.md shows how to install it')
  const secret = randomBytes(32).toString('base64')
  const origin = createServer((socket) => socket.on('error', () => undefined).end())
  await once(origin.listen(0, '0.0.0.0'), 'listening')
  const peer: Peer = {
    ...windrose,
    isRight: () => true,
    prepare: (world, place) => {
      const zone = '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 192.0.2.53\n'
      writeConfiguration(configuration((origin.address() as AddressInfo).port), zone, { world, place })
      const key = `key "tofu" { algorithm hmac-sha256; secret "${secret}"; };`
      writeFileSync(join(place.folder, 'tofu.key'), key, { mode: 0o600 })
      return serveCommand(place)
    },
  }
  const place = { folder: join(bench.folder, 'terraform'), port: takePort(), database: '' }
  const server = await startPeer(peer, WORLD, place, '0,1')
  const timed: TimedMessage[] = []
  const proxyPort: number = takePort()
  const proxy = await startTimingProxy(proxyPort, place.port, timed)
  try {
    writeFileSync(join(place.folder, 'main.tf'), mainTf(proxyPort, secret))
    const options = { cwd: place.folder, env: { ...process.env, CHECKPOINT_DISABLE: '1' } }
    const tofu: Tofu = async (...args) => (await promisify(execFile)(program, [...args, '-no-color'], options)).stdout
    await tofu('init', `-plugin-dir=${process.env['TOFU_PLUGINS'] ?? join(program, '../../plugins')}`)
    const runs: Run[] = []
    for (const ttl of [60, 120]) {
      bench.say(`${HOSTS} hosts with a TTL of ${ttl}`)
      runs.push(await apply(tofu, ttl, place.port, timed))
    }
    return describe(runs as [Run, Run], await tofu('version'))
  } finally {
    await server.stop()
    proxy.close()
    origin.close()
  }
}

interface Run {
  readonly messages: readonly TimedMessage[]
  /** From the start of `apply`. */
  readonly appliedMs: number
  readonly answeredMs: number
  /** Answers without an address, for hosts that had one before. */
  readonly denials: number
  readonly isPlanEmpty: boolean
}

async function apply(tofu: Tofu, ttl: number, port: number, timed: TimedMessage[]): Promise<Run> {
  const resolver = new Resolver({ timeout: 5000, tries: 1 })
  resolver.setServers([`127.0.0.1:${port}`])
  const answered = new Set<number>()
  const start = performance.now()
  let answeredMs = Number.POSITIVE_INFINITY
  let denials = 0
  let end = Number.POSITIVE_INFINITY
  const ask = async (host: number): Promise<void> => {
    try {
      await resolver.resolve4(`h${host}.apps.${ZONE}`)
      answered.add(host)
    } catch (error) {
      if (answered.has(host) && (error as NodeJS.ErrnoException).code !== 'ETIMEOUT') denials++
    }
    if (answered.size === HOSTS) answeredMs = Math.min(answeredMs, performance.now() - start)
  }
  const watch = async (): Promise<void> => {
    for (; performance.now() < end; await pause(ASK_MS)) await Promise.all(numbers(HOSTS).map(ask))
  }
  const watching = watch()
  try {
    await tofu('apply', '-auto-approve', `-var=ttl=${ttl}`)
    const appliedMs = performance.now() - start
    const isPlanEmpty = (await tofu('plan', `-var=ttl=${ttl}`)).includes('No changes')
    while (answered.size < HOSTS) {
      if (performance.now() - start > ANSWERED_MAX_MS) throw new Error(`only ${answered.size} hosts are answered`)
      await pause(ASK_MS)
    }
    await pause(WATCH_MS)
    return { messages: timed.splice(0), appliedMs, answeredMs, denials, isPlanEmpty }
  } finally {
    end = 0
    await watching
  }
}

function describe(runs: readonly [Run, Run], versions: string): Section {
  const [created, changed] = runs
  const slowest = ({ messages }: Run, isUpdate: boolean): string =>
    messages.reduce((max, message) => (message.isUpdate === isUpdate ? Math.max(max, message.ms) : max), 0).toFixed(0)
  const timeouts = ({ messages }: Run): number => messages.filter(({ ms }) => ms >= TIMEOUT_MS).length
  const row = (figure: string, of: (run: Run) => string | number): string[] => [
    figure,
    ...runs.map((run) => `${of(run)}`),
  ]
  const [client, provider] = versions.match(/(?<= v)[\d.]+/g) ?? []
  const what = `Terraform creates ${HOSTS} hosts among 1,000 services`
  return {
    title: 'New hosts among 1,000 services',
    text: `One server has ${SERVICES.toLocaleString('en-US')} services with the policy \`nearest\`, six sites and a check. OpenTofu ${client} with \`hashicorp/dns\` ${provider} creates
${HOSTS} hosts of a template over TCP, with its default parallelism and timeout, and plans again at once. Then it changes their TTL, for which it
deletes each RRset and adds it again. Both programs share two cores. A proxy between them times each message: after ${TIMEOUT_MS / 1000} s the
provider would give up. Meanwhile a client without the key asks for every host, with pauses of ${ASK_MS} ms, until ${WATCH_MS / 1000} s after all are answered. One run.`,
    columns: ['figure', `create ${HOSTS} hosts`, 'change their TTL'],
    rows: [
      row('updates', ({ messages }) => messages.filter(({ isUpdate }) => isUpdate).length),
      row('slowest update, ms', (run) => slowest(run, true)),
      row('slowest signed query, ms', (run) => slowest(run, false)),
      row('timeouts', timeouts),
      row('the next plan is empty', ({ isPlanEmpty }) => (isPlanEmpty ? 'yes' : 'no')),
      row('`apply`, s', ({ appliedMs }) => (appliedMs / 1000).toFixed(1)),
      ['from the start of `apply` until all hosts are answered, s', (created.answeredMs / 1000).toFixed(1), ''],
      row('answers without an address, for a host that had one', ({ denials }) => denials),
    ],
    goals: [
      { what: `${what}: timeouts`, value: timeouts(created) + timeouts(changed), max: 0, unit: '' },
      { what: `${what}: plans with changes`, value: runs.filter((run) => !run.isPlanEmpty).length, max: 0, unit: '' },
      { what: `${what}: denials of hosts`, value: created.denials + changed.denials, max: 0, unit: '' },
    ],
  }
}

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i)
}

/** The services share their addresses, as they do behind the load balancer of a site. */
function configuration(port: number): string {
  const sites = Object.entries(SITES).map(([site, country]) => `${site}: { country: ${country} }`)
  const pools = Object.keys(SITES).map((site, i) => `${site}: [127.${i + 1}.0.1]`)
  const services = numbers(SERVICES).map(
    (i) => `  s${i}: { policy: nearest, checks: [tcp], pools: { ${pools.join(', ')} } }`,
  )
  const steer = numbers(SERVICES).map((i) => `n${i}: s${i}`)
  return `sites: { ${sites.join(', ')} }
checks: { tcp: { type: tcp, port: ${port} } }
services:
  app: { policy: nearest, checks: [tcp], pools: { fra: [], iad: [] } }
${services.join('\n')}
zones:
  ${ZONE}:
    records: zone
    steer: { ${steer.join(', ')} }
    templates: { "*.apps": app }
    updates: [{ tsig: tofu.key, site: fra, templates: ["*.apps"] }]
`
}

function mainTf(port: number, secret: string): string {
  return `terraform {
  required_providers {
    dns = { source = "registry.terraform.io/hashicorp/dns" }
  }
}
variable "ttl" {}
provider "dns" {
  update {
    server        = "127.0.0.1"
    port          = ${port}
    transport     = "tcp"
    key_name      = "tofu."
    key_algorithm = "hmac-sha256"
    key_secret    = "${secret}"
  }
}
resource "dns_a_record_set" "host" {
  count     = ${HOSTS}
  zone      = "${ZONE}."
  name      = "h\${count.index}.apps"
  addresses = ["127.9.0.\${count.index + 1}"]
  ttl       = var.ttl
}
`
}
