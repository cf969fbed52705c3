import { openTeams, type TeamsFixture } from '@windrose/server/testing/teams'
import { Verdict } from '@windrose/steering'

let fixture: TeamsFixture
beforeEach(async () => {
  fixture = await openTeams([{ name: 'ci', role: 'operate', team: 'shop' }])
  for (const address of [FRA, IAD]) await fixture.server.report(address, Verdict.up)
})
afterEach(() => fixture.close())

const FRA = '198.51.100.1'
const IAD = '198.51.100.2'
const send = async (...request) => (await fixture.send(...request)).json()
const drain = (as, target, more = {}) =>
  send(as, 'POST /overrides', { target, action: 'drain', reason: 'why', ...more })
const answered = async () => {
  const { names } = await send('own', 'GET /explain?name=shop.gslb.example.com')
  return [FRA, IAD].filter((address) => JSON.stringify(names[0].decision.variants).includes(address))
}

test("no drain of a team sends its clients to the platform's drain, as long as that lasts", async () => {
  const { override } = await drain('own', 'fra')
  for (const [target, more] of [['shop/iad', { share: 0.5 }], ['shop/iad'], ['shop/fra']]) {
    expect(await drain('ci', target, more)).toHaveProperty('override')
    expect(await answered()).toEqual([IAD])
  }
  await send('own', `DELETE /overrides/${override.id}`)
  expect(await answered()).toEqual([FRA])
})

test('the preview of a site is about all its services, also for the token of a team', async () => {
  const ask = async (as) => (await send(as, 'GET /overrides/preview?target=fra&action=drain')).affected
  expect(await ask('ci')).toEqual(await ask('own'))
})

test.each([
  ['ci', 0, IAD],
  ['own', 1, FRA],
])('a drain that %s simulates moves the same clients as its real one', async (as, moved, address) => {
  await drain('own', 'fra')
  const { services } = await send(as, 'POST /simulate', {
    service: 'shop',
    set: [{ target: 'shop/iad', state: 'drained' }],
  })
  expect(services[0].weighted.moved).toBeCloseTo(moved)
  await drain(as, 'shop/iad')
  expect(await answered()).toEqual([address])
})
