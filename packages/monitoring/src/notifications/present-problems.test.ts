import { passTogether, TestServer } from '../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { ALERTMANAGER, failed, HOOK, World } from '../testing/paging-world.ts'
import { PresentProblems } from './present-problems.ts'

/** The problems of a real fleet go to the notifiers of a world. */
function open(target = HOOK, names = ['sin']) {
  const memory = new SharedMemory()
  const servers = names.map((name) => new TestServer(name, [memory]))
  const server = servers[0]
  const world = Object.assign(new World(), { target })
  const present = new PresentProblems(server.fleet, 'sin/sin')
  for (const member of servers) member.see('up', 'up')
  const pass = async (seconds, running = servers) => {
    for (let i = 0; i < seconds; i += 2) {
      await passTogether(2, ...running)
      world.problems = present.list([], world.incidents)
      await world.pass(2)
    }
  }
  const report = (kind, ...subjects) =>
    server.fleet.problems.set(
      kind,
      subjects.map((subject) => ({
        level: 'warn',
        subject,
        about: subject.startsWith('web') ? { services: ['web'] } : { zones: [subject] },
        message: `${subject} is broken`,
      })),
    )
  return { server, servers, world, pass, report }
}

const TICKETS = { ...HOOK, problems: 'ticket' }

test('a problem is a ticket after a minute, once, and is then resolved', async () => {
  const { world, pass, report } = open(TICKETS)
  report('delegation', 'a.example')
  await pass(58)
  expect(world.notifications).toEqual([])
  await pass(1200)
  report('delegation', 'a.example', 'b.example')
  await pass(100)
  report('delegation')
  await pass(100)
  expect(
    world.notifications.map(
      ({ kind, severity, text }) => `${kind} ${severity} ${text.split(' What to do: Fix the records')[0]}`,
    ),
  ).toEqual([
    'delegation ticket New: a.example is broken (from sin/sin).',
    'delegation ticket New: b.example is broken (from sin/sin).',
    'delegation ticket Resolved: problem delegation has ended. It was: a.example is broken (from sin/sin).',
  ])
})

test.each([
  [HOOK, 'delegation', 'zone', 0],
  [HOOK, 'lapsed_endpoints_answered', 'web', 1],
  [{ ...TICKETS, services: ['web'] }, 'source_failing', 'web/fra/asg', 1],
  [{ ...TICKETS, services: ['api'] }, 'source_failing', 'web/fra/asg', 0],
  [{ ...TICKETS, services: ['web'] }, 'delegation', 'zone', 0],
])('the receiver %j gets the problem %s of %s %i times', async (target, kind, subject, count) => {
  const { world, pass, report } = open(target)
  world.otherTargets = [ALERTMANAGER]
  report(kind, subject)
  await pass(100)
  expect(world.notifications).toHaveLength(count)
})

test('a lasting overload has a page of its own, although another pool of its site has paged as unreliable', async () => {
  const { server, world, pass } = open()
  const of = (service, level) => ({
    level,
    subject: `${service}/fra`,
    about: { services: [service] },
    message: service,
  })
  const found = [of('api', 'error'), of('mail', 'error'), of('web', 'warn'), of('cart', 'warn')]
  for (const count of [1, 2, 3, 4]) {
    server.fleet.problems.set('pool_unreliable', found.slice(0, count))
    await pass(60)
  }
  expect(world.notifications.map(({ text }) => text.split('.')[0])).toEqual(['New: api', 'New: web'])
})

test('each lost server has a ticket of its own at Alertmanager', async () => {
  const { server, world, pass } = open({ ...ALERTMANAGER, problems: 'ticket' }, ['sin', 'ams'])
  await pass(10)
  await pass(80, [server])
  expect(world.posted[0].labels).toMatchObject({
    alertname: 'WindroseWitnessLost',
    subject: 'ams/ams',
    severity: 'ticket',
  })
})

