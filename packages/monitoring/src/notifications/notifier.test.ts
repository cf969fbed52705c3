import { ALERTMANAGER, failed, HOOK, HOUR, SECOND, World } from '../testing/paging-world.ts'
import { readLogEntries } from './log-entries.ts'

test('the first server sends one message when an incident begins and one when it is over', async () => {
  const world = new World()
  world.down()
  await world.pass(300)
  world.up()
  await world.pass(300)
  world.down()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up', 'ns1: fra down'])
})

test('one more message is sent when more services of a site fail later, even if nobody got the first', async () => {
  const world = new World()
  world.down()
  await world.pass(900)
  world.worsen()
  await world.pass(300)
  world.up()
  await world.pass(60)
  world.online.clear()
  world.down('iad')
  await world.pass(900)
  for (const name of world.alive) world.online.add(name)
  world.worsen()
  await world.pass(300)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra down', 'ns1: fra up', 'ns1: iad down'])
})

test('one more message is sent when a pool that had too few endpoints up loses the last one', async () => {
  const world = new World()
  const fall = (partialUntil) => {
    const services = [{ ...failed('web', world.time, partialUntil !== null), partialUntil }]
    world.incidents = world.incidents.map((incident) => ({ ...incident, services, worseAt: world.time }))
  }
  world.down()
  fall(null)
  await world.pass(900)
  fall(world.time)
  await world.pass(300)
  expect(world.notifications.map(({ text }) => text.split(': ')[1])).toEqual([
    'site fra has too few healthy endpoints for web',
    'site fra is down for web',
  ])
})

test('the next server sends the message if the first is lost, or cannot reach the receiver', async () => {
  const world = new World()
  world.online.delete('ns1')
  world.down()
  await world.pass(120)
  world.alive.shift()
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns2: fra down', 'ns2: fra up'])
})

