import { createSiteShares } from '@windrose/steering'
import { ThreadCells } from './thread-cells.ts'
import { type CountedSnapshot, LOAD_LAYOUT, labelLoadCells } from './thread-load.ts'

/** Services by name, each with the sites of its pools. */
function services(pools: Readonly<Record<string, readonly string[]>>): CountedSnapshot {
  const list = Object.entries(pools).map(([name, sites], index) => ({
    name,
    index,
    pools: sites.map((siteName) => ({ siteName, site: SITES.indexOf(siteName) })),
  }))
  latest = {
    services: list as unknown as CountedSnapshot['services'],
    shares: createSiteShares(SITES.length),
    epochs: new Int32Array(list.length),
  }
  return latest
}

let latest: CountedSnapshot

const SITES = ['fra', 'iad', 'sin']

/** Answers by pool, in the layout of the latest snapshot. */
function read(load: ThreadCells<CountedSnapshot>, taken: number): Record<string, number> {
  const names = LOAD_LAYOUT.names(latest)
  return Object.fromEntries(
    [...load.read(taken)].flatMap((sum, i) => (names[i]!.includes('/') ? [[names[i]!, sum]] : [])),
  )
}

test('each pool has a cell, in the order of the services and their pools', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  const cells = load.cellsOf(services({ web: ['fra', 'iad'], api: ['fra'] }), 0)
  cells.set([1, 2.5, 4])
  expect(read(load, 0)).toEqual({ 'web/fra': 1, 'web/iad': 2.5, 'api/fra': 4 })
})

test('a pool without a site, such as a last resort, turns no answers into moves', () => {
  const snapshot = services({ web: ['fra', 'sorry'], api: ['fra', 'iad'] })
  const load = new ThreadCells(LOAD_LAYOUT)
  load.cellsOf(snapshot, 0).set([1, 2, 3, 4])
  expect(read(load, 0)).toEqual({ 'web/fra': 1, 'web/sorry': 2, 'api/fra': 3, 'api/iad': 4 })
  expect(labelLoadCells(snapshot, load.read(0)).moved).toEqual([])
})

test('a snapshot of the same configuration uses the same load cells', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  const same = services({ web: ['fra'] })
  const cells = load.cellsOf(same, 0)
  expect(load.cellsOf({ ...same, services: [...same.services] }, 1)).toBe(cells)
})

test('counts continue when services change, including answers still counted in the old cells', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  const before = load.cellsOf(services({ web: ['fra', 'iad'] }), 0)
  before.set([10, 20])
  const after = load.cellsOf(services({ api: ['fra'], web: ['sin', 'iad'] }), 1)
  after.set([1, 2, 3])
  expect(read(load, 0)).toEqual({ 'api/fra': 1, 'web/sin': 2, 'web/iad': 23 })
  before[1]! += 100
  expect(read(load, 0)).toMatchObject({ 'web/iad': 123 })
  expect(read(load, 1)).toMatchObject({ 'web/iad': 123 })
  // The thread no longer uses these cells, so they are not read.
  before[1]! += 1000
  after[2]! += 1
  expect(read(load, 1)).toEqual({ 'api/fra': 1, 'web/sin': 2, 'web/iad': 124 })
})

test('a pool that comes back is counted from 0', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  load.cellsOf(services({ web: ['fra'] }), 0).set([10])
  load.cellsOf(services({ api: ['fra'] }), 1)
  expect(read(load, 1)).toEqual({ 'api/fra': 0 })
  load.cellsOf(services({ web: ['fra'] }), 2).set([1])
  expect(read(load, 2)).toEqual({ 'web/fra': 1 })
})

test('counts stay correct if there are several reloads between two readings', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  for (let version = 0; version < 5; version++) load.cellsOf(services({ web: ['fra'] }), version).set([1])
  expect(read(load, 0)).toEqual({ 'web/fra': 5 })
  expect(read(load, 3)).toEqual({ 'web/fra': 5 })
  expect(read(load, 4)).toEqual({ 'web/fra': 5 })
})

test('answers sent to another site than the client prefers are counted by pair of sites, after the cells of the pools', () => {
  const load = new ThreadCells(LOAD_LAYOUT)
  const cells = load.cellsOf(services({ web: ['fra', 'iad'] }), 0)
  cells[2 + SITES.indexOf('fra') * SITES.length + SITES.indexOf('iad')] = 7
  const names = LOAD_LAYOUT.names(latest)
  const counted = [...load.read(0)].flatMap((sum, i) => (sum === 0 ? [] : [[names[i], sum]]))
  expect(counted).toEqual([['fra iad', 7]])
})
