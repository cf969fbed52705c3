import {
  DOWN,
  decide,
  FORCED_DOWN,
  FULL_DRAIN,
  healthOf,
  isDrained,
  mapHealth,
  someHealth,
  UP,
  withFullDrain,
} from '@windrose/steering'
import { withPartialDrain } from '@windrose/steering/testing/cells'
import { anyComposition } from '@windrose/steering/testing/compositions'
import { anyClient } from '@windrose/steering/testing/fixtures'
import fc from 'fast-check'
import { leafPools } from '../pools.ts'
import { listDependants } from './dependants.ts'
import { findSupport, findUnnoticed, findUnserved, isForcedUp, listReliedOn } from './find-unserved.ts'
import { listUnserved } from './list-unserved.ts'

const FAMILIES = ['ipv4', 'ipv6']

/** Compositions with last resorts, any mix of `missing_family`, and mostly calm tables, as predictions meet them. */
const anyCase = fc
  .record({
    composition: anyComposition,
    clients: fc.array(anyClient, { minLength: 1, maxLength: 6 }),
    sameSite: fc.array(fc.boolean(), { minLength: 3, maxLength: 3 }),
    resorts: fc.array(fc.constantFrom(false, false, true), { minLength: 3, maxLength: 3 }),
    states: fc.array(fc.constantFrom('up', 'up', 'up', 'up', 'up', 'drawn', 'drawn', 'share'), { minLength: 1 }),
    how: fc.constantFrom('failure', 'failure', 'drain', 'down'),
    sites: fc.uniqueArray(fc.nat(6), { maxLength: 5 }),
    rows: fc.option(fc.uniqueArray(fc.nat(12)), { nil: undefined }),
  })
  .map(({ composition: { service, services, health }, sameSite, resorts, states, rows, how, sites, clients }) => {
    const vary = (example) => {
      const pools = example.pools.map((pool) =>
        pool.nested ? { ...pool, nested: { ...pool.nested, service: vary(pool.nested.service) } } : pool,
      )
      const resort = resorts[example.index] && services[example.index + 1]
      if (resort)
        pools.push({ site: -1, endpoints: [], isLastResort: true, nested: { service: vary(resort), weight: 0 } })
      return { ...example, pools, missingFamily: sameSite[example.index] ? 'same_site' : 'next_site' }
    }
    const { cells } = mapHealth(
      health,
      (drawn, row) => ({ up: UP, drawn, share: withPartialDrain(UP, 30) })[states[row % states.length]],
    )
    return {
      service: vary(service),
      health: { ...health, cells },
      clients,
      loss: { how, sites, ...(rows && { rows: new Set(rows) }) },
    }
  })

function lostRows(service, { sites, rows }) {
  const isLost = (site, index) => sites.includes(site) || rows?.has(index)
  return new Set(
    leafPools(service).flatMap(({ site, endpoints }) =>
      endpoints.flatMap(({ index }) => (isLost(site, index) ? index : [])),
    ),
  )
}

/** The table that a server has after the loss. */
function after(health, lost, how) {
  const cellOf = {
    failure: (cell) => (cell.isForced ? cell : { ...DOWN, drain: isDrained(cell) ? FULL_DRAIN : undefined }),
    drain: withFullDrain,
    down: () => FORCED_DOWN,
  }[how]
  return mapHealth(health, (cell, row) => (lost.has(row) ? cellOf(cell) : cell))
}

const answered = (service, family, client, health) =>
  decide(service, family, client, health).variants.flatMap(({ endpoints }) => endpoints.map(({ index }) => index))

/** By `decide()` alone: whether a client gets a dead address, or misses a family that it cannot do without. */
function isUnserved({ service, health, loss }, { families, sameSite }, client) {
  const lost = lostRows(service, loss)
  const table = after(health, lost, loss.how)
  const isWell = (row) => {
    const cell = healthOf(table, row, client.view)
    return !lost.has(row) && cell.state === 'up' && !isDrained(cell)
  }
  return FAMILIES.some((family) => {
    const rows = answered(service, family, client, table)
    if (rows.length > 0) return !rows.every(isWell)
    if (family === families[0]) return true
    if (!families.includes(family) || service.missingFamily === 'same_site') return false
    return sameSite === 'none' || answered(service, family, client, health).length > 0
  })
}