test('a cut that seems to end for a moment is one alert, which ends when the control servers have had time to object', async () => {
  const { server, world, pass } = open()
  for (const isCut of [true, false, true, false]) {
    server.isCut = isCut
    await pass(4)
  }
  expect(world.received).toEqual(['ns1: cut_off down'])
  await pass(10)
  expect(world.received).toEqual(['ns1: cut_off down', 'ns1: cut_off up'])
})

test('a server that has lost both other vantages sends one page about itself, and calls no site down', async () => {
  const { server, world, pass } = open(HOOK, ['sin', 'ams', 'ord'])
  await pass(10)
  await pass(60, [server])
  expect(world.notifications).toEqual([])
  world.isInMinority = true
  world.down('ord')
  await pass(4, [server])
  world.incidents = [{ ...world.incidents[0], site: 'ams', services: [failed('web', 0)] }, ...world.incidents]
  await pass(60, [server])
  world.worsen('api')
  await pass(600, [server])
  expect(world.notifications).toMatchObject([
    {
      kind: 'isolated',
      subject: 'sin',
      severity: 'page',
      text: expect.stringMatching(/^New: sin cannot reach ams and ord /),
    },
  ])
  world.worsen('shop', { joinedAt: world.time })
  await pass(14, [server])
  expect(world.notifications[1].text).toContain('cannot reach ams and ord (shop/ams: timeout)')
  await pass(10)
  expect(world.received.at(-1)).toBe('ns1: isolated up')
})

test.each([
  ['is neither resolved nor sent again if it is found again', ['zone'], []],
  ['is resolved if the restart has repaired it', [], ['ns1: delegation up']],
])('after a restart, a problem %s', async (_, subjects, received) => {
  const before = open(TICKETS)
  before.report('delegation', 'zone')
  await before.pass(100)
  const { world, pass, report } = open(TICKETS)
  Object.assign(world, { time: 0, alive: ['ns1'], knowsEnd: true })
  await world.notifiers.get('ns1').recall(Promise.resolve(before.world.sent.get('ns1')))
  await pass(100)
  expect(world.firing.get('ns1').size).toBe(1)
  report('delegation', ...subjects)
  await pass(200)
  expect(world.received).toEqual(received)
})

test('the server of a drained site causes no ticket, and causes one if it is still lost after the drain', async () => {
  const { server, world, pass } = open(TICKETS, ['sin', 'fra'])
  const { fleet } = server
  const createdAt = fleet.clock.timeMs()
  const target = { kind: 'site', site: 'fra' }
  const drain = { id: 'a', target, action: 'drain', reason: 'power', author: 'ann', createdAt }
  await fleet.change(fleet.overrides, { made: [{ ...drain, expiresAt: createdAt + 600_000 }] })
  await pass(10)
  await pass(630, [server])
  expect(fleet.problems.all.map(({ kind }) => kind)).toContain('witness_lost')
  expect(world.notifications).toEqual([])
  await pass(60, [server])
  expect(world.notifications.map(({ kind }) => kind)).toEqual(['witness_lost'])
})

async function loseOnlyStore(...sites) {
  const { server, world, pass } = open(HOOK, ['sin', 'ams', 'ord'])
  await pass(10)
  await pass(20, [server])
  const { problems, clock } = server.fleet
  problems.set('stores_lost', [{ level: 'error', subject: 'redis', about: {}, message: 'lost' }])
  problems.set = () => {}
  Object.assign(world, { isInMinority: true, aheadMs: clock.timeMs() - world.time })
  const incidents = []
  for (const site of sites) {
    world.down(site)
    incidents.push(world.incidents[0])
    world.incidents = incidents
    await pass(4, [server])
  }
  await pass(100, [server])
  return world.received
}

test('a site that takes the only store with it is named, and the survivor is not', async () => {
  expect(await loseOnlyStore('ams')).toEqual(['ns1: ams down'])
})

test('a server that loses its store and two sites pages about itself', async () => {
  expect(await loseOnlyStore('ams', 'ord')).toEqual(['ns1: isolated down'])
})
