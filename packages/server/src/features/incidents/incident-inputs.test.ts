import type { Override } from '@windrose/health'
import { EPOCH, TestServer } from '../../../../fleet/src/testing/fleet.ts'
import type { Incident } from './incident.ts'
import { IncidentInputsReader } from './incident-inputs.ts'
import { stepIncidents } from './step-incidents.ts'

/** fra is down; the function returns the incidents at the moment. */
async function loseFra(): Promise<{ readonly server: TestServer; readonly poll: () => readonly Incident[] }> {
  const server = new TestServer('ns1', [])
  const inputs = new IncidentInputsReader(server.fleet, 'ns1/ns1')
  let incidents: readonly Incident[] = []
  const poll = () => {
    incidents = stepIncidents(incidents, { ...inputs.poll(), moves: new Map() })
    return incidents
  }
  server.see('up', 'up')
  await server.pass(10)
  expect(poll()).toEqual([])
  server.see('down', 'up')
  expect(poll()).toMatchObject([{ site: 'fra', upAt: undefined }])
  return { server, poll }
}

const FORCED: Override = {
  id: 'o1',
  target: { kind: 'site', site: 'fra' },
  action: 'down',
  reason: 'no power',
  author: 'alice',
  createdAt: EPOCH,
}

test('a site that is down is not up again because an operator forces it down', async () => {
  const { server, poll } = await loseFra()
  await server.fleet.override(FORCED)
  expect(poll()).toMatchObject([{ upAt: undefined }])
  server.see('up', 'up')
  await server.fleet.clear({ id: 'o1', by: 'alice', at: EPOCH })
  expect(poll()).toMatchObject([{ upAt: expect.any(Number), isRemoved: false }])
})

test('a site that is forced down starts no incident', async () => {
  const { server, poll } = await loseFra()
  server.see('up', 'up')
  expect(poll()).toMatchObject([{ upAt: expect.any(Number) }])
  await server.fleet.override(FORCED)
  expect(poll()).toHaveLength(1)
})

test('a site that is down and leaves the configuration was removed, not up again', async () => {
  const { server, poll } = await loseFra()
  server.reload({ sites: ['ord', 'iad'] })
  expect(poll().at(-1)).toMatchObject({ site: 'fra', upAt: expect.any(Number), isRemoved: true })
})

test('an incident lists a site as full when that is reported, and since it began', async () => {
  const server = new TestServer('ns1', [], { capacity: 50, isReported: true })
  const inputs = new IncidentInputsReader(server.fleet, 'ns1/ns1')
  server.see('up', 'up')
  server.loads = { fra: 70, iad: 70 }
  await server.answer(25, 60)
  const { at, full } = inputs.poll()
  expect(full).toEqual([])
  await server.answer(25, 180)
  expect(inputs.poll().full.map(({ site, since }) => [site, since <= at])).toEqual([
    ['fra', true],
    ['iad', true],
  ])
})