test('clients are called unserved after a loss exactly if decide() gives one of them no healthy address', async () => {
  const seen = { supported: 0, unserved: 0, decided: 0 }
  await fc.assert(
    fc.property(anyCase, (example) => {
      const { service, health, clients, loss } = example
      for (const dependants of listDependants(service, clients)) {
        const found = findUnserved(dependants, { health, isChecked: () => true }, loss)
        const unserved = dependants.clients.filter((client) => isUnserved(example, dependants, client))
        if (found === undefined) expect(unserved).toEqual([])
        else expect(unserved).toContain(found.client)
        seen[found ? 'unserved' : findSupport(dependants, { health }, loss) ? 'supported' : 'decided']++
      }
    }),
    { numRuns: 3000 },
  )
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20)
})

test('the list has exactly the clients to which decide() gives no healthy address under the assumed cells', async () => {
  let listed = 0
  await fc.assert(
    fc.property(anyCase, ({ service, health, clients, loss }) => {
      const lost = lostRows(service, loss)
      const assume = (cell, row) => (lost.has(row) ? FORCED_DOWN : cell)
      const groups = listUnserved({ ...service, clientMap: 0 }, { health, maps: [{ classes: clients }], assume })
      const present = { service, health: after(health, lost, 'down'), loss: { how: 'down', sites: [] } }
      for (const dependants of listDependants(service, clients)) {
        for (const client of dependants.clients) {
          const families = groups.flatMap((group) => (group.clients.includes(client) ? group.family : []))
          listed += families.length
          if (isUnserved(present, dependants, client)) expect(families).not.toEqual([])
          // A family without any healthy endpoint is also listed for clients whose site lacks it.
          else expect(families.flatMap((family) => answered(service, family, client, present.health))).toEqual([])
        }
      }
    }),
    { numRuns: 1000 },
  )
  expect(listed).toBeGreaterThan(100)
})

test('the failure of a site that clients do not rely on changes nothing for them', async () => {
  await fc.assert(
    fc.property(anyCase, fc.nat(6), ({ service, health, clients, loss: { sites } }, site) => {
      const [loss, more] = [sites, [...sites, site]].map((lost) => ({ how: 'failure', sites: lost }))
      const state = { health, isChecked: () => true, isUnforced: !someHealth(health, isForcedUp) }
      for (const dependants of listDependants(service, clients)) {
        if (listReliedOn(dependants, state, loss).includes(site)) continue
        expect(findUnserved(dependants, state, more)).toEqual(findUnserved(dependants, state, loss))
      }
    }),
    { numRuns: 1000 },
  )
})

test('no state gives a client an endpoint outside the pools that it depends on', async () => {
  await fc.assert(
    fc.property(anyCase, ({ service, health, clients, loss }) => {
      const all = listDependants(service, clients)
      const table = after(health, lostRows(service, loss), loss.how)
      for (const [client, family] of clients.flatMap((client) => FAMILIES.map((family) => [client, family]))) {
        const pools = all.find((dependants) => dependants.clients.includes(client))?.pools ?? []
        const reached = pools.flatMap((pool) => pool[family].map(({ index }) => index))
        expect(answered(service, family, client, table).filter((row) => !reached.includes(row))).toEqual([])
      }
    }),
    { numRuns: 500 },
  )
})

test('a lost endpoint without a check is reported whenever a client that seems served would get it', async () => {
  await fc.assert(
    fc.property(anyCase, fc.nat(2), ({ service, health, clients, loss: drawn }, unchecked) => {
      const loss = { ...drawn, how: 'failure' }
      const isChecked = (row) => row % 3 !== unchecked
      const table = mapHealth(health, (cell, row) => (isChecked(row) ? cell : UP))
      const lost = lostRows(service, loss)
      const real = after(table, new Set([...lost].filter(isChecked)), 'failure')
      const state = { health: table, isChecked }
      for (const dependants of listDependants(service, clients)) {
        if (findUnserved(dependants, state, loss) || findUnnoticed(dependants, state, loss)) continue
        const rows = dependants.clients.flatMap((client) =>
          FAMILIES.flatMap((family) => answered(service, family, client, real)),
        )
        expect(rows.filter((row) => lost.has(row))).toEqual([])
      }
    }),
    { numRuns: 1500 },
  )
})
