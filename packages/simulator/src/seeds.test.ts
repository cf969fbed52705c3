import { readFileSync } from 'node:fs'
import { drawHistory } from './draw-history.ts'
import { play } from './play.ts'
import { TRIGGERS } from './triggers.ts'

const faults = JSON.parse(readFileSync('packages/simulator/planted-faults.json', 'utf8'))
const parts = Object.values(JSON.parse(readFileSync('packages/simulator/broken-parts.json', 'utf8')))

test.each([1, 2, 3, 4, 5, 6, 7, 8])('seed %d breaks no promise', async (seed) => {
  expect((await play(drawHistory(seed))).breach).toBeUndefined()
})

test('seed 603 starts, although the only pool of its service app is another service', async () => {
  const history = drawHistory(603, ['health', 'alarm'])
  expect(Object.values(history.settings.services.app.pools)).toEqual([{ service: 'inner' }])
  expect((await play({ ...history, endMs: 2000 })).breach).toBeUndefined()
})

test('each fault that can be planted names one place in the source', () => {
  expect(
    [...faults, ...parts].filter(({ file, right }) => readFileSync(file, 'utf8').split(right).length !== 2),
  ).toEqual([])
})

test('each history that a planted fault names exists, and each has a fault', () => {
  expect(new Set(faults.flatMap(({ history }) => history ?? []))).toEqual(new Set(Object.keys(TRIGGERS)))
})
