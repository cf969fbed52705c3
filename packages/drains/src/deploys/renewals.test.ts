import { openFixture, startAgain } from '@windrose/server/testing/server'
import { openTeams } from '@windrose/server/testing/teams'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let teams
let clock
beforeEach(async () => {
  clock = new TestClock()
  const ci = { name: 'ci', role: 'operate', team: 'shop' }
  const brief = { ...ci, name: 'brief', expires: new Date(clock.wallMs() + 20_000).toISOString() }
  teams = await openTeams([ci, brief], {}, (config) => openFixture(config, { clock }))
  for (const address of ['198.51.100.1', '198.51.100.2']) await teams.server.report(address, Verdict.up)
})
afterEach(() => teams.close())

const post = async (as, path, body = {}) => (await teams.send(as, `POST ${path}`, body)).json()
const begin = async (as = 'ci', target = 'shop/fra') =>
  (await post(as, '/deploys', { target, reason: 'v2' })).override.id
const takeOver = async (id, as = 'ci') =>
  (await post(as, `/deploys/${id}/take-over`)).cleared.map((override) => override.id)
const tickets = ({ fleet } = teams.server) =>
  fleet.problems.listNotes('sent').filter(({ kind }) => kind === 'deploy_abandoned')

async function renewed(as = 'ci', target = undefined, body = {}) {
  const id = await begin(as, target)
  await post(as, `/deploys/${id}/renew`, body)
  return id
}

test('a drain is a ticket 30 s after its last renewal, and the next deploy takes it over only then', async () => {
  const first = await renewed()
  const retry = await begin()
  await clock.advance(28_000)
  expect([tickets(), await takeOver(retry)]).toEqual([[], []])
  expect((await post('ci', `/deploys/${retry}/check`)).silentSeconds).toEqual([28])
  await clock.advance(2000)
  expect(tickets()).toMatchObject([
    { about: { services: ['shop'] }, message: expect.stringContaining(`deploy end ${first}`) },
  ])
  expect([await takeOver(retry), tickets()]).toEqual([[first], []])
  expect((await teams.send('ci', `DELETE /overrides/${first}`)).json().cleared).toMatchObject([{ id: first }])
})

test('a renewal that comes late ends the ticket, which other deploys are told of', async () => {
  const id = await renewed()
  await clock.advance(40_000)
  expect((await post('ci', '/deploys', { target: 'shop/iad', reason: 'v2' })).detail).toContain('has stopped')
  await post('ci', `/deploys/${id}/renew`)
  expect([tickets(), await takeOver(await begin())]).toEqual([[], []])
})

test("a deploy takes over neither a plain drain, nor another owner's, another target's or a later one", async () => {
  const plain = (await post('ci', '/overrides', { target: 'shop/fra', action: 'drain', reason: 'x' })).override.id
  await post('ci', `/deploys/${plain}/renew`)
  await renewed('own')
  await renewed('ci', 'shop/fra/198.51.100.1')
  const id = await begin()
  await clock.advance(1000)
  await renewed()
  await clock.advance(40_000)
  expect([tickets().length, await takeOver(id)]).toEqual([3, []])
})

test.each([
  ['that is never renewed', () => begin()],
  ['whose command announces its last renewal', () => renewed('ci', undefined, { isLast: true })],
  ['whose token is about to expire', () => renewed('brief')],
])('a drain %s is not taken over, and is a ticket after two hours', async (_, make) => {
  await make()
  await clock.advance(60_000)
  expect([tickets(), await takeOver(await begin())]).toEqual([[], []])
  const later = clock.wallMs() + 119 * 60_000
  teams.server.fleet.clock.timeMs = () => later
  expect(tickets()).toMatchObject([{ message: expect.stringContaining('over two hours ago') }])
})

test('an abandoned drain is a ticket again after a restart', async () => {
  await renewed()
  await clock.advance(4000)
  await teams.server.lifecycle.stop()
  const again = startAgain({ ...teams.server, host: { ...teams.server.host, clock } })
  await clock.advance(32_000)
  const found = tickets(again)
  await again.lifecycle.stop()
  expect(found).toHaveLength(1)
})

test('the repair of a dead service waits for a running deploy, but not for an abandoned one', async () => {
  for (const address of ['198.51.100.1', '198.51.100.2']) await teams.server.report(address, Verdict.down)
  await renewed()
  const repair = () => post('ci', '/deploys', { target: 'shop/iad', reason: 'v1' })
  expect((await repair()).detail).toContain('Wait until the other deploy is over')
  await clock.advance(30_000)
  const retry = await renewed()
  expect((await repair()).detail).toContain('Wait until the other deploy is over')
  await teams.send('ci', `DELETE /overrides/${retry}`)
  expect(await repair()).toHaveProperty('override')
})
