import { readFileSync } from 'node:fs'
import { drawHistory } from './draw-history.ts'
import { play } from './play.ts'

test.each([1, 2, 3, 4, 5, 6, 7, 8])('seed %d breaks no promise', async (seed) => {
  expect((await play(drawHistory(seed))).breach).toBeUndefined()
})

test('each fault that can be planted names one place in the source', () => {
  const faults = JSON.parse(readFileSync('packages/simulator/planted-faults.json', 'utf8'))
  expect(faults.filter(({ file, right }) => readFileSync(file, 'utf8').split(right).length !== 2)).toEqual([])
})
