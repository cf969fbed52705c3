import fc from 'fast-check'
import { KeyedReader } from './keyed-reader.ts'
import { VotesReader } from './keyed-votes.ts'
import { KeyedWriter } from './keyed-writer.ts'
import { TargetSubscriber } from './wanted-targets.ts'

/** A writer, and its entry as a reader would have it. */
function openWriter(map = 'votes', start = 1) {
  const entry = { start, incarnation: start, parts: new Map(), versions: new Map() }
  const writer = new KeyedWriter(map, {
    publishPart: (name, body) => {
      const part = (entry.versions.get(name) ?? 0) + 1
      entry.versions = new Map(entry.versions).set(name, part)
      entry.parts.set(name, { incarnation: start, part, body: JSON.parse(JSON.stringify(body)) })
    },
  })
  return { writer, entry }
}

test('whichever levels arrive when, a key never goes back, and the reader ends with the map of the writer', async () => {
  const step = fc.record({ key: fc.nat(40), isDeleted: fc.boolean(), arriving: fc.subarray([...'abcdef']) })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const { writer, entry } = openWriter()
      const reader = new KeyedReader('votes')
      const parts = new Map()
      const truth = new Map()
      const newest = new Map()
      for (const [time, { key, isDeleted, arriving }] of steps.entries()) {
        truth.set(`k${key}`, isDeleted ? undefined : [time, 'x'.repeat(200)])
        if (isDeleted) writer.delete(`k${key}`)
        else writer.set(`k${key}`, truth.get(`k${key}`))
        writer.flush(false)
        for (const letter of arriving) parts.set(`votes${letter}`, entry.parts.get(`votes${letter}`))
        for (const changed of reader.read({ ...entry, parts })) {
          const at = reader.get(changed)?.[0] ?? (newest.get(changed) ?? 0) + 0.5
          if (at <= (newest.get(changed) ?? -1)) throw new Error(`${changed} went back`)
          newest.set(changed, Math.floor(at))
        }
      }
      reader.read(entry)
      expect([...truth.keys()].map((key) => reader.get(key))).toEqual([...truth.values()])
    }),
    { numRuns: 30 },
  )
})

test('tombstones do not pile up, and a reader that has missed one still drops its key', () => {
  const { writer, entry } = openWriter()
  const reader = new KeyedReader('votes')
  for (const key of ['stays', 'goes']) writer.set(key, 1)
  writer.flush(false)
  reader.read(entry)
  writer.delete('goes')
  for (let i = 0; i < 1000; i++) {
    writer.set(`k${i}`, 1)
    writer.delete(`k${i}`)
  }
  writer.flush(false)
  expect(JSON.stringify([...entry.parts.values()])).not.toMatch(/goes|k1/)
  expect(reader.read(entry)).toContain('goes')
  expect([[...reader.keys()], reader.get('stays')]).toEqual([['stays'], 1])
})

test('what a writer had before its restart stays until all its new levels are here', () => {
  const old = openWriter()
  const next = openWriter('votes', 2)
  const reader = new KeyedReader('votes')
  for (const key of ['goes', 'stays']) old.writer.set(key, 'old')
  next.writer.set('stays', 'new')
  for (const { writer } of [old, next]) writer.flush(false)
  reader.read(old.entry)
  reader.read({ ...next.entry, parts: new Map([...old.entry.parts, ['votesa', next.entry.parts.get('votesa')]]) })
  expect([reader.get('goes'), reader.get('stays')]).toEqual(['old', 'new'])
  reader.read(next.entry)
  expect([reader.get('goes'), reader.get('stays')]).toEqual([undefined, 'new'])
})

test('votes stop being current when beats come without them for long, and when their writer returns without them', () => {
  const { writer, entry } = openWriter()
  const reader = new VotesReader()
  const isCurrent = (received, isVoting, now) => reader.read(received, isVoting, now) && reader.isCurrent
  const vote = (state) => {
    const parts = new Map(entry.parts)
    writer.set('target', [state])
    writer.flush(false)
    return { ...entry, parts }
  }
  vote(1)
  expect(isCurrent(entry, true, 0)).toBe(true)
  const late = vote(2)
  expect([1000, 8999, 9000].map((now) => isCurrent(late, true, now))).toEqual([true, true, false])
  expect([isCurrent(entry, true, 9001), reader.state('target')]).toEqual([true, 2])
  expect([isCurrent(entry, false, 20_000), isCurrent(vote(1), true, 20_001)]).toEqual([false, false])
})

test('no part of another process makes a reader throw', async () => {
  const value = fc.oneof(fc.jsonValue(), fc.array(fc.jsonValue()))
  const body = fc.oneof(
    fc.jsonValue(),
    fc.array(fc.oneof(value, fc.tuple(fc.nat(), fc.constantFrom('t', '#c'), value))),
  )
  await fc.assert(
    fc.property(body, (body) => {
      const names = ['votesa', 'wantsa']
      const parts = new Map(names.map((name) => [name, { incarnation: 1, part: 1, body }]))
      const entry = { start: 1, incarnation: 1, parts, versions: new Map(names.map((name) => [name, 1])) }
      const votes = new VotesReader()
      const wants = new TargetSubscriber()
      votes.read(entry, true, 0)
      for (const id of wants.read(entry)) wants.get(id)
      expect([0, 1, 2, 3]).toContain(votes.state('t'))
      expect(typeof (votes.detail('t')?.reason ?? '')).toBe('string')
    }),
    { numRuns: 200 },
  )
})
