import fc from 'fast-check'
import { authorInTeam, findOverflow, SharedUsage, teamOfAuthor } from './caller-limits.ts'

function takeAll(usage: SharedUsage, caller: string, limit: number): number {
  while (usage.findOveruse('seats', caller, 1, limit) === undefined) usage.add('seats', caller, 1)
  return usage.of('seats', caller)
}

test('a caller that takes all it can leaves half of the limit to the next one', () => {
  const usage = new SharedUsage()
  expect(['a', 'b', 'c'].map((caller) => takeAll(usage, caller, 100))).toEqual([100, 50, 25])
  expect(usage.findOveruse('seats', 'c', 1, 100)).toBe(
    'too many seats: this caller would have 26, and its limit is 25 (100, less half of the 150 of other callers)',
  )
  expect(usage.findOveruse('seats', 'a', 0, 100)).toBeUndefined()
  expect(usage.findOveruse('tables', 'a', 100, 100)).toBeUndefined()
  usage.add('seats', 'a', -100)
  expect(takeAll(usage, 'c', 100)).toBe(75)
})

test('callers get all that fits into the limit together, and never twice the limit', async () => {
  const requests = fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c', 'd'), fc.integer({ min: 1, max: 60 })))
  await fc.assert(
    fc.property(requests, (all) => {
      const usage = new SharedUsage()
      let total = 0
      for (const [caller, amount] of all) {
        if (usage.findOveruse('seats', caller, amount, 100) === undefined) {
          usage.add('seats', caller, amount)
          total += amount
        } else expect(total + amount).toBeGreaterThan(100)
      }
      expect(total).toBeLessThan(200)
    }),
  )
})

test('the overflow is the last items of the callers that hold the most', () => {
  const overflow = (room: number, sizeOf?) => [
    ...findOverflow(['a1', 'a2', 'a3', 'a4', 'b1', 'b2', 'c1'], room, (item) => item[0], sizeOf),
  ]
  expect(overflow(7)).toEqual([])
  expect(overflow(5)).toEqual(['a4', 'a3'])
  expect(overflow(3)).toEqual(['a4', 'a3', 'b2', 'a2'])
  expect(overflow(10, (item) => (item === 'c1' ? 9 : 1))).toEqual(['c1'])
})

test('more members of a team get no more of a limit, and push out nobody else', () => {
  const usage = new SharedUsage()
  const members = ['a', 'b'].map((name) => authorInTeam(name, 'shop'))
  takeAll(usage, members[0], 100)
  expect(usage.findOveruse('seats', members[1], 1, 100)).toContain('would have 101')
  expect([...findOverflow([...members, 'c'], 2, (author) => author)]).toEqual([members[1]])
})

test('an author names its team and fits into 200 characters, whatever the member is called', async () => {
  const name = fc.oneof(fc.string({ maxLength: 200, size: 'max' }), fc.constant('a (team other)'))
  const property = fc.property(name, fc.stringMatching(/^[A-Za-z0-9][\w.-]{0,62}$/), (member, team) => {
    const author = authorInTeam(member, team)
    return teamOfAuthor(author) === team && author.length <= 200
  })
  await fc.assert(property)
})
