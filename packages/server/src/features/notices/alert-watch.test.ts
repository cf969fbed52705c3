import { TestServer } from '../../../../fleet/src/testing/fleet.ts'
import { AlertWatch } from './alert-watch.ts'

test('a problem that a restart has repaired gets its end, but not before the checks have had time to fail', async () => {
  const server = new TestServer('ns1', [])
  const watch = new AlertWatch(server.fleet, 'ns1/ns1')
  const poll = () => watch.poll([], ['endpoints_unconfirmed:fra', 'cut_off:ns1/ns1', 'cut_off:ns2/ns2']).alerts
  server.see('up', 'up')
  await server.pass(10)
  expect(poll()).toEqual([])
  await server.pass(140)
  expect(poll()).toMatchObject([
    { kind: 'endpoints_unconfirmed', subject: 'fra', incident: { site: '', upAt: expect.any(Number) } },
    { kind: 'cut_off', subject: 'ns1/ns1', incident: { site: '', upAt: expect.any(Number) } },
  ])
})

test('a server does not end a problem that another one has just found', async () => {
  const server = new TestServer('ns1', [])
  const watch = new AlertWatch(server.fleet, 'ns1/ns1')
  server.see('up', 'up')
  await server.pass(150)
  expect(watch.poll([], ['endpoints_unconfirmed:fra']).alerts).toEqual([])
})

test('while an endpoint of the site has never had a vote, only the server that has reported a problem ends it', async () => {
  const server = new TestServer('ns1', [])
  const watch = new AlertWatch(server.fleet, 'ns1/ns1')
  const topics = ['endpoints_unconfirmed:fra']
  server.see('none', 'up')
  watch.poll([], topics)
  await server.pass(150)
  expect(watch.poll([], topics).alerts).toEqual([])
  expect(watch.poll([], topics, topics).alerts).toMatchObject([
    { subject: 'fra', incident: { upAt: expect.any(Number) } },
  ])
})

test('a cut that seems to end for a moment is one alert, which ends when the control servers have had time to object', async () => {
  const server = new TestServer('ns1', [])
  const watch = new AlertWatch(server.fleet, 'ns1/ns1')
  const after = async (seconds, isCut) => {
    server.isCut = isCut
    server.see('up', 'up')
    await server.pass(seconds)
    return watch.poll([], []).alerts.map(({ incident }) => [incident.id, incident.upAt])
  }
  const [[id]] = await after(4, true)
  expect(await after(4, false)).toEqual([[id, undefined]])
  expect(await after(4, true)).toEqual([[id, undefined]])
  expect(await after(10, false)).toEqual([[id, expect.any(Number)]])
})

test('a server that has lost its disk does not end its cut before a control server has answered', async () => {
  const server = new TestServer('ns1', [])
  const watch = new AlertWatch(server.fleet, 'ns1/ns1')
  const poll = () => watch.poll([], ['cut_off:ns1/ns1']).alerts
  const stats = jest.spyOn(server.fleet.prober, 'stats').mockReturnValue({ isUntested: true })
  server.see('up', 'up')
  poll()
  await server.pass(150)
  expect(poll()).toEqual([])
  stats.mockRestore()
  expect(poll()).toMatchObject([{ kind: 'cut_off', incident: { upAt: expect.any(Number) } }])
})
