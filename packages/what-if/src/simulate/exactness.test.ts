import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FamiliesBody, PopulationBody, SimulationBody, WhatIf } from '@windrose/api'
import { Rtype, readName } from '@windrose/dns'
import { composeMmdb, openDatabase } from '@windrose/geo'
import { formatAddress, formatPrefix, readAddress, readPrefix } from '@windrose/ip'
import { type ComposedQuestion, composeQuestion, DryRun } from '@windrose/nameserver'
import { Geographies } from '@windrose/snapshot'
import { BUCKETS, type Decision } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import fc from 'fast-check'
import { CLOCK } from '../clock.ts'
import { compareStates, type PresentState, presentFromFile } from '../compare-states.ts'
import type { Side } from '../side.ts'
import { type CountedClients, runClients } from './run-clients.ts'
import { runSimulation } from './run-simulation.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-exact-'))
  const zone = '$TTL 300\n@ SOA ns1 hostmaster 1 7200 1800 1209600 60\n@ NS ns1\nns1 A 192.0.2.53\n'
  writeFileSync(join(folder, 'zone'), zone)
})
afterAll(() => rmSync(folder, { recursive: true }))

//----------- Random worlds ----------------------------------------------------

const SITES = { fra: [50, 8], iad: [39, -77], sin: [1, 104], gru: [-23, -46] } as const
const NAMES = Object.keys(SITES) as (keyof typeof SITES)[]
const COUNTRIES = ['DE', 'US', 'SG', 'BR', 'ZA'] as const

/** All prefixes are within 80.0.0.0/17 or 2a00:1::/44, so that every client in them can be queried. */
const anyPrefix4 = (longest: number) =>
  fc
    .tuple(fc.nat(127), fc.nat(3), fc.integer({ min: 17, max: longest }))
    .map(([c, d, length]) => formatPrefix(readPrefix(`80.0.${c}.${d * 64}/${length}`)!.prefix))
const anyPrefix6 = fc
  .tuple(fc.nat(15), fc.nat(3), fc.integer({ min: 44, max: 50 }))
  .map(([c, d, length]) =>
    formatPrefix(readPrefix(`2a00:1:${c.toString(16)}:${(d * 0x4000).toString(16)}::/${length}`)!.prefix),
  )

/** Networks in the configuration may be as small as a quarter of a /24 or /48. */
const CLIENTS: readonly string[] = [
  ...Array.from({ length: 512 }, (_, i) => `80.0.${i >> 2}.${(i & 3) * 64}/26`),
  ...Array.from({ length: 64 }, (_, i) => `2a00:1:${(i >> 2).toString(16)}:${((i & 3) * 0x4000).toString(16)}::/50`),
]

function writePlaces(places: readonly (readonly [prefix: string, country: string])[]): void {
  const entries = places.map(([prefix, country]) => ({
    prefix: readPrefix(prefix)!.prefix,
    record: { country_code: country },
  }))
  entries.sort((a, b) => a.prefix.length - b.prefix.length)
  const octets = composeMmdb({ databaseType: 'made', buildEpoch: 1, ipVersion: 6, recordSize: 24, entries })
  writeFileSync(join(folder, 'places.mmdb'), octets)
}

const anySite = fc.constantFrom(...NAMES)
const anyPlaces = fc.uniqueArray(fc.tuple(fc.oneof(anyPrefix4(24), anyPrefix6), fc.constantFrom(...COUNTRIES)), {
  selector: ([prefix]) => prefix,
  minLength: 1,
  maxLength: 10,
})

/** The part of a configuration that a candidate may change. */
const anyShape = fc.record({
  overrides: fc.uniqueArray(fc.tuple(fc.oneof(anyPrefix4(26), anyPrefix6), anySite), {
    selector: ([prefix]) => prefix,
    maxLength: 4,
  }),
  pools: fc.uniqueArray(fc.tuple(anySite, fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 3 })), {
    selector: ([site]) => site,
    minLength: 2,
    maxLength: 4,
  }),
  policy: fc.constantFrom('nearest', 'weighted', 'consistent', '[nearest, consistent]', '[nearest, weighted]'),
  answers: fc.constantFrom('1', '2', 'all'),
})
type Shape = Parameters<typeof writeConfiguration>[1]

function writeConfiguration(
  file: string,
  shape: {
    readonly overrides: readonly (readonly [prefix: string, site: string])[]
    readonly pools: readonly (readonly [site: string, weights: readonly number[]])[]
    readonly policy: string
    readonly answers: string
  },
): string {
  const path = join(folder, file)
  const overrides = shape.overrides.map(([prefix, site]) => `{ prefix: "${prefix}", sites: [${site}] }`)
  const pools = shape.pools.map(([site, weights]) => {
    const endpoints = weights.map((weight, i) => `{ address: ${addressOf(site, i)}, weight: ${weight} }`)
    return `      ${site}: [${endpoints.join(', ')}]\n`
  })
  const text = `
listen: 127.0.0.1:5300
state_dir: state
sites: { ${NAMES.map((name) => `${name}: { at: [${SITES[name].join(', ')}] }`).join(', ')} }
geo: { databases: [places.mmdb], networks: [${overrides.join(', ')}] }
services:
  web:
    policy: ${shape.policy}
    answers: ${shape.answers}
    on_all_down: nodata
    pools:
${pools.join('')}
zones:
  example.org: { records: zone, steer: { www: web } }
`
  writeFileSync(path, text)
  return path
}

