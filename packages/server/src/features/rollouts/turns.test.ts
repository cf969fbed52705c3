import { Turns } from './turns.ts'

const done = (team, generation) => ({
  id: `r${generation}`,
  team,
  generation,
  at: 0,
  agreed: [],
  doneAt: 1,
  parent: null,
})
const ledger = [done('shop', 2), done('mail', 1)]
const view = (waiting, now = 0) => ({ ledger, self: 'fra/ns1', peers: [{ server: 'iad/ns2', waiting }], now })

test.each([
  ['the platform', 'mail', {}, false],
  ['a team that has waited longer since its last rollout', 'shop', { team: 'mail' }, false],
  ['a team that has never applied', 'mail', { team: 'new' }, false],
  ['a team that has applied later', 'mail', { team: 'shop' }, true],
  ['a team that was just refused', 'shop', { team: 'mail', isLast: true }, true],
  ['the same team, at a server with a later name', 'shop', { team: 'shop' }, true],
])('while %s waits elsewhere, the turn of %s is due: %j %s', (_, team, other, isDue) => {
  const turns = new Turns()
  expect(turns.isDue(turns.join(team, 0), view([other]))).toBe(isDue)
})

test('a server that never takes its turn holds the others for half a minute', () => {
  const turns = new Turns()
  const waiter = turns.join('shop', 0)
  expect([0, 29_000, 30_000].map((now) => turns.isDue(waiter, view([{}], now)))).toEqual([false, false, true])
})

test('a team whose request came to nothing goes last for a while', () => {
  const turns = new Turns()
  turns.leave(turns.join('mail', 0), false, 0)
  const [mail, shop] = [turns.join('mail', 1000), turns.join('shop', 1000)]
  expect([mail, shop].map((waiter) => turns.isDue(waiter, view([])))).toEqual([false, true])
  expect(turns.join('mail', 31_000).isLast).toBeUndefined()
})
