import { join } from 'node:path'
import { noticesOf } from '../../evidence/notice.ts'
import { faultStep } from '../../history.ts'
import { play } from '../../play.ts'
import { filesOf } from '../../world/configuration.ts'
import { call, read } from '../../world/user.ts'
import { FORGOTTEN_MS, lostMember } from './lost-member.ts'

const at = (atMs, run) => ({ atMs, text: '', run })
const missedBy = async (world, name) =>
  (await read(world, world.server(name), 'GET /api/v1/status')).body.problems.flatMap(({ kind, message }) =>
    kind === 'witness_lost' ? message : [],
  )
const ticketsOf = (world, name) =>
  noticesOf(world).flatMap(({ kind, subject, status }) => (kind === 'witness_lost' && subject === name ? status : []))

/** Plays a history with further steps, and returns what these have returned. */
async function observe(history, ...steps) {
  const seen = []
  const noting = steps.map(({ atMs, run }) => at(atMs, async (world) => seen.push(await run(world))))
  expect((await play({ ...history, steps: [...history.steps, ...noting] })).breach).toBeUndefined()
  return seen.filter((finding) => finding !== undefined)
}

test('a dead agent keeps its problem, its age and its ticket, also at a server with an empty disk and a wrong clock', async () => {
  const seen = await observe(
    lostMember({ kind: 'killed', at: 'agent1' }, FORGOTTEN_MS + 90_000),
    at(130_000, (world) => missedBy(world, 'ns1')),
    faultStep({ kind: 'clock', at: 'ns1', skewMs: 3 * 86_400_000 }, FORGOTTEN_MS + 500),
    faultStep({ kind: 'wiped', at: 'ns1' }, FORGOTTEN_MS, 2000),
    at(FORGOTTEN_MS + 80_000, (world) => missedBy(world, 'ns1')),
    at(FORGOTTEN_MS + 89_000, (world) => ticketsOf(world, 'nrt/agent1')),
  )
  expect(seen).toEqual([
    ['agent nrt/agent1 lost: last heartbeat over 40 d ago'],
    ['agent nrt/agent1 lost: last heartbeat 40 d ago'],
    ['down'],
  ])
})

test('an agent that was stopped cleanly is not missed at first, but days later and until it returns', async () => {
  const look = (atMs) => at(atMs, (world) => missedBy(world, 'ns1'))
  const seen = await observe(
    { ...lostMember({ kind: 'stopped', at: 'agent1' }, 141_000), judges: [] },
    ...['store1', 'store2'].map((store) => faultStep({ kind: 'emptied', at: store }, 20_000, 1000)),
    look(90_000),
    look(130_000),
    at(131_000, (world) => world.machines.at(-1).start()),
    look(140_000),
  )
  expect(seen).toEqual([[], ['agent nrt/agent1 lost: last heartbeat 40 d ago'], []])
})

test.each([
  ['a minute', 88_000],
  ['weeks', FORGOTTEN_MS],
])('a server that has been cut from the stores for %s stops deploys, until it leaves the keys', async (_, atMs) => {
  const history = lostMember({ kind: 'uplink', at: 'ns3' }, atMs + 90_000)
  const { layout, settings } = history
  settings.services.web = { policy: 'all', checks: ['tcp'], pools: { ams: ['10.1.0.1'], ord: ['10.2.0.1'] } }
  settings.zone.steer.www = 'web'
  const deploy = async (world) => {
    const request = { method: 'POST', path: 'deploys', body: { target: 'ams', reason: 'test' } }
    const { status, body } = await call(world, world.server('ns1'), request)
    return body.detail ?? status
  }
  const remove = (world) => {
    const keys = filesOf(layout.agents[0], { ...layout, servers: layout.servers.slice(0, 2) }, settings)['fleet.yaml']
    for (const { files, member } of world.machines) files.write(join(world.folderOf(member), 'fleet.yaml'), keys)
  }
  const seen = await observe(
    { ...history, judges: [], steps: history.steps.filter((step) => step.atMs < atMs) },
    at(atMs, deploy),
    at(atMs + 1000, remove),
    at(atMs + 10_000, (world) => missedBy(world, 'ns1')),
    at(atMs + 11_000, deploy),
    at(atMs + 89_000, (world) => ticketsOf(world, 'sin/ns3')),
  )
  expect(seen).toEqual([expect.stringContaining('the drain does not reach sin/ns3'), [], 201, ['down', 'up']])
})

test('a fleet without keys forgets a member with its entry', async () => {
  const history = lostMember({ kind: 'killed', at: 'agent1' }, FORGOTTEN_MS + 1000, false)
  const look = at(FORGOTTEN_MS, (world) => missedBy(world, 'ns1'))
  expect(await observe(history, look)).toEqual([[]])
})
