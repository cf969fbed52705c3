import { NotificationRefused } from '@windrose/core'
import { ALERTMANAGER, HOOK, World } from '../testing/paging-world.ts'

let world: World
beforeEach(() => {
  world = new World()
})

const newsOf = ({ harms }) => harms.flatMap(({ kind, clients, isNew }) => (isNew ? `${kind} ${clients}` : []))
const unserved = (clients, groups, isCause = true) => ({ unserved: [{ clients, groups, isCause }] })

test('a site whose thousand services fail within a minute makes four messages, which name each once', async () => {
  world.down()
  for (let n = 0; n < 1000; n++) {
    world.worsen(`service${n}`)
    if (n % 40 === 0) await world.pass(2)
  }
  await world.pass(120)
  expect(world.notifications.map(({ update }) => update)).toEqual([0, 1, 2, 3])
  expect(world.notifications.flatMap(newsOf)).toHaveLength(1001)
  expect(Math.max(...world.notifications.map(({ text }) => text.length))).toBeLessThan(500)
})

test('clients who lose their last address come first, and their partial recovery is no news', async () => {
  world.down()
  await world.pass(2)
  world.worsen('api')
  world.worsen('tax', unserved('tax', ['ipv4', 'ipv6']))
  await world.pass(22)
  expect(world.notifications[1].text).toMatch(
    /^New: no healthy address for tax; site fra is down for tax, api: timeout\./,
  )
  world.worsen('tax', unserved('tax over IPv6', ['ipv6']))
  world.worsen('api', unserved('api', ['ipv4'], false))
  await world.pass(120)
  expect(world.notifications).toHaveLength(2)
})

test.each([false, true])('a service that fails again in an open incident is news, restarted: %s', async (restarts) => {
  world.down()
  world.worsen()
  await world.pass(60)
  world.up('api')
  await world.pass(60)
  for (const name of restarts ? world.alive : []) world.notifiers.set(name, world.start(name))
  await world.pass(4)
  world.worsen()
  await world.pass(120)
  expect(world.notifications.map(newsOf)).toEqual([['down web', 'down api'], ['down api']])
})

async function flap(minutes) {
  for (let minute = 0; minute < minutes; minute++) {
    world.down()
    await world.pass(10)
    world.up()
    await world.pass(50)
  }
}

test('a pool that fails every minute is called flapping at its third time, and then stays open until 15 minutes after its last failure', async () => {
  await flap(60)
  const kinds = () =>
    world.notifications.map(({ status, text }) => (text.includes('It is flapping') ? 'flapping' : status))
  expect(kinds()).toEqual(['down', 'up', 'down', 'up', 'flapping'])
  await world.pass(800)
  expect(kinds()).toHaveLength(5)
  await world.pass(200)
  expect(kinds().slice(5)).toEqual(['up'])
  expect(new Set(world.notifications.slice(4).map(({ incident }) => incident.id)).size).toBe(1)
})

test('a flapping pool delays no page for another service', async () => {
  await flap(5)
  world.down()
  world.worsen()
  await world.pass(2)
  expect(newsOf(world.notifications.at(-1))).toEqual(['down api'])
})

test('short failures add up until the second server sends, if the first cannot', async () => {
  world.online.delete('ns1')
  await flap(4)
  expect(world.received).toContain('ns2: fra down')
})

test('Alertmanager keeps the alert of a flapping pool firing while the pool is up', async () => {
  world.target = ALERTMANAGER
  await flap(3)
  world.posted.splice(0)
  await world.pass(600)
  expect(world.posted.length).toBeGreaterThan(100)
  expect(world.posted.filter((alert) => 'endsAt' in alert)).toEqual([])
})

test('a receiver that is limited to services hears only of these, and of their end', async () => {
  world.target = { ...HOOK, services: ['shop*'] }
  world.down()
  await world.pass(120)
  world.worsen('shop-api')
  await world.pass(120)
  world.up('shop-api')
  await world.pass(120)
  world.up()
  await world.pass(120)
  expect(world.notifications.map(({ text }) => text.trim())).toEqual([
    expect.stringMatching(/^New: site fra is down for shop-api: timeout\./),
    'Resolved: site fra is up again for shop-api, after 2 min.',
  ])
})

test('the report gets each attempt with its result', async () => {
  world.online.clear()
  world.down()
  await world.pass(2)
  world.online.add('ns1')
  await world.pass(10)
  expect(world.pages).toMatchObject([{ receiver: 'hooks.example.com', error: 'no route' }, { error: null }])
})

test.each([60, 660])(
  'a flapping incident stays open over a restart after %i s, and then gets its end',
  async (seconds) => {
    await flap(5)
    await world.pass(seconds)
    for (const name of world.alive) world.notifiers.set(name, world.start(name))
    await world.pass(120)
    expect(world.notifications.at(-1).status).toBe('down')
    await world.pass(900)
    expect(world.notifications.slice(5).map(({ status }) => status)).toEqual(['up'])
  },
)

test('the report lacks the words of a receiver that refuses', async () => {
  world.online.clear()
  world.failure = new NotificationRefused('exit code 1', 'TOKEN=secret')
  world.down()
  await world.pass(2)
  expect(world.pages).toMatchObject([{ error: 'exit code 1' }])
})