test('a server that starts during an incident knows from the others, or from its disk, which messages were sent', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  const kept = world.sent.get('ns1')!
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  world.sent.clear()
  world.notifiers.get('ns3')!.sent.learn(JSON.parse(JSON.stringify(kept)))
  await world.pass(60)
  world.up()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test('the end of an incident is sent days later, if all servers were stopped before they could send it', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  world.up()
  world.time += 48 * HOUR
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test('a message that cannot be delivered is repeated, less and less often, until it gets through', async () => {
  const world = new World()
  world.alive.splice(1)
  world.online.clear()
  world.down()
  await world.pass(600)
  expect(world.notifiers.get('ns1')!.courier.counts).toEqual({ sent: 0, failed: 8 })
  expect(world.lines[0]).toBe('notification to hooks.example.com failed, retrying in 5 s: no route')
  expect(world.lines.at(-1)).toBe('notification to hooks.example.com failed, retrying in 160 s: no route')
  world.online.add('ns1')
  await world.pass(162)
  expect(world.received).toEqual(['ns1: fra down'])
})

test('the pages of a report tell receivers on one host apart, without the secrets of their URLs', async () => {
  const world = new World()
  world.otherTargets = ['https://chat.example.com/secret', `${HOOK.url}-2`].map((url) => ({ ...HOOK, url }))
  world.down()
  await world.pass(60)
  expect(world.pages.map(({ receiver }) => receiver)).toEqual([
    'hooks.example.com #1',
    'chat.example.com',
    'hooks.example.com #3',
  ])
})

test('a site that is back before its page was accepted gets an end, because only the response may have been lost', async () => {
  const world = new World()
  world.online.clear()
  world.down()
  await world.pass(4)
  world.up()
  for (const name of world.alive) world.online.add(name)
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra up'])
})

test('a message is sent although those for the previous incident, or for its end, could not be delivered', async () => {
  const world = new World()
  const fail = async (): Promise<void> => {
    world.online.clear()
    await world.pass(1200)
    for (const name of world.alive) world.online.add(name)
  }
  world.down()
  await fail()
  world.up()
  await world.pass(3600)
  world.down()
  await world.pass(60)
  world.up()
  await fail()
  world.down()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra up', 'ns1: fra down', 'ns1: fra down'])
})

test('a message is not repeated because the clock of a server was an hour ahead', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  const ahead = Object.entries(world.sent.get('ns1')!).map(([key, entry]) => [
    key,
    { ...entry, at: world.time + 3_600_000 },
  ])
  world.notifiers.get('ns1')!.sent.learn(Object.fromEntries(ahead))
  world.up()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test('a server that returns late in an outage sends no second message, and its end has the id of the first', async () => {
  const world = new World()
  world.alive.shift()
  world.down()
  await world.pass(3600)
  world.alive.unshift('ns1')
  world.down()
  await world.pass(120)
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns2: fra down', 'ns1: fra up'])
  expect(world.notifications[1]!.incident.id).toBe(world.notifications[0]!.incident.id)
})

test('the end of an incident describes that incident, although the site failed again before it was sent', async () => {
  const world = new World()
  world.online.delete('ns1')
  world.down()
  world.worsen('api')
  await world.pass(240)
  world.up()
  world.recorded = world.incidents
  await world.pass(2)
  world.down()
  await world.pass(26)
  world.up()
  await world.pass(120)
  const [fire] = world.recorded
  const [deploy] = world.incidents
  expect(world.received).toEqual(['ns2: fra down', 'ns2: fra up'])
  expect(world.notifications[1]).toMatchObject({
    incident: { id: fire.id, downAt: new Date(fire.downAt).toISOString(), upAt: new Date(deploy.upAt).toISOString() },
    text: 'Resolved: site fra is up again for web, api, after 4 min.',
  })
})

test.each([
  ['all services', undefined, 'api, web'],
  ['the services of its receiver', ['web', 'tax'], 'web'],
])('a server that returns late ends the whole outage, and names %s that were seen up', async (_, services, named) => {
  const world = new World()
  world.target = { ...HOOK, services }
  world.alive.shift()
  world.down()
  for (const service of ['api', 'tax']) world.worsen(service)
  await world.pass(210)
  world.up('api')
  world.recorded = world.incidents
  world.alive.unshift('ns1')
  world.down()
  await world.pass(30)
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns2: fra down', 'ns1: fra up'])
  expect(world.notifications[1].text).toMatch(new RegExp(`site fra is up again for ${named}, after 4 min\\.$`))
})

test('a server that starts does not end an outage with an incident of last week', async () => {
  const world = new World()
  world.down()
  world.up()
  world.own.set('ns1', world.incidents)
  world.alive.shift()
  world.time += 100 * HOUR
  world.down()
  await world.pass(60)
  world.alive.unshift('ns1')
  await world.pass(60)
  expect(world.received).toEqual(['ns2: fra down'])
})

test('a server that still sees harm after the end from another says so, but only once', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  world.own.set('ns2', world.incidents)
  world.isSplit = true
  world.up()
  await world.pass(4)
  world.isSplit = false
  await world.pass(1200)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up', 'ns3: fra up', 'ns2: fra down'])
})

test('a clock that is set back delays no message', async () => {
  const world = new World()
  world.online.delete('ns1')
  world.down()
  await world.pass(2)
  world.aheadMs = -HOUR
  await world.pass(32)
  expect(world.received).toEqual(['ns2: fra down'])
})

test('an entry that lists no problems gets one more page, and its end', async () => {
  const world = new World()
  world.down()
  // The first digits of the SHA-256 of the target as JSON.
  world.sent.set('old', { '05941a10/fra': { status: 'down', at: world.time } })
  await world.pass(120)
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

describe('with Alertmanager', () => {
  let world: World
  beforeEach(() => {
    world = new World()
    world.target = ALERTMANAGER
  })

  test('every server repeats an alert while it lasts, and its end not at all', async () => {
    world.down()
    await world.pass(900)
    const firing = world.posted.splice(0)
    world.up()
    const upAt = world.time
    await world.pass(900)
    const labels = { alertname: 'WindroseIncident', site: 'fra', namespace: 'prod', severity: 'page', team: 'dns' }
    for (const alert of [...firing, ...world.posted]) expect(alert.labels).toEqual(labels)
    expect(firing.filter(({ at }) => at > upAt - 17 * SECOND).map(({ from }) => from)).toEqual(world.alive)
    expect(firing.filter((alert) => 'endsAt' in alert)).toEqual([])
    expect(new Set(world.posted.map(({ endsAt }) => endsAt))).toEqual(new Set([new Date(upAt).toISOString()]))
    expect(world.posted.at(-1)!.at - upAt).toBeLessThanOrEqual(2 * SECOND)
    expect(world.lines).toHaveLength(2)
  })

  test('an alert arrives although Alertmanager was away for the first hour', async () => {
    world.online.clear()
    world.down()
    await world.pass(3600)
    world.online.add('ns3')
    await world.pass(18)
    expect(world.posted[0]).toMatchObject({ from: 'ns3' })
  })

  test('a server that is late does not fire an alert that another has ended', async () => {
    world.down()
    await world.pass(60)
    world.own.set('ns2', world.incidents)
    world.up()
    await world.pass(26)
    world.own.clear()
    await world.pass(600)
    expect(world.posted.filter(({ endsAt }) => endsAt)).toEqual([world.posted.at(-1)])
  })

  test.each([
    [300, '1'],
    [400, undefined],
  ])('an outage %i s after the end of a blip has the update %s, and so a group of its own', async (seconds, update) => {
    world.down()
    await world.pass(6)
    world.up()
    await world.pass(seconds)
    world.posted.splice(0)
    world.down()
    await world.pass(60)
    expect(new Set(world.posted.map(({ labels }) => labels.update))).toEqual(new Set([update]))
  })

  test.each([-48 * HOUR, 48 * HOUR])('alerts have the time of Alertmanager if ours is %i ms ahead', async (aheadMs) => {
    world.aheadMs = aheadMs
    const downAt = new Date(world.time).toISOString()
    world.down()
    await world.pass(60)
    world.up()
    await world.pass(2)
    expect(world.posted[0]).not.toHaveProperty('startsAt')
    expect(world.posted.at(-1)).toMatchObject({ startsAt: downAt, endsAt: new Date(world.time - 2000).toISOString() })
  })
})

test('a server takes a topic that it has sent for its own after a restart, but not after the loss of its disk', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  const saved = readLogEntries(JSON.parse(JSON.stringify(world.sent.get('ns1'))))
  world.notifiers.set('ns1', world.start('ns1'))
  await world.notifiers.get('ns1').recall(Promise.resolve(saved))
  await world.pass(10)
  const owners = () => world.alive.filter((name) => Object.values(world.sent.get(name))[0].isOwn)
  expect(owners()).toEqual(['ns1'])
  world.notifiers.set('ns1', world.start('ns1'))
  await world.pass(10)
  expect(owners()).toEqual([])
})

test('harm that stays in doubt is paged once, at its deadline, which does not run during a cut', async () => {
  const world = new World()
  world.doubted = ['site_down']
  world.down()
  await world.pass(60)
  world.phase = 'blind'
  await world.pass(600)
  world.phase = 'connected'
  await world.pass(70)
  expect(world.received).toEqual([])
  await world.pass(2)
  expect(world.notifications).toMatchObject([
    { text: expect.stringMatching(/^New, seen from ns1 only: site fra is down/) },
  ])
  await world.pass(300)
  expect(world.received).toEqual(['ns1: fra down'])
})

test.each([
  ['is cut off', { phase: 'cut' }, false],
  ['has not heard the others yet', { phase: 'starting' }, false],
  ['is cut off, and is the only one,', { phase: 'cut', isOnlyServer: true }, true],
])('a server that %s sends no news, and repeats its alerts: %s', async (_, state, repeats) => {
  const world = Object.assign(new World(), { target: ALERTMANAGER })
  world.down()
  await world.pass(30)
  Object.assign(world, state).worsen()
  world.alerts.splice(0)
  await world.pass(300)
  expect(world.alerts.map(({ labels }) => labels.update).slice(0, 1)).toEqual(repeats ? [undefined] : [])
})

test('a page waits up to 5 s until it is known where the clients went', async () => {
  const world = new World()
  world.down()
  world.worsen('web', { moved: undefined })
  await world.pass(6)
  expect(world.received).toEqual([])
  await world.pass(2)
  expect(world.received).toEqual(['ns1: fra down'])
})

test('servers whose doubt ends at the same moment still take turns', async () => {
  const world = Object.assign(new World(), { doubted: ['site_down'], delays: { ns1: 6, ns2: 6, ns3: 6 } })
  world.down()
  await world.pass(100)
  world.doubted = []
  await world.pass(100)
  expect(world.received).toEqual(['ns1: fra down'])
})

test('an alert that says that clients have no address has a label for that, until its end', async () => {
  const world = Object.assign(new World(), { target: ALERTMANAGER })
  world.down()
  await world.pass(30)
  world.worsen('tax', { unserved: [{ clients: 'tax', groups: ['ipv4 '], isCause: true }] })
  await world.pass(30)
  world.worsen('tax')
  await world.pass(60)
  world.up()
  await world.pass(2)
  const labels = world.alerts.map(({ labels, endsAt }) => `${labels.update} ${labels.harm} ${endsAt !== undefined}`)
  expect([...new Set(labels)]).toEqual([
    'undefined undefined false',
    '1 no_address false',
    'undefined undefined true',
    '1 no_address true',
  ])
})
