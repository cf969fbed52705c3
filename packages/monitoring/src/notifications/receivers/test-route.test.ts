import { CONFIG } from '@windrose/server/testing/server'
import { openTeams, type TeamsFixture } from '@windrose/server/testing/teams'
import { openStandIn } from '../../testing/stand-in-receivers.ts'

let standIn: Awaited<ReturnType<typeof openStandIn>>
let teams: TeamsFixture
beforeEach(async () => {
  standIn = await openStandIn()
  teams = await openTeams([{ name: 'shop-ci', role: 'administer', team: 'shop' }])
  const notify = [undefined, 'shop', 'mail'].map((team) => ({ url: `${standIn.url}/hooks/a`, team }))
  notify.push(...['known', 'mistyped'].map((id) => ({ url: `${standIn.url}/${id}`, format: 'heartbeat' })))
  teams.server.writeConfig(`revisions: on\n${CONFIG}notify: ${JSON.stringify(notify)}`)
  await teams.server.reloader.reload('api')
})
afterEach(async () => {
  await teams.close()
  standIn.close()
})

const nameAt = (position: number): string => `${new URL(standIn.url).host} #${position}`

test('a test of one receiver sends nothing to the others', async () => {
  const reply = await teams.send('own', 'POST /notify/test', { receiver: nameAt(3) })
  expect(reply.json().receivers).toMatchObject([{ receiver: nameAt(3), result: 'accepted' }])
  expect(standIn.bodies).toMatchObject([{ status: 'down' }, { status: 'up' }])
})

test('a team tests its own receivers', async () => {
  const reply = await teams.send('shop-ci', 'POST /teams/shop/notify/test', {})
  expect(reply.json().receivers).toMatchObject([{ receiver: nameAt(2), result: 'accepted' }])
  expect(standIn.bodies).toMatchObject([{ text: expect.stringContaining('shop-ci (team shop)') }, { status: 'up' }])
})

test('a test of an unknown team or receiver, or of those of others, is refused and sends nothing', async () => {
  const replies = [
    await teams.send('shop-ci', 'POST /teams/shop/notify/test', { receiver: nameAt(1) }),
    await teams.send('shop-ci', 'POST /teams/mail/notify/test', {}),
    await teams.send('shop-ci', 'POST /notify/test', { receiver: nameAt(2) }),
    await teams.send('own', 'POST /teams/shpo/notify/test', {}),
    await teams.send('own', 'POST /notify/test', { receiver: 'pager' }),
    await teams.send('own', 'POST /notify/test', { receiver: 'a'.repeat(4097) }),
  ]
  expect(replies.map(({ statusCode }) => statusCode)).toEqual([404, 403, 403, 404, 404, 400])
  expect(replies[0].json().detail).toBe(`there is no receiver "${nameAt(1)}": team shop has "${nameAt(2)}"`)
  expect(standIn.bodies).toEqual([])
})

test('the held test of a team blocks only that team', async () => {
  const held = teams.send('shop-ci', 'POST /teams/shop/notify/test', { holdSeconds: 300 })
  await standIn.next()
  const statuses = []
  for (const owner of ['/teams/shop', '/teams/mail', ''])
    statuses.push((await teams.send('own', `POST ${owner}/notify/test`, {})).statusCode)
  await teams.server.lifecycle.stop()
  expect([...statuses, (await held).statusCode]).toEqual([409, 200, 200, 200])
})

test('a test of the heartbeats has their replies and pages nobody, and a plain test leaves them out', async () => {
  expect((await teams.send('own', 'POST /notify/test', { heartbeats: true })).json().receivers).toMatchObject([
    { format: 'heartbeat', result: 'accepted', reply: 'status 200: OK' },
    { result: 'failed', reason: 'status 200, but the service does not know this heartbeat: OK (not found)' },
  ])
  expect(standIn.bodies).toEqual([])
  expect((await teams.send('own', 'POST /notify/test', {})).json().receivers).toHaveLength(3)
})

test('a test of the heartbeats is refused for a team, and with the fields of a message', async () => {
  const replies = [await teams.send('shop-ci', 'POST /teams/shop/notify/test', { heartbeats: true })]
  for (const more of [{ receiver: nameAt(1) }, { commands: true }, { holdSeconds: 1 }])
    replies.push(await teams.send('own', 'POST /notify/test', { heartbeats: true, ...more }))
  expect(replies.map(({ statusCode }) => statusCode)).toEqual([400, 400, 400, 400])
  expect(replies[0].json().detail).toMatch(/unknown.*heartbeats/i)
})
