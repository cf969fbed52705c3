import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

test('a reader can preview an override: it covers exactly its target, and changes nothing', async () => {
  const server = await openFixture()
  const api = await openApi(server)
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.2', Verdict.down)
  const preview = (target, action = 'drain') => api.get(`/api/v1/overrides/preview?target=${target}&action=${action}`)
  expect((await preview('site:fra')).json()).toMatchObject({
    affected: { services: ['web', 'plain'] },
    stranded: ['web'],
    warnings: ['all clients of web stay at fra'],
  })
  expect((await preview('plain/fra')).json()).toEqual({
    affected: { services: ['plain'], endpoints: ['plain/fra/192.0.2.3'] },
    ttlSeconds: 60,
    stranded: [],
    detours: [],
    warnings: [],
  })
  expect((await preview('site:fra', 'up')).json().stranded).toEqual([])
  expect((await preview('site:frq')).statusCode).toBe(400)
  expect(server.fleet.overrides.inForce).toEqual([])
  await api.close()
  await server.close()
})

test('a site can be drained although a pool stands for itself', async () => {
  const server = await openFixture(CONFIG.replace('sin: [192.0.2.4]', 'sin: { service: plain/sin }'), {
    isStored: true,
  })
  const api = await openApi(server)
  expect((await api.get('/api/v1/overrides/preview?target=fra&action=drain')).json().stranded).toEqual(['plain'])
  await api.close()
  await server.close()
})

describe('bookings', () => {
  const at = (hour) => `2099-01-04T${String(hour).padStart(2, '0')}:00Z`
  let server
  let api
  const drain = async (target, more) =>
    (await api.post('/api/v1/overrides', { target, action: 'drain', reason: 'power', ...more })).json()

  beforeEach(async () => {
    server = await openFixture()
    api = await openApi(server)
    for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  })
  afterEach(async () => {
    await api.close()
    await server.close()
  })

  test.each([
    ['has the same hours', { from: at(2), for: '4h' }, at(2)],
    ['begins before it', { from: at(1), for: '2h' }, at(2)],
    ['begins within it', { from: at(5), for: '2h' }, at(5)],
    ['begins now, and has no end', {}, at(2)],
    ['ends as it begins', { from: at(0), for: '2h' }, undefined],
    ['begins as it ends', { from: at(6) }, undefined],
    ['begins now, and ends before it', { for: '2h' }, undefined],
  ])('the drain of the other site is compared with a booking if it %s', async (_, times, from) => {
    const { id } = (await drain('web/fra', { from: at(2), for: '4h' })).override
    const { warnings, stranded } = await drain('web/iad', { ...times, dryRun: true })
    const told = new RegExp(
      `^from ${from}, this overlaps the booked drain web/fra: power .*${id}.* Then all clients of web go to fra, which is drained`,
    )
    expect([stranded, warnings]).toEqual(from ? [['web'], [expect.stringMatching(told)]] : [[], []])
  })

  test('a booking is not compared with a drain that has ended by then', async () => {
    await drain('web/fra', { for: '2h' })
    expect((await drain('web/iad', { dryRun: true })).stranded).toEqual(['web'])
    expect((await drain('web/iad', { from: at(2), dryRun: true })).warnings).toEqual([])
  })

  test('a preview says which bookings are too many to compare', async () => {
    for (let hour = 1; hour <= 21; hour++) await drain('web/fra', { from: at(hour), for: '30m', share: hour / 100 })
    expect((await drain('web/iad', { dryRun: true })).warnings.at(-1)).toContain(
      `bookings from ${at(20)} on were not compared`,
    )
  })
})
