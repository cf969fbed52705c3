import fc from 'fast-check'
import { LeveledMap } from './leveled-map.ts'

function open() {
  const stored = []
  const writes = { octets: 0, urgent: [] }
  const levels = new LeveledMap((level, values, isUrgent) => {
    stored[level] = values
    writes.octets += JSON.stringify(values).length
    writes.urgent.push(isUrgent)
  })
  return { levels, stored, writes }
}

test('the parts always have the newest value of each key, and never only an outdated one', async () => {
  const step = fc.record({ key: fc.nat(30), size: fc.constantFrom(1, 100, 3000, 40_000), isForgotten: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const { levels, stored } = open()
      const newest = new Map()
      const kept = new Set()
      for (const [version, { key, size, isForgotten }] of steps.entries()) {
        if (isForgotten) {
          levels.forget(`${key}`)
          kept.delete(key)
        } else {
          levels.set(`${key}`, { key, version, text: 'x'.repeat(size) })
          newest.set(key, version)
          kept.add(key)
        }
        levels.flush(false)
        for (const [writer, last] of newest) {
          const versions = stored.flat().flatMap((value) => (value.key === writer ? value.version : []))
          if (!versions.includes(last) && (kept.has(writer) || versions.length > 0)) return false
        }
      }
      return true
    }),
    { numRuns: 100 },
  )
})

test('a change writes less than three times as much in a map that is a hundred times as large', () => {
  const meanOctets = (size: number) => {
    const { levels, writes } = open()
    const set = (i: number) => levels.set(`${i % size}`, { i, text: 'x'.repeat(130) })
    for (let i = 0; i < size; i++) set(i)
    levels.flush(false)
    writes.octets = 0
    for (let i = 0; i < 5000; i++) {
      set(i * 7919)
      levels.flush(true)
    }
    return writes.octets / 5000
  }
  expect(meanOctets(10_000) / meanOctets(100)).toBeLessThan(3)
})

test('only the last level of an urgent flush is urgent, so that one write has them all', () => {
  const { levels, writes } = open()
  levels.flush(false)
  writes.urgent = []
  levels.set('a', 'x'.repeat(1000))
  levels.flush(true)
  expect(writes.urgent).toEqual([false, true])
})
