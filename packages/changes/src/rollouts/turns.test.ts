import { RolloutTurns, WAITING_MAX } from './turns.ts'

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
  const turns = new RolloutTurns()
  expect(turns.isDue(turns.join(team, 0), view([other]))).toBe(isDue)
})

test('a server that never takes its turn holds the others for half a minute', () => {
  const turns = new RolloutTurns()
  const waiter = turns.join('shop', 0)
  expect([0, 29_000, 30_000].map((now) => turns.isDue(waiter, view([{}], now)))).toEqual([false, false, true])
})

test('a team whose request came to nothing goes last for a while', () => {
  const turns = new RolloutTurns()
  turns.leave(turns.join('mail', 0), false, 0)
  const mail = turns.join('mail', 1000)
  const shop = turns.join('shop', 1000)
  expect([mail, shop].map((waiter) => turns.isDue(waiter, view([])))).toEqual([false, true])
  expect(turns.join('mail', 31_000).isLast).toBeUndefined()
})

test('of teams that have never applied, the first by name goes first, and of one team, the first server by name', () => {
  const isDue = (team, other, self = 'fra/ns1') => {
    const turns = new RolloutTurns()
    return turns.isDue(turns.join(team, 0), { ...view([{ team: other }]), self })
  }
  expect([isDue('a', 'b', 'sin/ns3'), isDue('b', 'a'), isDue('a', 'a', 'sin/ns3')]).toEqual([true, false, false])
})

test('nobody is due while a rollout runs', () => {
  const turns = new RolloutTurns()
  const running = { ...done('shop', 3), doneAt: undefined }
  expect(turns.isDue(turns.join(undefined, 0), { ...view([]), ledger: [running, ...ledger] })).toBe(false)
})

test('a rollout that lost at once was no turn', () => {
  const turns = new RolloutTurns()
  const lost = { ...done('mail', 3), doneAt: undefined, dropped: { lostTo: 'r2' } }
  expect(turns.isDue(turns.join('mail', 0), { ...view([{ team: 'shop' }]), ledger: [lost, ...ledger] })).toBe(true)
})

test('the wait for another server begins again after each rollout, and after nobody was ahead', () => {
  const turns = new RolloutTurns()
  const waiter = turns.join('shop', 0)
  const next = [done('mail', 3), ...ledger]
  const isDueAt = (now, waiting = [{}]) => turns.isDue(waiter, { ...view(waiting, now), ledger: next })
  turns.isDue(waiter, view([{}], 0))
  expect([isDueAt(30_000), isDueAt(50_000, []), isDueAt(79_999), isDueAt(80_000)]).toEqual([false, true, false, true])
})

test('a rollout ends the penalty of a team, and the platform never has one', () => {
  const turns = new RolloutTurns()
  for (const [team, hasBegun] of [
    ['mail', false],
    ['mail', true],
    [undefined, false],
  ])
    turns.leave(turns.join(team, 0), hasBegun, 0)
  expect([turns.join('mail', 1), turns.join(undefined, 1)]).toEqual([{ team: 'mail' }, {}])
})

test('the limit of waiting requests is for each owner', () => {
  const turns = new RolloutTurns()
  for (let i = 0; i < WAITING_MAX; i++) turns.join('shop', 0)
  expect([turns.join('shop', 0), turns.join('mail', 0)]).toEqual([undefined, { team: 'mail' }])
})
