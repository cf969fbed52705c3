import fc from 'fast-check'
import { editsAfter, joinLists } from './edits.ts'
import { isSourceList, SOURCE_LIMITS, type SourceList } from './source-list.ts'

/** The version that a server makes of `known` for a message. */
function edit(known, at, { add = [], remove = [], cleared = [] }, server = 'a/a') {
  const before = (known?.endpoints ?? []).map(({ address }) => address)
  const left = before.filter((address) => !remove.includes(address) && !cleared.includes(Number(address.includes(':'))))
  const endpoints = [...new Set([...left, ...add])].map((address) => ({ address }))
  const list = { service: 'web', site: 'fra', source: 'update:k', endpoints, at, writtenAt: at, server, author: '' }
  return {
    ...list,
    edits: editsAfter(known, { named: [...add, ...remove], cleared, replaced: add.length > 0 ? remove : [] }, list, 0),
  }
}
const addressesOf = ({ endpoints }) => endpoints.map(({ address }) => address).sort()

test('servers that took messages apart end with the list of one server that took them all, in any order of joining', async () => {
  const some = fc.uniqueArray(fc.constantFrom('192.0.2.1', '192.0.2.2', '192.0.2.3', '2001:db8::1'), { maxLength: 2 })
  const message = fc.record({
    add: some,
    remove: some,
    cleared: fc.subarray([0, 1], { maxLength: 1 }),
    server: fc.nat(2),
    hears: fc.nat(5),
  })
  await fc.assert(
    fc.property(fc.array(message, { minLength: 1 }), (messages) => {
      const lists = []
      let alone: SourceList | undefined
      for (const [i, { server, hears, ...change }] of messages.entries()) {
        const own = lists[server]
        const other = lists[hears]
        const known = own && other ? joinLists(own, other, `s/${server}`) : (own ?? other)
        lists[server] = edit(known, 100 * (i + 1), change, `s/${server}`)
        alone = edit(alone, 100 * (i + 1), change)
      }
      const all = lists.filter(Boolean)
      const [first, other] = [all, all.toReversed()].map((order, i) =>
        order.reduce((a, b) => joinLists(a, b, `j/${i}`)),
      )
      expect([addressesOf(first), addressesOf(other), isSourceList(first)]).toEqual([
        addressesOf(alone),
        addressesOf(alone),
        true,
      ])
      expect([first.edits.replaced, other.edits.replaced]).toEqual([alone.edits.replaced, alone.edits.replaced])
      // Otherwise servers would make new versions for ever.
      expect([first, other]).toContain(joinLists(first, other, 'j/2'))
    }),
    { numRuns: 300 },
  )
})

test('a version without edits replaces all earlier changes, and no later one', () => {
  const { edits: _, ...whole } = edit(undefined, 200, { add: ['192.0.2.2'] })
  const edited = edit(edit(undefined, 100, { add: ['192.0.2.1'] }), 300, { add: ['192.0.2.3'] })
  expect(addressesOf(joinLists(whole, edited, 'b/b'))).toEqual(['192.0.2.2', '192.0.2.3'])
})

test('old removals and those past the limit are forgotten, and an older version still cannot undo them', () => {
  const first = edit(undefined, 1, { add: ['192.0.2.1', '192.0.2.2'] })
  const removed = edit(first, 2, { remove: ['192.0.2.1'] })
  const many = Array.from({ length: SOURCE_LIMITS.removedAddresses }, (_, i) => `10.0.${i >> 8}.${i & 255}`)
  for (const later of [edit(removed, 3, { remove: many }), edit(removed, 31 * 86_400_000, {})]) {
    expect(later.edits.at['192.0.2.1']).toBeUndefined()
    expect(addressesOf(joinLists(first, later, 'b/b'))).toEqual(['192.0.2.2'])
  }
})