/** The third octet is the number of the site. */
function addressOf(site: string, index: number): string {
  return `198.51.${NAMES.indexOf(site as keyof typeof SITES)}.${index + 1}`
}

const anyChange: fc.Arbitrary<Pick<WhatIf, 'kill' | 'drain' | 'set'>> = fc.record({
  kill: fc.uniqueArray(anySite, { maxLength: 2 }),
  drain: fc.uniqueArray(anySite, { maxLength: 1 }),
  set: fc.constant([]),
})

//----------- Asking every client ----------------------------------------------

/** Sums over the answers to one kind of clients. */
class Asked {
  units = 0
  readonly shares = { before: new Map<string | null, number>(), after: new Map<string | null, number>() }

  add(when: 'before' | 'after', site: string | null, units: number): void {
    const sums = this.shares[when]
    sums.set(site, (sums.get(site) ?? 0) + units)
  }
}

/** Queries both states for every client that the database locates, by country; the key '' is the total. */
function askEveryClient(before: Side, after: Side): Map<string, Asked> {
  const database = openDatabase(join(folder, 'places.mmdb'))
  if ('problem' in database) throw new Error(database.problem)
  const dryRuns = { before: new DryRun(before.snapshot), after: new DryRun(after.snapshot) }
  const asked = new Map<string, Asked>()
  for (const { address, family, question } of QUESTIONS) {
    const [record] = database.reader.getWithPrefixLength(address)
    if (record === null) continue
    const { country_code: country } = record as { country_code: string }
    const shares = { before: sharesFor(dryRuns.before, question), after: sharesFor(dryRuns.after, question) }
    for (const key of [family, `${country} ${family}`]) {
      const sums = asked.get(key) ?? new Asked()
      asked.set(key, sums)
      sums.units += 1 / 4
      for (const when of ['before', 'after'] as const) {
        for (const [site, share] of shares[when]) sums.add(when, site, share / 4)
      }
    }
  }
  return asked
}

const QNAME = readName('www.example.org.') as Uint8Array
const RESOLVER = readAddress('203.0.113.1')!
const QUESTIONS = CLIENTS.map((text) => {
  const client = readPrefix(text)!.prefix
  return {
    address: formatAddress(client.address),
    family: client.address.length === 4 ? 'ipv4' : 'ipv6',
    question: composeQuestion({ qname: QNAME, qtype: Rtype.A, client, resolver: RESOLVER }),
  }
})

/**
 * The answer to a client, shared evenly among the sites of its addresses. If the client's bucket decides, this combines the answers
 * of all buckets.
 */
function sharesFor(dryRun: DryRun, question: ComposedQuestion): [site: string | null, share: number][] {
  const spread = (addresses: Uint8Array[], share: number): [string | null, number][] =>
    addresses.length === 0 ? [[null, share]] : addresses.map((address) => [siteOf(address), share / addresses.length])
  const answers = dryRun.likelyAnswers(question).flatMap(({ share, response }) =>
    spread(
      response.answers.map(({ rdata }) => rdata),
      share,
    ),
  )
  const { decision, variant } = dryRun.steering(question)!
  if (decision.buckets === undefined) return answers
  const spreadVariant = (index: number, share: number) =>
    spread(
      decision.variants[index]!.endpoints.map(({ target }) => target),
      share,
    )
  expect(answers).toEqual(spreadVariant(variant!, 1))
  const known = ALL_BUCKETS.get(decision)
  if (known !== undefined) return known
  const counts = new Map<number, number>()
  for (const index of decision.buckets) counts.set(index, (counts.get(index) ?? 0) + 1)
  const shares = [...counts].flatMap(([index, count]) => spreadVariant(index, count / BUCKETS))
  ALL_BUCKETS.set(decision, shares)
  return shares
}

/** The answers of all buckets of a decision. */
const ALL_BUCKETS = new WeakMap<Decision, [site: string, share: number][]>()

function siteOf(address: Uint8Array): string {
  return NAMES[address[2]!]!
}

function expectEqual(population: PopulationBody, asked: Asked | undefined): void {
  expect(population.units).toBe(asked?.units ?? 0)
  for (const when of ['before', 'after'] as const) {
    const wanted = asked?.shares[when] ?? new Map<string | null, number>()
    const got = new Map(population[when].map(({ site, share }) => [site, share * population.units]))
    for (const site of new Set([...wanted.keys(), ...got.keys()])) {
      expect(Math.abs((got.get(site) ?? 0) - (wanted.get(site) ?? 0))).toBeLessThan(1e-6)
    }
  }
}

