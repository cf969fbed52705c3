import { readFileSync } from 'node:fs'
import { drainAfterFall } from '@windrose/overrides'
import { openTeams, SHOP, type TeamsFixture } from '@windrose/server/testing/teams'
import { Verdict } from '@windrose/steering'

let fixture: TeamsFixture
beforeEach(async () => {
  fixture = await openTeams([
    { name: 'ci', role: 'operate', team: 'shop' },
    { name: 'mailer', role: 'operate', team: 'mail' },
  ])
})
afterEach(() => fixture.close())

const send = async (...request) => (await fixture.send(...request)).json()
const set = (as, target, action = 'drain', more = {}) =>
  send(as, 'POST /overrides', { target, action, reason: 'why', ...more })
const authors = () => fixture.server.fleet.overrides.inForce.map(({ author }) => author)
const drained = async () =>
  (await send('own', 'GET /status')).endpoints.flatMap(({ id, flags }) =>
    flags.includes('drained') ? id.replace(/\/[^/]*$/, '') : [],
  )

test("a team ends and replaces its own overrides, and not the platform's", async () => {
  const { override } = await set('own', 'shop/fra', 'drain', { share: 0.5 })
  expect(await set('ci', 'shop/fra')).not.toHaveProperty('replaced')
  expect((await send('ci', `DELETE /overrides/${override.id}`)).detail).toContain('belongs to the platform')
  expect((await send('mailer', 'DELETE /overrides/shop/fra')).status).toBe(403)
  expect((await send('ci', 'DELETE /overrides/shop/fra')).cleared).toMatchObject([{ team: 'shop' }])
  expect((await send('ci', 'DELETE /overrides/shop/fra')).status).toBe(403)
  expect(authors()).toEqual(['administrator'])
})

test("a team cannot end the platform's drain by its id, even beside its own drain of that pool", async () => {
  const { override } = await set('own', 'shop/fra')
  await set('ci', 'shop/fra')
  expect((await send('ci', `DELETE /overrides/${override.id}?by=root`)).status).toBe(403)
  expect(authors()).toHaveLength(2)
})

test('the hold of a pool belongs to the owner of the service', async () => {
  await fixture.apply({
    shop: SHOP.replace('policy: failover', 'policy: { failover: { tiers: [fra, iad], failback: manual } }'),
  })
  const { fleet } = fixture.server
  await fleet.override(drainAfterFall({ service: 'shop', site: 'fra' }, fleet.overrides.set, Date.now()))
  await set('ci', 'shop/fra')
  expect((await send('mailer', 'DELETE /overrides/shop/fra?author=windrose')).status).toBe(403)
  expect((await send('ci', 'DELETE /overrides/shop/fra?author=windrose')).cleared).toHaveLength(1)
})

test('a team cannot force up what the platform drains, but the platform can', async () => {
  await set('ci', 'shop', 'up')
  expect((await set('own', 'fra')).warnings.join()).toContain("suspends a team's override")
  expect(await drained()).toContain('shop/fra')
  expect((await set('ci', 'shop/fra', 'up')).warnings.join()).toContain("the platform's override wins")
  await set('own', 'shop', 'up')
  expect(await drained()).not.toContain('shop/fra')
})

test("a team's drain of a site takes the team's pools there, also later ones", async () => {
  expect((await set('ci', 'fra')).override).toMatchObject({ target: 'team:shop/fra', kind: 'team' })
  await fixture.apply({
    shop: SHOP.replace('fra: []', 'fra: [] } }\n  new: { policy: all, pools: { fra: [198.51.100.20]'),
  })
  expect([...new Set(await drained())].sort()).toEqual(['jobs/fra', 'new/fra', 'shop/fra'])
  expect((await send('own', 'GET /status?team=mail')).overrides).toEqual([])
  expect((await send('ci', 'DELETE /overrides/fra')).cleared).toHaveLength(1)
})

test('a target with a team needs that team, its right, and a site', async () => {
  const refusals = {
    'team:mail/fra': 'this needs the team mail',
    'team:shoq/fra': 'did you mean "shop"',
    'team:shop/frq': 'did you mean "fra"',
    'team:shop': 'write team:shop/SITE',
    'team:shop/fra/x': 'write team:shop/SITE',
  }
  for (const [target, why] of Object.entries(refusals)) expect((await set('ci', target)).detail).toContain(why)
  expect((await set('ci', 'fra', 'down')).detail).toContain('this needs all services')
  expect(authors()).toEqual([])
})

test('a team ends the override that an earlier owner has left in its service', async () => {
  const api = (address) => `services:\n  api: { policy: failover, pools: { fra: [${address}] } }\n`
  await fixture.apply({ shop: SHOP.replace('services:\n', api('198.51.100.30')) })
  await set('ci', 'api', 'down')
  await fixture.apply({})
  await fixture.apply({ mail: `${api('198.51.100.130')}zones: { gslb.example.com: { steer: { mail: api } } }\n` })
  expect((await send('mailer', 'DELETE /overrides/api')).cleared).toMatchObject([{ team: 'shop' }])
})

test('a stored override is in force, and belongs to the team that made it', async () => {
  const stored = readFileSync('test/releases/7faabb54/stored.yaml', 'utf8')
  const [text] = /\{"id":"\w+","target":\{"kind":"pool","service":"cart".*?"createdAt":\d+\}/.exec(stored)
  const { fleet } = fixture.server
  await fleet.change(fleet.overrides, { partial: [JSON.parse(text.replaceAll('cart', 'shop'))] })
  expect(authors()).toEqual(['shop-ci (team shop)'])
  expect((await send('mailer', 'DELETE /overrides/shop/iad')).status).toBe(403)
  expect((await send('ci', 'DELETE /overrides/shop/iad')).cleared).toMatchObject([{ share: 0.1, team: 'shop' }])
})

test("an announced outage does not let a team's deploy send clients into the platform's drain", async () => {
  for (const i of [1, 2]) await fixture.server.report(`198.51.100.${i}`, Verdict.up)
  await set('own', 'shop/fra')
  const deploy = (as) =>
    fixture.send(as, 'POST /deploys', { target: 'shop/iad', reason: 'why', outage: ['shop'], for: '1h' })
  expect((await deploy('ci')).json().detail).toContain('Wait until the platform ends its drain')
  await set('ci', 'shop/fra/198.51.100.1')
  expect((await deploy('ci')).json().detail).toContain('Wait until the platform ends its drain')
  expect((await deploy('own')).statusCode).toBe(201)
})
