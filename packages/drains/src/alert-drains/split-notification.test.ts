import fc from 'fast-check'
import { NotificationSplitter } from './split-notification.ts'

/** The value of a text, put together from its pieces. */
function parseInPieces(text: string, size: number) {
  const splitter = new NotificationSplitter()
  const pieces = []
  for (let at = 0; at < text.length; at += size) pieces.push(...splitter.split(text.slice(at, at + size)))
  const cut = pieces.map((piece) => JSON.parse(piece))
  const outer = JSON.parse(splitter.rest)
  for (const list of Object.values(Object(outer)).filter(Array.isArray)) {
    for (const [i, element] of list.entries()) if (element?.constructor === Object) list[i] = cut[element.cut]
  }
  return outer
}

function outcomeOf(parse) {
  try {
    return JSON.stringify(parse())
  } catch {
    return 'not JSON'
  }
}

test('the pieces of a notification have what JSON.parse reads from the whole, also if it is damaged', async () => {
  const tricky = fc.string({ unit: fc.constantFrom(...'{}[]"\\,: a') })
  const alert = fc.dictionary(tricky, fc.oneof(tricky, fc.jsonValue({ maxDepth: 2 })))
  const body = fc.record({ before: fc.jsonValue(), alerts: fc.array(fc.oneof(alert, fc.jsonValue())), after: tricky })
  const damage = fc.option(fc.tuple(fc.nat(), fc.nat(3), tricky))
  await fc.assert(
    fc.property(body, damage, fc.integer({ min: 1, max: 50 }), (value, damaged, size) => {
      const whole = JSON.stringify(value)
      const [place, length, inserted] = damaged ?? [0, 0, '']
      const at = place % whole.length
      const text = whole.slice(0, at) + inserted + whole.slice(at + length)
      expect(outcomeOf(() => parseInPieces(text, size))).toBe(outcomeOf(() => JSON.parse(text)))
    }),
    { numRuns: 500 },
  )
})
