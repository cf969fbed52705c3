import { decide } from '../decide.ts'
import { fixture, placedAt, served } from '../testing/fixtures.ts'

const UP = { a: ['U'], b: ['U'], c: ['U'], d: ['U'] }

function answered(client, pools = {}, ...following) {
  const steps = [{ kind: 'nearest', neighbours: [[1, 3]] }, ...following]
  const { service, health } = fixture({ ...UP, ...pools }, { steps })
  return served(decide(service, 'ipv4', client, health))
}

test('neighbours share the clients that have one of them first, even if their class does not list the other', () => {
  expect(answered(placedAt(1, 3, 0))).toEqual(['b1', 'd1'])
  expect(answered(placedAt(3, 0, 2))).toEqual(['b1', 'd1'])
  expect(answered(placedAt(0, 1, 3))).toEqual(['a1'])
})

test('neighbours share the clients of a site that has failed', () => {
  expect(answered(placedAt(0, 3, 2), { a: ['D'] })).toEqual(['b1', 'd1'])
})

test('the clients of a failed site go to its neighbour, and only then to the next site', () => {
  expect(answered(placedAt(1, 2, 0), { b: ['D'] })).toEqual(['d1'])
  expect(answered(placedAt(1, 2, 0), { b: ['D'], d: ['D'] })).toEqual(['c1'])
})

test('a client in geo.networks keeps the order of its entry among neighbours', () => {
  expect(answered({ ...placedAt(3, 1), rule: 0 })).toEqual(['d1'])
})

test('the next step chooses among neighbours', () => {
  expect(answered(placedAt(1, 3), {}, { kind: 'failover', tiers: [[0], [3]], trickle: 0 })).toEqual(['d1'])
})
