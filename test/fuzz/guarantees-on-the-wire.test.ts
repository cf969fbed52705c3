import { createTable } from '@windrose/fleet'
import { greatCircleKm } from '@windrose/geo'
import { proveGuarantees } from '@windrose/guarantees'
import { containsAddress, readPrefix } from '@windrose/ip'
import { ambientFrom, Runtime, respond } from '@windrose/nameserver'
import { composeQuery, exchangeOf, parse } from '@windrose/nameserver/testing/fixture'
import { buildSnapshot } from '@windrose/snapshot'
import { healthCell, STABILITY_MAX, Verdict, WHOLE } from '@windrose/steering'
import { CLIENTS, compileSettings, removeSettings, SITES } from '../../packages/server/src/testing/guarantees.ts'

afterAll(removeSettings)

const NAMES = Object.keys(SITES)
const CONFIGURATIONS = 60

/** The generator of Park and Miller. */
function dice(seed) {
  let state = seed * 7919 + 1
  const next = () => {
    state = (state * 48271) % 2147483647
    return state / 2147483647
  }
  const pick = (list) => list[Math.floor(next() * list.length)]
  const some = (list, count) =>
    list
      .map((one) => [next(), one])
      .sort(([a], [b]) => a - b)
      .slice(0, count)
      .map(([, one]) => one)
  return { next, pick, some }
}

/** The last octet of an address names its site. */
function randomSettings({ pick, some }) {
  let serial = 0
  const service = (sites, more = {}) => {
    const pool = (site) => {
      const [v4, v6] = [
        () => `192.0.${++serial}.${NAMES.indexOf(site) + 1}`,
        () => `2001:db8:${++serial}::${NAMES.indexOf(site) + 1}`,
      ]
      return pick([[v4, v6], [v4, v6], [v4, v4, v4, v6], [v4]]).map((make) => make())
    }
    const area = () => ({ sites: some(sites, pick([1, 2, 3])), fence: pick([true, true, false]) })
    const geo = { geo: { areas: { [pick(['west', 'country:DE', '5.1.0.0/17'])]: area(), default: [] } } }
    const trickle = { failover: { tiers: some(sites, 4), trickle: 0.2 } }
    return {
      policy: pick([['nearest'], [geo, 'nearest'], [geo, 'nearest'], [geo, 'consistent'], ['weighted'], [trickle]]),
      min_answers: pick([1, 1, 2]),
      missing_family: pick(['next_site', 'same_site']),
      pools: { ...Object.fromEntries(sites.map((site) => [site, pool(site)])), ...more },
    }
  }
  const web = service(some(NAMES, pick([2, 3, 4])), pick([{}, {}, { inner: { service: 'inner' } }]))
  const clients = () => pick(['all', 'west', 'country:DE', '5.1.0.0/18'])
  const lost = () => pick([{}, { lost: 0 }, { lost: 1 }, { lost: 2 }])
  return {
    sites: Object.fromEntries(NAMES.map((name) => [name, { at: SITES[name], ...pick([{}, {}, { capacity: 100 }]) }])),
    services: {
      web: { ...web, on_all_down: pick(['serve_all', 'nodata', 'sorry']) },
      inner: { ...service(some(NAMES, 2)), on_all_down: pick(['serve_all', 'sorry']) },
      sorry: service(some(NAMES, 2)),
    },
    guarantees: [
      { clients: clients(), served_by: some(NAMES, 3), ...lost() },
      { clients: clients(), served_by: ['fra', 'ams', 'iad'], ...lost() },
      { clients: clients(), within: pick(['1000km', '7000km', '11000km']), ...lost() },
      { clients: clients(), survives: pick([1, 1, 2]) },
    ],
  }
}

const servers = new WeakMap()

/** One for each configuration, because its caches are large. */
function serverOf(compiled, next) {
  if (!servers.has(compiled)) {
    const table = createTable(compiled.configuration)
    const ambient = ambientFrom(() => Math.floor(next() * 2 ** 32))
    servers.set(compiled, { table, runtime: new Runtime(ambient, buildSnapshot(compiled, table)) })
  }
  return servers.get(compiled)
}

/** Returns a function that sends a query, and gives the sites of the addresses in the response. */
function ask(compiled, { next }, { client, family, isDown, shareOf }) {
  const { table, runtime } = serverOf(compiled, next)
  for (const { endpoint, site } of compiled.configuration.endpoints) {
    table.health.cells[endpoint.index] = healthCell(isDown(NAMES[site]) ? Verdict.down : Verdict.up, 0, STABILITY_MAX)
  }
  for (const [i, { name, capacity }] of compiled.configuration.sites.entries()) {
    if (capacity !== undefined) [table.shares.keeps[i], table.shares.takes[i]] = [shareOf(name), shareOf(name)]
  }
  for (const service of table.epochs.keys()) table.epochs[service]++
  return (prefix = client) => {
    const exchange = exchangeOf(
      composeQuery(`www.example.com. ${family === 'ipv4' ? 'A' : 'AAAA'}`, { ecs: prefix }),
      {},
    )
    const { answers } = parse(exchange.out.slice(0, respond(exchange, runtime)))
    return answers.map(({ rdata }) => NAMES[rdata.at(-1) - 1])
  }
}

