import { WRITTEN_BY_AGENTS } from './parts.ts'
import { STORE_LIMITS, STORE_MEMORY } from './redis/redis-acl.ts'

test('the memory of a store has room for the largest value under every key of an agent, and for all connections', () => {
  const [value, connections] = STORE_LIMITS.match(/\d+/g).map(Number)
  // The allocator of Redis rounds a value up by as much as a quarter.
  expect((1 + WRITTEN_BY_AGENTS.length) * value * 1.25 + connections).toBeLessThan(Number.parseInt(STORE_MEMORY, 10))
})
