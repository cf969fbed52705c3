import assert from 'node:assert/strict'
import fc from 'fast-check'
import { FILE_LENGTH_MAX, readDaysPart } from './days-part.ts'

test('any body reads as a part with numbers and strings in their places', async () => {
  const any = fc.jsonValue({ maxDepth: 2 })
  const listOf = (element) => fc.oneof(any, fc.array(fc.oneof(any, element)))
  const text = fc.oneof(any, fc.string())
  const body = fc.record({
    has: listOf(listOf(fc.integer())),
    request: fc.oneof(any, fc.record({ id: text, to: text, days: listOf(fc.integer()) })),
    responses: listOf(fc.record({ id: text, files: listOf(fc.string()) })),
  })
  await fc.assert(
    fc.property(fc.oneof(any, body), (given) => {
      const { has, request = { id: '', to: '', days: [] }, responses } = readDaysPart(given)
      const numbers = [...has.keys(), ...[...has.values()].flatMap(Object.values), ...request.days]
      const texts = [request.id, request.to, ...responses.flatMap(({ id, files }) => [id, ...files])]
      assert.ok(numbers.every(Number.isFinite) && texts.every((text) => typeof text === 'string'))
    }),
  )
})

test('what is beyond the limits is dropped', () => {
  const many = (make) => Array.from({ length: 1000 }, (_, i) => make(i))
  const { has, request, responses } = readDaysPart({
    has: many((day) => [day, 1, 0, 0]),
    request: { id: 'a', to: 'b', days: many((day) => day) },
    responses: many(() => ({ id: 'a', files: ['x'.repeat(FILE_LENGTH_MAX + 1), ...many(() => 'x')] })),
  })
  const [{ files }] = responses
  expect([has.size, request.days.length, responses.length, files.length, files[0]]).toEqual([400, 64, 16, 64, ''])
  expect(readDaysPart({ request: { id: 'a'.repeat(1001), to: 'b', days: [] } }).request).toBeUndefined()
})
