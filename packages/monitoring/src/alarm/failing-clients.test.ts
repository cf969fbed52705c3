import fc from 'fast-check'
import { FailingClients } from './failing-clients.ts'

function step(clients, state, { service = 'web', elapsedMs = 0, ...more } = {}) {
  clients.step(new Map([[service, { groups: [{ family: 'ipv4', state, ...more }] }]]), [service], elapsedMs)
  return clients.all[0]
}

test.each([
  ['the same clients', {}, true],
  ['a new fence', { area: 'country:DE' }, true],
  ['a new family', { family: 'ipv6' }, false],
  ['a new view', { viewer: 'eu' }, false],
  ['a new service', { service: 'api' }, false],
  ['an address that was reached before', { service: 'api', failure: { wasReached: true } }, true],
])('after a restart, a failure of %s is one of served clients: %j, %s', (_, more, wasServed) => {
  const before = new FailingClients(undefined)
  step(before, 'passing')
  const after = new FailingClients(JSON.parse(JSON.stringify(before.takeUnsaved())))
  expect(step(after, 'failing', more).wasServed).toBe(wasServed)
})

test('a server that restarts every 20 s still raises the alarm', () => {
  let saved: unknown
  const lives = [1, 2].map(() => {
    const clients = new FailingClients(saved)
    step(clients, 'failing')
    const { timer } = step(clients, 'failing', { elapsedMs: 20_000 })
    saved = clients.takeUnsaved()
    return timer.isFiring
  })
  expect(lives).toEqual([false, true])
})

test('nothing is saved again while nothing changes, and a removed service is forgotten', () => {
  const clients = new FailingClients(undefined)
  step(clients, 'passing')
  clients.takeUnsaved()
  step(clients, 'passing')
  expect(clients.takeUnsaved()).toBeUndefined()
  clients.adopt(new Set(), [])
  expect(JSON.stringify(clients.takeUnsaved())).not.toContain('web')
})

test('a damaged state file counts as an empty one', async () => {
  await fc.assert(
    fc.property(fc.record({ served: fc.jsonValue(), timers: fc.jsonValue() }), (saved) => {
      expect(step(new FailingClients(saved), 'failing')).toMatchObject({ wasServed: false, timer: { failedMs: 0 } })
    }),
  )
})
