import { ALERTMANAGER, HOOK, problemOf, World } from '../testing/paging-world.ts'
import { receiverName } from './receivers/receivers.ts'

let world: World
const giveToShop = (...services: string[]): void => {
  world.teams = [{ name: 'shop', services }]
}
const texts = () => world.notifications.map(({ text }) => text.trim().replace(/, after .*/, ''))
beforeEach(() => {
  world = new World()
  world.target = { ...HOOK, team: 'shop' }
  giveToShop('cart', 'till')
})

test("a team's receiver hears only of its services, and of those only the ones that its patterns match", async () => {
  world.target = { ...world.target, services: ['web', 'c*'] }
  world.down()
  world.worsen('till')
  await world.pass(120)
  world.worsen('cart')
  await world.pass(120)
  world.up('cart')
  await world.pass(120)
  expect(texts()).toEqual([
    expect.stringMatching(/^New: site fra is down for cart: timeout\. /),
    'Resolved: site fra is up again for cart',
  ])
})

test('a receiver hears of a service from when it joins the team, and of no outage that begins after it has left', async () => {
  world.down()
  await world.pass(120)
  expect(texts()).toEqual([])
  giveToShop('web')
  await world.pass(120)
  world.up()
  await world.pass(120)
  giveToShop()
  world.down()
  await world.pass(120)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test.each([
  ['while the servers run', false],
  ['although the servers have restarted', true],
])('a receiver gets the end of an outage whose service has left the team, %s', async (_, restarts) => {
  giveToShop('web')
  world.down()
  await world.pass(120)
  giveToShop()
  for (const name of restarts ? world.alive : []) world.notifiers.set(name, world.start(name))
  await world.pass(120)
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test('teams that share an Alertmanager get alerts of their own', async () => {
  const shared = { ...ALERTMANAGER, labels: {} }
  world.target = { ...shared, team: 'shop' }
  world.otherTargets = [{ ...shared, team: 'mail' }]
  world.teams = [...world.teams, { name: 'mail', services: ['web'] }]
  world.down()
  world.worsen('cart')
  await world.pass(10)
  expect(new Set(world.posted.map(({ labels }) => labels.team))).toEqual(new Set(['shop', 'mail']))
  expect(receiverName(world.target)).not.toBe(receiverName(world.otherTargets[0]))
})

test("a team's page about an unreliable pool ends with that pool, although another team's is still unreliable", async () => {
  const unreliable = (service) =>
    problemOf('pool_unreliable', service, { impact: { kind: 'partial', service, clients: service, key: 'fra' } })
  world.problems = ['cart', 'web'].map(unreliable)
  await world.pass(60)
  world.problems = [unreliable('web')]
  await world.pass(4)
  expect(world.received).toEqual(['ns1: pool_unreliable down', 'ns1: pool_unreliable up'])
})
