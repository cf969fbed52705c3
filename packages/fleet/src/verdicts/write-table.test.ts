import assert from 'node:assert'
import fc from 'fast-check'
import { createTable } from '../table/table.ts'
import { TCP, TestServer } from '../testing/fleet.ts'

const SLOW = { ...TCP, intervalMs: 5000 }

test.each([
  ['wait for their first vote', ['none']],
  ['are failing', ['up', 'failing']],
  ['are down', ['up', 'down']],
  ['ramp up', ['up', 'down', 'up']],
  ['flap', ['up', 'down', 'up', 'down']],
])('a step writes the endpoint that has changed, and not a hundred others that %s', (_, states) => {
  const sites = Array.from({ length: 101 }, (_, i) => `s${i}`)
  const server = new TestServer('ns1', [], { sites, check: SLOW, rampMs: 60_000 })
  for (const state of states) server.see('up', ...Array(100).fill(state))
  const writes = jest.spyOn(server.fleet.verdicts.unreliable, 'isSharing')
  for (let i = 0; i < 10; i++) server.stepAfter(50)
  server.see('down')
  expect(writes.mock.calls.map(([{ index }]) => index)).toEqual([0])
})

test('after every step the table is the same as if all endpoints had been written', async () => {
  const checks = fc.constantFrom(TCP, { ...SLOW, fastIntervalMs: 1300, fall: 6 }, { ...SLOW, downAfterMs: 7300 })
  const state = fc.constantFrom('up', 'up', 'failing', 'down', 'none')
  const phase = fc.tuple(state, state, fc.integer({ min: 1, max: 1500 }))
  const holds = (check, phases) => {
    const server = new TestServer('ns1', [], { check, rampMs: 9000 })
    const { endpointIndex, verdicts } = server.fleet
    const { health } = createTable(endpointIndex.configuration)
    for (const [first, second, ms] of phases) {
      server.see(first, second)
      for (let i = 0; i < 15; i++) {
        server.stepAfter(ms)
        verdicts.writeChecked(endpointIndex, [0, 1], health)
        assert.deepEqual([...endpointIndex.table.health.cells], [...health.cells])
      }
    }
  }
  await fc.assert(fc.property(checks, fc.array(phase, { minLength: 6 }), holds), { numRuns: 50 })
})
