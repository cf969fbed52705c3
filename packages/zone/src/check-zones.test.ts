import { checkZones } from './check-zones.ts'
import { formatProblem, zoneOf } from './testing/zones.ts'

const parent = zoneOf('example.org.', 'child NS ns.test.\nown A 192.0.2.1', [['www', 1]])

test('accepts separate zones and a delegated child', () => {
  const zones = [parent, zoneOf('child.example.org.', ''), zoneOf('example.net.', '')]
  expect(checkZones(zones)).toEqual([])
})

test('accepts a zone below a delegated one that is not on this server', () => {
  expect(checkZones([parent, zoneOf('far.child.example.org.', '')])).toEqual([])
})

test('warns of a child that its parent does not delegate, with the number of records that it hides', () => {
  const problems = checkZones([zoneOf('own.example.org.', ''), parent])
  expect(problems.map(formatProblem)).toEqual([
    'zone:2: warning: the zone own.example.org. is inside example.org., which does not delegate it; ' +
      '1 of its records are at or below that name and never answered',
  ])
  expect(problems[0]!.hint).toBe('add NS records for own.example.org. to zone:2')
  expect(checkZones([parent, zoneOf('new.example.org.', '')])[0]!.message).toMatch(/does not delegate it$/)
})

test.each([
  ['www.example.org.', 'www'],
  ['example.org.', 'a.www'],
])('refuses a steered name that belongs to a child zone (%s)', (_, steered) => {
  const zone = zoneOf('example.org.', '', [[steered, 1]])
  const problems = checkZones([zone, zoneOf('www.example.org.', ''), zoneOf('org.', 'example NS ns.test.')])
  expect(problems.map(formatProblem)).toContain(
    `windrose.yaml:1: error: the steered name ${steered}.example.org. belongs to the zone www.example.org., which is served here too`,
  )
})

test('refuses a child that its parent does not delegate if the parent is signed, because its NSEC chain denies the child', () => {
  const problems = checkZones([zoneOf('own.example.org.', ''), { ...parent, isSigned: true }])
  expect(problems.map(formatProblem)).toEqual([
    'zone:2: error: the zone own.example.org. is inside example.org., which is signed and denies that it exists',
  ])
})
