import { EvictionWatch } from './eviction-watch.ts'

const info = (fields) =>
  Object.entries({
    run_id: 'a',
    used_memory: 10,
    maxmemory: 100,
    maxmemory_policy: 'volatile-lru',
    evicted_keys: 7,
    ...fields,
  })
    .map((field) => `${field.join(':')}\r\n`)
    .join('')

test.each([
  [{}, false],
  [{ maxmemory_policy: 'allkeys-lfu', used_memory: 79 }, false],
  [{ maxmemory_policy: 'allkeys-lfu', used_memory: 80 }, true],
  [{ used_memory: 80 }, true],
  [{ used_memory: 99, maxmemory_policy: 'noeviction' }, false],
  [{ maxmemory: 0 }, false],
])('a Redis with %j is reported as about to evict entries: %s', (fields, isReported) => {
  expect(new EvictionWatch().problemOf([info(fields), ''], 0) !== undefined).toBe(isReported)
})

test('an eviction is reported for an hour, but not the counter of another Redis process', () => {
  const watch = new EvictionWatch()
  const look = (evicted_keys, now) => watch.problemOf([info({ run_id: 'b', evicted_keys })], now)
  watch.problemOf([info({})], 0)
  expect(look(8, 0)).toBeUndefined()
  expect(look(9, 0)).toMatch(/^keys were evicted within the last hour/)
  expect(look(9, 3_599_999)).toBeDefined()
  expect(look(9, 3_600_000)).toBeUndefined()
})
