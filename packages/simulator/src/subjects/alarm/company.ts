import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { noticesOf } from '../../evidence/notice.ts'
import { beginHistory, faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { DEFAULT_KEYS } from '../../world/configuration.ts'
import { EndpointOwner } from '../services/owner.ts'
import { Pusher } from '../services/pusher.ts'
import { spellStep } from '../services/routine.ts'
import { type DrawnPool, familyOf } from '../services/services.ts'

/**
 * A busy hour of examples/company, in which every client keeps a working address. So no message may be one of the alarm. Each turn
 * has the deploys of five services, and the restart of a server. Beside them a pool fails, or in every fifth turn a site burns.
 */
export function companyHour(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const history = beginHistory(seed, layoutOf(['fra', 'iad', 'sin'], { isSigned: false }), TURNS * TURN_MS)
  const { layout, steps, judges } = history
  const pools = addCompany(history)
  const services = [...new Set(pools.map(({ owner }) => owner))]
  const replaceable = pools.filter(({ owner, site }) => !IRREPLACEABLE.includes(`${owner}/${site}`))
  for (let turn = 0; turn < TURNS; turn++) {
    const atMs = WARM_MS + turn * TURN_MS
    const soon = (): number => atMs + draw.between(10_000, 40_000)
    const { addresses } = draw.pick(replaceable)
    const deployed = draw.some(services, 5)
    for (const step of pools.flatMap((pool) => (deployed.includes(pool.owner) ? deploy(pool, soon()) : [])))
      steps.push(step)
    steps.push(
      faultStep({ kind: draw.pick(['stopped', 'killed']), at: draw.pick(layout.servers).name }, soon(), 5000),
      turn % 5 === 4
        ? faultStep({ kind: 'burn', at: draw.pick(['iad', 'sin']) }, soon(), FAILURE_MS)
        : spellStep({ addresses, condition: draw.pick(['erring', 'off']), atMs: soon(), forMs: FAILURE_MS }),
    )
  }
  judges.push((world) => {
    for (const { kind, from, text } of world.timeline.now < history.endMs ? [] : noticesOf(world)) {
      world.rule('A5 quiet', brokenBy(kind === 'answers_failing' && `${from.name} sends "${text}"`))
      world.rule('A9 quiet', brokenBy(kind === 'requests_failing' && `${from.name} sends "${text}"`))
    }
  })
  return history
}

/** Adds the company with the same rate of deploys, and no failure. A pool of one machine cannot be deployed in turn, and is spared. */
export function addCompanyRoutine(history: SimulatedHistory): {
  readonly addresses: readonly string[]
  readonly deploys: number
} {
  const draw = new RandomStream(history.seed)
  const pools = addCompany(history)
  const rolling = pools.filter(
    ({ addresses }) => addresses.filter((address) => familyOf(address) === 'ipv4').length > 1,
  )
  const busyUntil = new Map(rolling.map(({ owner }) => [owner, 0]))
  let deploys = 0
  for (let atMs = WARM_MS; atMs < WARM_MS + history.busyMs; atMs += TURN_MS / 5, deploys++) {
    const service = draw.pick([...busyUntil].flatMap(([owner, until]) => (until <= atMs ? owner : [])))
    for (const step of rolling.flatMap((pool) => (pool.owner === service ? deploy(pool, atMs) : []))) {
      history.steps.push(step)
      busyUntil.set(service, Math.max(busyUntil.get(service)!, step.atMs + 2 * RESTART_MS))
    }
  }
  return { addresses: [...new Set(pools.flatMap(({ addresses }) => addresses))], deploys }
}

const TURNS = 20
const TURN_MS = 180_000
const FAILURE_MS = 120_000
const RESTART_MS = 15_000
/** The only pool behind a fence, and the only pool of a service. */
const IRREPLACEABLE = ['payments/fra', 'wiki/fra']

/** Restarts one endpoint at a time. */
function deploy({ addresses }: DrawnPool, atMs: number): readonly HistoryStep[] {
  return addresses.map((address, i) =>
    spellStep({ addresses: [address], condition: 'restarting', atMs: atMs + 2 * i * RESTART_MS, forMs: RESTART_MS }),
  )
}

/** Writes the services of all teams into the configuration, and adds their leases and pushes. Returns the pools that have machines. */
function addCompany(history: SimulatedHistory): readonly DrawnPool[] {
  const { settings, layout, preparations } = history
  const platform = readExample('gslb.yaml')
  for (const file of [platform, ...Object.keys(platform.teams!).map((team) => readExample(`teams/${team}.yaml`))]) {
    for (const key of ['sites', 'services'] as const) Object.assign(settings[key], file[key])
    for (const [name, check] of Object.entries(file.checks ?? {})) settings.checks[name] = { ...DEFAULT_KEYS, ...check }
    Object.assign(settings.zone.steer, file.zones['gslb.example.com']!.steer)
  }
  preparations.push(({ network }) => network.origins.set(NEVER_INSTALLED, 'off'))
  return Object.entries(settings.services as Record<string, { pools: object }>).flatMap(([owner, service]) =>
    Object.entries(service.pools).flatMap(([site, written]) => {
      const fixed: readonly string[] = JSON.stringify(written).match(/(?<=")(10\.|2001:)[^"]+/g) ?? []
      const subnet = 1 + LEASING.indexOf(owner)
      const leased = subnet === 0 ? [] : [1, 2].map((host) => addressAt(layout, site, subnet, host))
      if (leased.length > 0) new EndpointOwner(history, { owner, site, addresses: leased, feed: 'lease' }, 'ns1')
      for (const address of owner === 'invoices' ? fixed : [])
        for (const { name } of layout.servers) new Pusher(history, address, name)
      const addresses = [...fixed, ...leased].filter((address) => address !== NEVER_INSTALLED)
      return addresses.length === 0 ? [] : { owner, site, addresses, feed: 'file' as const }
    }),
  )
}

const NEVER_INSTALLED = '10.3.0.250'
const LEASING = ['render', 'thumbnails']

interface ExampleFile extends Partial<Record<'sites' | 'checks' | 'services' | 'teams', object>> {
  readonly zones: Readonly<Record<string, { readonly steer?: object }>>
}

/** The simulator has its own networks for the sites, and its own name for the push check. */
function readExample(file: string): ExampleFile {
  return parse(
    readFileSync(`examples/company/${file}`, 'utf8')
      .replaceAll('192.0.2.', '10.1.0.')
      .replaceAll('198.51.100.', '10.2.0.')
      .replaceAll('203.0.113.', '10.3.0.')
      .replaceAll('heartbeat', 'pushed'),
  )
}
