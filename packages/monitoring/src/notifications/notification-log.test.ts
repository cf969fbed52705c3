import { ALERTMANAGER, HOOK, problemOf, World } from '../testing/paging-world.ts'
import { ENDS_MAX } from './notification-log.ts'
import { receiverName } from './receivers/receivers.ts'

const PAGERDUTY = { ...HOOK, format: 'pagerduty' }
const KEY = `${receiverName(PAGERDUTY)}/fra`
let world: World
beforeEach(() => {
  world = Object.assign(new World(), { target: PAGERDUTY })
})

function openAlerts() {
  const last = new Map(world.events.map(({ dedup_key, event_action }) => [dedup_key, event_action]))
  return [...last.values()].filter((action) => action === 'trigger').length
}

test('an alert whose response was lost is resolved, also by another server', async () => {
  world.losesResponses = true
  world.down()
  await world.pass(10)
  expect(openAlerts()).toBe(1)
  world.losesResponses = false
  world.alive.shift()
  world.up()
  await world.pass(64)
  expect(openAlerts()).toBe(0)
})

test('both sides of a split use one key, and the updates of a side that is gone are resolved', async () => {
  world.isSplit = true
  world.down()
  const [first] = world.incidents
  for (const name of ['ns2', 'ns3']) world.own.set(name, [])
  for (const service of ['api', 'shop']) {
    await world.pass(30)
    world.worsen(service)
  }
  await world.pass(30)
  world.own.set('ns2', [{ ...first, id: 'other' }])
  await world.pass(10)
  expect(openAlerts()).toBe(3)
  Object.assign(world, { isSplit: false, own: new Map(), alive: ['ns2'] })
  world.up()
  await world.pass(64)
  expect(openAlerts()).toBe(0)
})

test.each([
  ['is not resolved', false, 1],
  ['is triggered again if a server without contact has resolved it', true, 0],
])('an alert that one server still sees %s', async (_, isSplit, atFirst) => {
  world.down()
  await world.pass(10)
  world.own.set('ns2', world.incidents)
  world.isSplit = isSplit
  world.up()
  await world.pass(120)
  expect(openAlerts()).toBe(atFirst)
  await world.pass(200)
  expect(openAlerts()).toBe(1)
  world.own.clear()
  await world.pass(10)
  expect(openAlerts()).toBe(0)
})

test.each([true, false])(
  'an alert whose only witness is gone is resolved after two minutes, if its end is sure: %s',
  async (knowsEnd) => {
    world.knowsEnd = knowsEnd
    world.down()
    for (const name of ['ns2', 'ns3']) world.own.set(name, [])
    await world.pass(200)
    world.alive.shift()
    await world.pass(116)
    expect(openAlerts()).toBe(1)
    await world.pass(10)
    expect(openAlerts()).toBe(knowsEnd ? 0 : 1)
  },
)

test('a problem that has ended beside another is news again, also just after a restart', async () => {
  Object.assign(world, { target: HOOK, alive: ['ns1'] })
  const find = (...keys) => {
    world.problems = keys.map((service) => problemOf('answers_failing', service))
    return world.pass(30)
  }
  await find('a', 'b')
  await find('a')
  world.notifiers.set('ns1', world.start('ns1'))
  await world.notifiers.get('ns1').recall(Promise.resolve(world.sent.get('ns1')))
  await find('a', 'b')
  expect(world.notifications.map(({ harms }) => harms.filter(({ isNew }) => isNew).length)).toEqual([2, 1])
})

test('an attempted alert is resolved although another server has recorded an end without knowing it', async () => {
  world.down()
  await world.pass(10)
  world.sent.set('old', { [KEY]: { status: 'up', at: world.time } })
  world.up()
  await world.pass(10)
  expect(world.events.map((event) => event.event_action)).toEqual(['trigger', 'resolve'])
  expect(openAlerts()).toBe(0)
})

test('a failover that worked is a ticket if the receiver asks, and stays one beside a later page', async () => {
  ;[world.target, ...world.otherTargets] = [HOOK, PAGERDUTY, ALERTMANAGER].map((receiver) => ({
    ...receiver,
    failovers: 'ticket',
  }))
  world.down()
  await world.pass(60)
  world.worsen('tax', { unserved: [{ clients: 'tax', groups: ['ipv4 '], isCause: true }] })
  await world.pass(60)
  world.worsen('api')
  await world.pass(60)
  world.up()
  await world.pass(60)
  expect(world.notifications.map(({ severity }) => severity)).toEqual(['ticket', 'page', 'ticket', 'page'])
  expect(world.events.flatMap(({ payload }) => payload?.severity ?? [])).toEqual(['warning', 'critical', 'warning'])
  expect(new Set(world.posted.map(({ labels }) => labels.severity))).toEqual(new Set(['ticket']))
})

test('only the newest ends are kept, and an older one from another server changes nothing', () => {
  const { sent } = world.notifiers.get('ns1')
  const ends = Array.from({ length: ENDS_MAX + 5 }, (_, i) => [`end${i}`, { status: 'up', at: 2 + i }])
  sent.learn({ open: { status: 'down', at: 1 }, ...Object.fromEntries(ends) })
  const { current } = sent
  expect(Object.keys(current).slice(0, 2)).toEqual(['open', 'end5'])
  sent.learn(Object.fromEntries(ends))
  expect(sent.current).toBe(current)
})

test('a server is retrying only until another one has delivered the notice', async () => {
  world.online.delete('ns1')
  world.down()
  for (const isRetrying of [true, false]) {
    await world.pass(20)
    expect(world.notifiers.get('ns1').isRetrying(PAGERDUTY)).toBe(isRetrying)
  }
})

test('the alerts that 0.8.0 has left open keep their keys, page nobody again, and are resolved', async () => {
  world.otherTargets = [ALERTMANAGER]
  const alerts = [
    { update: 0, harms: 'fZMe8Jvy tJr9HQHI', text: 'New: site fra is down for web' },
    { update: 1, harms: 'C28uU5md DYI78vi_', text: 'New: site fra is down for api' },
  ]
  const pages = [{ update: 1, at: world.time, own: 'C28uU5md DYI78vi_', claims: 'abcdefgh' }]
  const entry = {
    status: 'down',
    at: world.time,
    id: 'fra-1',
    services: 2,
    update: 1,
    harms: 'fZMe8Jvy tJr9HQHI C28uU5md DYI78vi_',
    alerts,
    pages,
  }
  world.sent.set('old', { [KEY]: entry, [`${receiverName(ALERTMANAGER)}/fra`]: entry })
  world.down()
  world.worsen('api')
  await world.pass(100)
  world.up()
  await world.pass(10)
  expect(world.events.map(({ event_action, dedup_key }) => `${event_action} ${dedup_key}`)).toEqual([
    'resolve windrose-eb2a6ab3a45130807c41436593a4f675-0',
    'resolve windrose-eb2a6ab3a45130807c41436593a4f675-1',
  ])
  const labels = world.alerts.map(({ labels, endsAt }) => `${labels.update} ${endsAt !== undefined}`)
  expect([...new Set(labels)]).toEqual(['undefined false', '1 false', 'undefined true', '1 true'])
})
