import { type LoadedSite, predictLoads } from './predict-loads.ts'

const site = (name: string, value: number | null, unit = 'queries'): LoadedSite => ({ name, load: { value, unit } })
const web = {
  before: [
    { site: 'fra', share: 0.4 },
    { site: 'iad', share: 0.6 },
  ],
  moves: [
    { from: 'fra', to: 'iad', share: 0.3 },
    { from: 'fra', to: 'sin', share: 0.1 },
  ],
  partOf: () => 1,
}

test('clients take the load of their site along', () => {
  const loads = predictLoads([site('fra', 400), site('iad', 100), site('sin', 50)], [web])
  expect([...loads]).toEqual([
    ['fra', 0],
    ['iad', 400],
    ['sin', 150],
  ])
})

test('a service moves only its own part of the load', () => {
  const api = { before: [{ site: 'fra', share: 1 }], moves: [{ from: 'fra', to: null, share: 1 }], partOf: () => 0.25 }
  const loads = predictLoads([site('fra', 400), site('iad', 100)], [{ ...web, partOf: () => 0.5 }, api])
  expect([...loads]).toEqual([
    ['fra', 100],
    ['iad', 250],
  ])
})

test('nothing is predicted for a site that gets clients with an unknown load, or with one in another unit', () => {
  const loads = predictLoads([site('fra', 400), site('iad', 100, 'sessions'), site('sin', 50)], [web])
  expect([...loads.keys()]).toEqual(['fra', 'sin'])
  expect([...predictLoads([site('fra', null), site('iad', 100), site('ams', 7)], [web])]).toEqual([['ams', 7]])
})
