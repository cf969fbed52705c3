import fc from 'fast-check'
import { CachedAnswers } from './cached-answers.ts'

const only = (id, ttlMs = 30_000) => ({ parts: new Map([[id, 1]]), ttlMs })

test('with one TTL, an address weighs its part in the answers of the last TTL', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 100, size: 'max' }), (eachSecond) => {
      const caches = new CachedAnswers(only('a'))
      for (const [i, id] of eachSecond.entries()) caches.replace(only(id), i * 1000)
      const held = [...Array(30).fill('a'), ...eachSecond].slice(-30)
      expect(caches.weightOf('a', eachSecond.length * 1000)).toBeCloseTo(held.filter((id) => id === 'a').length / 30)
    }),
  )
})

test('an answer leaves the caches by its own TTL', () => {
  const caches = new CachedAnswers(only('a', 10_000))
  caches.replace(only('b', 300_000), 0)
  expect([0, 5000, 10_000].map((now) => caches.weightOf('a', now))).toEqual([1, 0.5, 0])
})
