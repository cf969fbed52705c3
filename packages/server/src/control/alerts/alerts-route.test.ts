import { hashToken } from '@windrose/config'
import { EMPTY_SET, listInForce, mergeSets } from '@windrose/health'
import { openApi, type TestApi, TOKEN } from '../../testing/control-api.ts'
import { openFixture, type ServerFixture } from '../../testing/server.ts'
import { createGrants } from '../access/grants.ts'
import { AlertDrains } from './alert-drains.ts'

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
    const reply = await api.call('POST', path, headers, JSON.stringify({ version: '4', status: 'firing', alerts }))
    return { ...reply.json(), status: reply.statusCode }
  }
  const drains = () => server.fleet.overrides.inForce.map(({ reason }) => reason.replace(/:.*/, '')).sort()

  test('a target stays drained until its last alert is resolved, and the drains of others stay', async () => {
    await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'work', author: 'any' })
    const both = [alert('firing', 'A', 'fra'), alert('firing', 'B', 'fra')]
    const { made } = await send([...both, ...both])
    expect(made).toMatchObject([{ target: 'site:fra', author: 'any', reason: 'alert A: many errors' }, {}])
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
    expect((await send(Array(1001).fill(alert('firing', 'A', 'fra')))).status).toBe(400)
  })

  test('an alert without a valid target is refused, and does not stop the others', async () => {
    const wrong = [alert('firing', 'A'), alert('firing', 'B', 'ams'), alert('firing', 'C', 'fra\n')]
    for (const one of wrong) expect((await send([one])).status).toBe(400)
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
})

describe('the drains of an alert', () => {
  const HOUR = 3_600_000
  const alert = (startsAt = 1000, endsAt = 0, name = 'A') => ({ labels: { alertname: name }, startsAt, endsAt })
  const byId = (list) => new Map(list.map((one) => [one.id, one]))
  function after(set, timeMs, act) {
    const drains = new AlertDrains(set, 'am', timeMs)
    act(drains)
    return mergeSets(set, { made: byId(drains.made), cleared: byId(drains.cleared) })
  }
  const fire = (set, timeMs, one = alert()) =>
    after(set, timeMs, (drains) => drains.fire(one, 'fra', { kind: 'site', site: 'fra' }, 4 * HOUR))
  const resolve = (set, timeMs, one) => after(set, timeMs, (drains) => drains.resolve(one, 'fra'))
  const ends = (set, timeMs) => listInForce(set, timeMs).map(({ expiresAt }) => expiresAt / HOUR)

  test('a drain expires unless its alert is repeated, and a repeat replaces it', () => {
    const first = fire(EMPTY_SET, 0)
    expect(fire(first, HOUR / 2)).toBe(first)
    expect(ends(first, 4 * HOUR)).toEqual([])
    expect(ends(fire(fire(first, 2 * HOUR), 3 * HOUR), 3 * HOUR)).toEqual([7])
    expect(ends(fire(first, 5 * HOUR), 5 * HOUR)).toEqual([9])
  })

  test('two servers that get the same alert make the same drain', () => {
    const both = mergeSets(fire(EMPTY_SET, 0), fire(EMPTY_SET, 50))
    expect(ends(both, 100)).toEqual([4])
    expect(ends(mergeSets(fire(both, 2 * HOUR), fire(both, 2 * HOUR + 50)), 3 * HOUR)).toEqual([6])
  })

  test('a late end does not end a later time of the alert, but a later end also ends an earlier time', () => {
    const twice = fire(fire(EMPTY_SET, 0), HOUR, alert(HOUR))
    expect(ends(resolve(twice, HOUR, alert(1000, 2000)), HOUR)).toEqual([5])
    expect(ends(resolve(twice, 2 * HOUR, alert(HOUR, 2 * HOUR)), 2 * HOUR)).toEqual([])
  })

  test('an alert that fires on after its end drains again, unless an operator has cleared its drain', () => {
    const first = fire(EMPTY_SET, 0)
    expect(ends(fire(resolve(first, 2000, alert(1000, 2000)), HOUR), HOUR)).toEqual([5])
    const cleared = { ...first, cleared: byId([{ id: [...first.made.keys()][0], by: 'alice', at: 5000 }]) }
    expect(ends(fire(cleared, HOUR), HOUR)).toEqual([])
    expect(ends(fire(cleared, HOUR, alert(HOUR)), HOUR)).toEqual([5])
  })

  test('alerts can make 2,000 drains, until a day after their end', () => {
    const full = after(EMPTY_SET, 0, (drains) => {
      for (let i = 0; i < 2000; i++) drains.fire(alert(0, 0, `A${i}`), 'fra', { kind: 'site', site: 'fra' }, HOUR)
    })
    expect(() => fire(full, 24 * HOUR)).toThrow('2000 drains')
    expect(ends(fire(full, 25 * HOUR), 25 * HOUR)).toEqual([29])
  })
})
