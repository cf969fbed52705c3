import { Memo } from './memo.ts'

test('a result is computed again only for another owner, other inputs, or an array that has changed in place', () => {
  const last = new Memo<number>()
  const owner = {}
  const cells = new Uint32Array(new SharedArrayBuffer(16)).subarray(1)
  let runs = 0
  const ask = (...inputs) => last.of(owner, inputs, () => ++runs)
  expect([ask(cells, 'a'), ask(cells, 'a'), ask(cells.slice(), 'a')]).toEqual([1, 1, 1])
  cells[2] = 1 << 24
  expect([ask(cells, 'a'), ask(cells, 'b'), ask(cells)]).toEqual([2, 3, 4])
  expect([last.of({}, [cells], () => ++runs), ask(cells)]).toEqual([5, 4])
})