/** The moves away from a site equal its loss, those to it equal its gain, and no move has equal ends. */
function expectMovesToFit({ before, after, moves, moved }: PopulationBody): void {
  const balance = new Map<string | null, number>()
  const add = (site: string | null, share: number): void => void balance.set(site, (balance.get(site) ?? 0) + share)
  for (const { site, share } of before) add(site, share)
  for (const { site, share } of after) add(site, -share)
  for (const { from, to, share } of moves) {
    expect(from).not.toBe(to)
    add(from, -share)
    add(to, share)
  }
  for (const rest of balance.values()) expect(Math.abs(rest)).toBeLessThan(1e-9)
  expect(Math.abs(moves.reduce((sum, { share }) => sum + share, 0) - moved)).toBeLessThan(1e-9)
}

//----------- The law ----------------------------------------------------------

async function simulateAndAsk(
  shape: Shape,
  candidate: Shape | undefined,
  change: Pick<WhatIf, 'kill' | 'drain' | 'set'>,
) {
  const file = writeConfiguration('windrose.yaml', shape)
  const config = candidate === undefined ? undefined : writeConfiguration('candidate.yaml', candidate)
  const whatIf: WhatIf = { type: 'A', ...change, ...(config === undefined ? {} : { config }) }
  const body = (await runSimulation(file, whatIf, CLOCK)) as SimulationBody
  const geographies = new Geographies(realMachine)
  const present = await presentFromFile(file, geographies, 0)
  if ('refusal' in present) throw new Error(JSON.stringify(present))
  const states = await compareStates(present, config && { file: config }, change, geographies)
  if (!('before' in states)) throw new Error(JSON.stringify(states))
  return { body, asked: askEveryClient(states.before, states.after) }
}

test('for any places, networks, policies and changes, the sums equal those from querying every client', async () => {
  const anyCase = fc.record({
    places: anyPlaces,
    shape: anyShape,
    candidate: fc.option(anyShape, { nil: undefined }),
    change: anyChange,
  })
  await fc.assert(
    fc.property(anyCase, async ({ places, shape, candidate, change }) => {
      writePlaces(places)
      const { body, asked } = await simulateAndAsk(shape, candidate, change)
      const [service] = body.services
      const populations: [string, FamiliesBody][] = [
        ['', service!],
        ...COUNTRIES.map((country): [string, FamiliesBody] => [
          `${country} `,
          service!.countries.find((row) => row.country === country) ?? { ipv4: NOBODY, ipv6: NOBODY },
        ]),
      ]
      for (const [key, families] of populations) {
        for (const family of ['ipv4', 'ipv6'] as const) {
          expectEqual(families[family], asked.get(`${key}${family}`))
          expectMovesToFit(families[family])
        }
      }
    }),
    { numRuns: 25 },
  )
})

const NOBODY: PopulationBody = { units: 0, before: [], after: [], moved: 0, moves: [] }

test('where the clients of a service go equals the answers to every client, also when they were counted before', async () => {
  const anyCase = fc.record({
    places: anyPlaces,
    shape: anyShape,
    down: anySite,
    drain: fc.option(anySite, { nil: undefined }),
  })
  await fc.assert(
    fc.property(anyCase, async ({ places, shape, down: site, drain }) => {
      writePlaces(places)
      const geographies = new Geographies(realMachine)
      const usual = await presentFromFile(writeConfiguration('windrose.yaml', shape), geographies, 1)
      if ('refusal' in usual) throw new Error(JSON.stringify(usual))
      const target = { kind: 'site', site } as const
      const down = { id: 'd', target, action: 'down', reason: '', author: '', createdAt: 0 } as const
      const present: PresentState = { ...usual, overrides: [down] }
      const asked = { service: 'web', type: 'A', ...(drain === undefined ? {} : { drain }) } as const
      const clients = (await runClients(present, asked)) as CountedClients
      expect(await runClients(present, asked, clients.counted)).toEqual(clients)
      const requested = { kill: [], drain: drain === undefined ? [] : [drain], set: [] }
      const now = await compareStates(present, undefined, requested, geographies)
      const well = await compareStates(usual, undefined, undefined, geographies)
      if (!('before' in now && 'before' in well)) throw new Error('the states cannot be compared')
      const answers = askEveryClient(drain === undefined ? well.before : now.before, now.after)
      expectEqual(clients.body, answers.get('ipv4'))
      expectMovesToFit(clients.body)
      for (const country of COUNTRIES) {
        expectEqual({ ...NOBODY, ...clients.body.countries[country] }, answers.get(`${country} ipv4`))
      }
    }),
    { numRuns: 10 },
  )
})
