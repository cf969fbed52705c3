import { refuseOveruse } from './overuse.ts'

const NOW = Date.parse('2026-03-01T12:00Z')
const DRAIN = { target: { kind: 'site', site: 'fra' }, action: 'drain', reason: 'weekly patching', createdAt: NOW }

test.each([
  ['ann', 6000, 'the platform'],
  ['ann (team shop)', 800, 'teams'],
])('the bookings of %s have a limit of their own, which refuses no drain that begins now', (author, length, whose) => {
  const times = { startsAt: NOW + 1000, expiresAt: NOW + 2000 }
  const booking = { ...DRAIN, ...times, author, id: '0123456789' }
  const bookedSet = (count) => {
    const planned = Array.from({ length: count }, (_, i) => ({ ...booking, id: `${1e9 + i}` }))
    return { inForce: [], planned, set: { made: new Map(planned.map((made) => [made.id, made])) } }
  }
  expect(() => refuseOveruse(bookedSet(length / 2), booking, [])).not.toThrow()
  expect(() => refuseOveruse(bookedSet(length), booking, [])).toThrow(`too many bytes in the bookings of ${whose}`)
  expect(() => refuseOveruse(bookedSet(6000), { ...DRAIN, author }, [])).not.toThrow()
})

describe('bookings of a team that have begun', () => {
  const author = 'ann (team shop)'
  const makeMany = (length, firstId, fields) =>
    Array.from({ length }, (_, i) => ({ ...DRAIN, author, id: `${firstId + i}`, ...fields }))
  const begun = makeMany(6000, 1e9, { createdAt: NOW - 2000, startsAt: NOW - 1000, expiresAt: NOW + 1000 })
  const holding = (inForce) => ({
    inForce,
    planned: [],
    set: { made: new Map(inForce.map((made) => [made.id, made])) },
  })

  test.each([author, 'bob (team mail)'])('block no drain of %s', (asker) => {
    expect(() => refuseOveruse(holding(begun), { ...DRAIN, author: asker }, [])).not.toThrow()
  })

  test('still take the room of bookings', () => {
    const booking = { ...DRAIN, author, startsAt: NOW + 1000 }
    expect(() => refuseOveruse(holding(begun), booking, [])).toThrow('bytes in the bookings of teams')
  })

  test('make no room for a drain that replaces them', () => {
    const drains = makeMany(200, 2e9)
    const replace = (replaced) => () => refuseOveruse(holding([...begun, ...drains]), { ...DRAIN, author }, [replaced])
    expect(replace(begun[0])).toThrow('too many overrides of teams')
    expect(replace(drains[0])).not.toThrow()
  })
})
