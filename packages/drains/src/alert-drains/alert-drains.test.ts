import { createGrants } from '@windrose/core/control/access/grants'
import { openApi, type TestApi, TOKEN } from '@windrose/server/testing/control-api'
import { openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { hashToken } from '@windrose/system'
import { until } from '../../../store/src/testing/until.ts'

const TOKENS = { any: {}, other: {}, fra: { sites: ['fra'] }, web: { services: ['web'] }, asg: { role: 'register' } }
const grants = createGrants(
  () => TOKEN,
  () => Object.entries(TOKENS).map(([name, more]) => ({ name, role: 'alert', sha256: hashToken(name), ...more })),
)

describe('the webhook', () => {
  let server: ServerFixture
  let api: TestApi
  beforeEach(async () => {
    server = await openFixture()
    api = await openApi(server, { grants })
  })
  afterEach(async () => {
    await api.close()
    await server.close()
  })

  const alert = (status, alertname, target?: string) => ({
    status,
    labels: { alertname, ...(target && { windrose_target: target }) },
    annotations: { summary: 'many\nerrors' },
    startsAt: '2026-03-01T12:00:00.123456789Z',
    endsAt: status === 'firing' ? '0001-01-01T00:00:00Z' : '2026-03-01T12:10:00Z',
    fingerprint: 'ab',
  })
  async function send(alerts, token = 'any', path = '/api/v1/alerts') {
    const headers = { host: 'localhost', authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const body = typeof alerts === 'string' ? alerts : JSON.stringify({ version: '4', status: 'firing', alerts })
    const reply = await api.call('POST', path, headers, body)
    return { ...reply.json(), status: reply.statusCode }
  }
  const drains = () => server.fleet.overrides.inForce.map(({ reason }) => reason.replace(/:.*/, '')).sort()

  test('a target stays drained until its last alert is resolved, and the drains of others stay', async () => {
    await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'work', author: 'any' })
    const both = [alert('firing', 'A', 'fra'), alert('firing', 'B', 'fra')]
    const { made } = await send([...both, ...both])
    expect(made).toMatchObject([{ target: 'site:fra', author: 'any', reason: 'alert A: many errors (and 1 more)' }])
    expect((await send(both)).made).toEqual([])
    await send([alert('resolved', 'B', 'fra')], 'other')
    await send([alert('resolved', 'A', 'fra'), both[1]])
    expect(drains()).toEqual(['alert B', 'work'])
    for (const _retry of [1, 2]) expect((await send([alert('resolved', 'B', 'fra')])).status).toBe(200)
    expect(drains()).toEqual(['work'])
    expect((await send([both[1]])).status).toBe(503)
  })

  test('the URL gives the duration, and the target of alerts without the label', async () => {
    const { made } = await send(
      [alert('firing', 'A'), alert('firing', 'B', 'iad')],
      'any',
      '/api/v1/alerts?target=web/fra&for=1h',
    )
    expect(made.map(({ target }) => target)).toEqual(['web/fra', 'site:iad'])
    expect(Date.parse(made[0].expiresAt) - Date.parse(made[0].createdAt)).toBe(3_600_000)
    expect((await send([], 'any', '/api/v1/alerts?for=1m')).status).toBe(400)
  })

  test('an alert without a valid target is refused, and does not stop the others', async () => {
    const wrong = [alert('firing', 'A'), alert('firing', 'B', 'ams'), alert('firing', 'C', 'fra\n')]
    for (const invalid of wrong) expect((await send([invalid])).status).toBe(400)
    expect(await send([...wrong, alert('firing', 'D', 'fra')])).toMatchObject({
      status: 200,
      refused: [{ alert: 'A' }, { alert: 'B' }, { alert: 'C' }],
    })
    expect(drains()).toEqual(['alert D'])
  })

  test('a token drains only targets that lie wholly within its limits', async () => {
    const allowed = async (token) => {
      const targets = ['fra', 'iad', 'web', 'web/fra', 'web/iad', 'plain/fra/192.0.2.3', 'site:*', 'web/*']
      const { made = [] } = await send(
        targets.map((target) => alert('firing', 'A', target)),
        token,
      )
      return made.map(({ target }) => target)
    }
    expect(await allowed('fra')).toEqual(['site:fra', 'web/fra', 'plain/fra/192.0.2.3'])
    expect(await allowed('web')).toEqual(['service:web', 'web/fra', 'web/iad', 'web/*'])
    expect(await allowed('asg')).toEqual([])
    expect((await send([alert('firing', 'A', 'iad')], 'fra')).status).toBe(403)
    expect((await send([], 'any', '/api/v1/overrides')).status).toBe(403)
  })

  test('a notification of 12,000 alerts makes one drain, and their end ends it', async () => {
    const group = (status) => {
      const alerts = Array.from({ length: 12_000 }, (_, i) => alert(status, `A${i}`, i % 2 ? 'fra' : 'site:fra'))
      return JSON.stringify({ alerts, groupKey: '{}:{}' })
    }
    expect(await send(group('firing'))).toMatchObject({
      made: [{ reason: expect.stringMatching(/and at least 19 more/) }],
      refused: [],
    })
    expect(await send(group('resolved'))).toMatchObject({ made: [], cleared: [{ target: 'site:fra' }] })
    expect(drains()).toEqual([])
  })

  const serialized = JSON.stringify(alert('firing', 'A', 'fra'))
  test.each([
    ['is empty', '', 400, 'the body is empty'],
    ['is cut short', `{"alerts": [${serialized}, {"status"`, 400, 'not JSON'],
    ['has no alerts', '{}', 400, 'alerts missing'],
    [
      'has a wrong alert',
      `{"alerts": [${serialized}, {"status": "on"}]}`,
      400,
      'alerts[1]: invalid status "on": expected firing',
    ],
    ['has a number for an alert', `{"alerts": [${serialized}, 0]}`, 400, 'alerts[1]: expected an object'],
    [
      'has a huge alert',
      `{"alerts": [${serialized}, {"a": "${'a'.repeat(2 ** 20)}"}]}`,
      413,
      'alert 2 is larger than 1 MiB',
    ],
    [
      'is huge without its alerts',
      `{"alerts": [${serialized}], "a": "${'a'.repeat(2 ** 20)}"}`,
      413,
      'without its alerts',
    ],
  ])('a notification that %s is refused, and drains nothing', async (_, body, status, detail) => {
    expect(await send(body)).toMatchObject({ status, detail: expect.stringContaining(detail) })
    expect(drains()).toEqual([])
  })

  test('a token that fills its part with patterns can still drain a site, and so can other tokens', async () => {
    const patterns = Array.from({ length: 3000 }, (_, i) => alert('firing', 'A', `web/fra/*${i}`))
    const { made, refused } = await send(patterns, 'web')
    expect(made.length).toBeGreaterThan(1900)
    expect(refused).toHaveLength(3000 - made.length)
    expect(await send([patterns.at(-1)], 'web')).toMatchObject({
      status: 429,
      detail: expect.stringContaining('too many'),
    })
    expect((await send([alert('firing', 'A', 'web/iad')], 'web')).made).toHaveLength(1)
    expect((await send([alert('firing', 'A', 'plain/fra/192.0.2.3')], 'fra')).made).toHaveLength(1)
    server.history.poll()
    const recorded = []
    for await (const { override } of server.history.files.read('override', server.history.week)) recorded.push(override)
    expect(recorded.filter(({ author }) => author === 'web')).toHaveLength(1000)
    expect(recorded.filter(({ author }) => author === 'fra')).toHaveLength(1)
    expect(await server.history.lacksOverridesAt(Date.now())).toBe(true)
  })

  test('the history has the end of a drain that was replaced many times in a row', async () => {
    const all = Array.from({ length: 20 }, (_, i) => alert('firing', `A${i}`, 'fra'))
    await send([all[0]])
    server.history.poll()
    for (const next of all) await send([next])
    server.history.poll()
    const { made, cleared } = await server.history.overrides()
    expect([...made.keys()].filter((id) => !cleared.has(id))).toEqual([server.fleet.overrides.inForce[0].id])
  })

  test('a drain that another server has made for the same target is joined with the own one', async () => {
    await send([alert('firing', 'A', 'fra')])
    const [own] = server.fleet.overrides.inForce
    const firing = [{ ...own.alerts.firing[0], key: 'b', name: 'B' }]
    server.fleet.overrides.merge(
      { made: [{ ...own, id: 'alert-b-0-1', alerts: { ...own.alerts, firing } }] },
      Date.now(),
    )
    await until(() => drains().join() === 'alert A (and 1 more)')
  })
})