const placeOf = (client) =>
  CLIENTS.find(({ prefix }) => containsAddress(readPrefix(prefix).prefix, readPrefix(client).prefix.address))

function isForbidden({ served_by: sites, within }, client, site) {
  if (sites !== undefined) return !sites.includes(site)
  const [latitude, longitude] = SITES[site]
  return (
    placeOf(client) !== undefined &&
    greatCircleKm(placeOf(client), { latitude, longitude }) > Number.parseInt(within, 10)
  )
}

function randomClient({ pick, next }, area) {
  const octet = (below) => Math.floor(next() * below)
  if (area === '5.1.0.0/18') return `5.1.${octet(64)}.0/24`
  const german = [`5.1.${octet(256)}.0/24`, `2a00:1:${octet(9999)}::/56`]
  const european = [...german, `5.2.${octet(256)}.0/24`]
  return pick(
    { 'country:DE': german, west: european }[area] ?? [...european, '8.1.1.0/24', '14.1.1.0/24', '99.0.0.0/24'],
  )
}

function expectToHold(compiled, random, guarantee) {
  const most = guarantee.survives ?? guarantee.lost
  for (let round = 0; round < 12; round++) {
    const down = random.some(NAMES, random.pick([most, most, Math.min(most, 1), 0]))
    const isDown = most === undefined ? () => random.next() < 0.7 : (site) => down.includes(site)
    const shareOf = () => random.pick([0, WHOLE, Math.floor(random.next() * WHOLE)])
    const [client, family] = [randomClient(random, guarantee.clients), random.pick(['ipv4', 'ipv6'])]
    const query = ask(compiled, random, { client, family, isDown, shareOf })
    const sites = [query(), query(), query()].flat()
    const isWrong = (site) =>
      guarantee.survives === undefined ? isForbidden(guarantee, client, site) : down.includes(site)
    expect({ guarantee, client, wrong: sites.filter(isWrong) }).toEqual({ guarantee, client, wrong: [] })
    if (guarantee.survives !== undefined && family === 'ipv4') expect(sites).not.toEqual([])
  }
}

/** Answers may be drawn or picked by client, so this asks often, and for the neighbours of the client. */
function expectToBreak(compiled, random, guarantee, { client, family, down, full, site }) {
  const neighbour = (i) =>
    client.includes(':') ? client.replace('::/', `:${i}::/`) : client.replace(/\.\d+\.0\/24/, `.${i % 64}.0/24`)
  const seen = [0, WHOLE / 2].slice(0, full.length > 0 ? 2 : 1).flatMap((share) => {
    const shareOf = (name) => (full.includes(name) ? share : WHOLE)
    const query = ask(compiled, random, { client, family, isDown: (name) => down.includes(name), shareOf })
    return Array.from({ length: 64 }, (_, i) => [query(), query(neighbour(i))]).flat()
  })
  if (site === null)
    expect(seen.some((sites) => sites.length === 0 || sites.some((one) => down.includes(one)))).toBe(true)
  else expect([seen.flat().includes(site), isForbidden(guarantee, client, site)]).toEqual([true, true])
  expect(down.length).toBeLessThanOrEqual(guarantee.survives ?? guarantee.lost ?? NAMES.length)
}

test('a proven guarantee is never broken on the wire, and each counterexample is seen there', async () => {
  const counts = { proven: 0, broken: 0, unproven: 0 }
  for (let seed = 1; seed <= CONFIGURATIONS; seed++) {
    const random = dice(seed)
    const settings = randomSettings(random)
    const compiled = await compileSettings(settings)
    // Some fences leave their clients without a family.
    if ('refusal' in compiled) continue
    for (const [i, proof] of proveGuarantees(compiled.configuration, compiled.geography.maps).entries()) {
      counts[proof.result]++
      try {
        if (proof.result === 'proven') expectToHold(compiled, random, settings.guarantees[i])
        else expectToBreak(compiled, random, settings.guarantees[i], proof.counterexample)
      } catch (error) {
        throw new Error(`seed ${seed}: ${proof.text}: ${proof.message}\n${JSON.stringify(settings)}\n${error.stack}`)
      }
    }
  }
  expect(Math.min(counts.proven, counts.broken)).toBeGreaterThan(CONFIGURATIONS / 2)
})
