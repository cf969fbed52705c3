import { STORE_LIMITS, STORE_MEMORY } from '@windrose/store'
import { PARTS, WRITTEN_BY_AGENTS } from './parts.ts'

test('malformed entries of sent notices are dropped, and those of release b7b9a8c8 are read', () => {
  const whole = { old: { status: 'down', at: 1 }, new: { status: 'up', at: 2, id: 'fra-1', services: 3 } }
  const malformed = [{ status: 'on' }, { at: '1' }, { id: 1 }, { id: 'x'.repeat(513) }, { services: 'web' }]
  for (const fields of malformed) expect(PARTS.told.read({ ...whole, bad: { ...whole.new, ...fields } })).toEqual(whole)
})

test('the memory of a store has room for the largest value under every key of an agent, and for all connections', () => {
  const [value, connections] = STORE_LIMITS.match(/\d+/g).map(Number)
  // The allocator of Redis rounds a value up by as much as a quarter.
  expect((1 + WRITTEN_BY_AGENTS.length) * value * 1.25 + connections).toBeLessThan(Number.parseInt(STORE_MEMORY, 10))
})
