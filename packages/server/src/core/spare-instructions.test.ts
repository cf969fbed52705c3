import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CONFIG, openFixture, type ServerFixture, startAgain } from '../testing/server.ts'
import { STATE_FILE } from './open-fleet.ts'

const drain = (id, more) => ({
  id,
  target: { kind: 'site', site: 'fra' },
  action: 'drain',
  reason: 'test',
  author: 'alice',
  createdAt: 1,
  ...more,
})
const revocation = (id) => ({ id, sha256: id, createdAt: 1 })
const clearing = (id) => ({ id, by: 'bob', at: 2 })

let fixture: ServerFixture
let stateFile: string
let spareFile: string

beforeEach(async () => {
  fixture = await openFixture(CONFIG.replace('checks: [tcp]', ''))
  const { stateDir } = fixture
  stateFile = join(stateDir, STATE_FILE)
  spareFile = join(stateDir, 'instructions.json')
})

afterEach(() => fixture.close())

/** Starts and stops a server. Returns the ids of what was in force at its start. */
async function run(change = async () => {}, inherited = undefined) {
  const { fleet, lifecycle } = startAgain(fixture, inherited)
  const ids = [...fleet.overrides.inForce, ...fleet.revoked.inForce].map(({ id }) => id)
  await change(fleet)
  await lifecycle.stop()
  return ids
}

async function makeAll(fleet) {
  await fleet.change(fleet.overrides, { made: [drain('half', { percent: 50 }), drain('whole')] })
  await fleet.change(fleet.revoked, { made: [revocation('token')] })
}

/** Changes the state file as an earlier release does, and returns its content. */
async function rewrite(change) {
  const state = change(fixture.stateFile(STATE_FILE).read().content)
  await fixture.stateFile(STATE_FILE).save(() => state)
  return state
}

const asB7b9a8c8 = ({ revoked, overrides: { partial, ...overrides }, ...rest }) => ({ ...rest, overrides })

test('partial drains and revocations survive a release that drops them from the state file', async () => {
  await run(makeAll)
  const state = await rewrite(asB7b9a8c8)
  expect(await run(undefined, state)).toEqual(['half', 'whole', 'token'])
  expect(await run()).toEqual(['half', 'whole', 'token'])
})

test('what an earlier release has cleared does not return from the second copy', async () => {
  await run(makeAll)
  await rewrite((state) => ({
    ...state,
    overrides: { ...state.overrides, cleared: [clearing('half')] },
    revoked: { ...state.revoked, cleared: [clearing('token')] },
  }))
  expect(await run()).toEqual(['whole'])
})

test('what this release has cleared does not return when the state file is lost', async () => {
  await run(makeAll)
  await run(async (fleet) => {
    await fleet.clear(clearing('half'))
    await fleet.change(fleet.revoked, { cleared: [clearing('token')] })
  })
  writeFileSync(stateFile, 'damaged')
  expect(await run()).toEqual([])
})

test('a damaged second copy is reported and written again', async () => {
  await run(makeAll)
  const before = readFileSync(spareFile, 'utf8')
  writeFileSync(spareFile, 'damaged')
  expect(await run()).toEqual(['half', 'whole', 'token'])
  expect(fixture.lines).toContainEqual(expect.objectContaining({ event: 'state_unreadable', file: spareFile }))
  expect(readFileSync(spareFile, 'utf8')).toBe(before)
})

test('a server without partial drains and revocations writes no second copy', async () => {
  await run((fleet) => fleet.override(drain('whole')))
  expect([existsSync(stateFile), existsSync(spareFile)]).toEqual([true, false])
})
