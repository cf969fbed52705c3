import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { clientOf } from '../client/api-options.ts'
import { Forbidden, NotFound } from '../client/request-failures.ts'
import { askPlan } from '../plan/ask-plan.ts'
import { originOf } from '../plan/refuse-undoing.ts'
import { apply } from './apply-verb.ts'
import { rollback } from './rollback-verb.ts'
import { followRollout } from './run-rollout.ts'

jest.mock('../client/api-options.ts', () => ({ clientOf: jest.fn() }))
jest.mock('@windrose/terminal/user-name', () => ({ userName: () => 'ann' }))
jest.mock('../plan/ask-plan.ts', () => ({ askPlan: jest.fn() }))
jest.mock('../plan/plan-text.ts', () => ({ formatPlan: () => 'the plan', planSummary: () => ['one', 'two'] }))
jest.mock('@windrose/terminal/progress/progress', () => ({
  progress() {},
  endProgress() {},
  aboveProgress: (print) => print(),
}))

const folder = mkdtempSync(join(tmpdir(), 'windrose-apply-'))
const file = join(folder, 'new.yaml')
const PLAN = { before: { revision: 'a' }, after: { revision: 'b' }, changed: true, failingChecks: 0, chains: [] }
const OLD = { id: 'r1', parent: null, kind: 'apply', content: 'c', author: 'ann', reason: '', plan: '', phase: 'done' }
const NEW = { ...OLD, id: 'r2', parent: 'r1', first: 'fra/ns1', servers: [{ server: 'fra/ns1', state: 'agrees' }] }
const FLEET = { head: 'r1', settled: true, lost: [], notes: [], servers: [], rollouts: [OLD] }
const { isTTY } = process.stdin
let output = ''

beforeEach(() => {
  output = ''
  process.stdin.isTTY = false
  writeFileSync(file, 'state_dir: mine\nsites: { fra: {} }\n')
  jest.mocked(askPlan).mockResolvedValue(PLAN)
  for (const stream of [process.stdout, process.stderr]) {
    jest.spyOn(stream, 'write').mockImplementation((text) => {
      output += text
      return true
    })
  }
})
afterEach(() => jest.restoreAllMocks())
afterAll(() => {
  process.stdin.isTTY = isTTY
  rmSync(folder, { recursive: true })
})

function useServer(before = {}, ending = {}, after = {}) {
  const get = jest.fn().mockResolvedValueOnce({ ...FLEET, ...before })
  get.mockResolvedValue({ ...FLEET, rollouts: [{ ...NEW, ...ending }, OLD], ...after })
  const send = jest.fn().mockResolvedValue(NEW)
  const compare = jest.fn().mockResolvedValue({ differing: [], file: '/nowhere/windrose.yaml', stateDir: '/nowhere' })
  const plan = jest.fn().mockRejectedValue(new NotFound('no files to compare'))
  const post = (key, input) =>
    (key.endsWith('/compare') ? compare : key.endsWith('/plan') ? plan : send.bind(null, key))(input)
  const client = { send, compare, plan, call: (key, input) => (key.startsWith('GET') ? get() : post(key, input)) }
  jest.mocked(clientOf).mockReturnValue(client)
  return client
}

test.each([
  [{}, 0, 'rollout r2: applied'],
  [
    { phase: 'aborted', aborted: { by: 'iad/ns2', why: 'down' } },
    1,
    'aborted and undone, because iad/ns2 reports: down',
  ],
  [{ phase: 'lost', aborted: { by: 'iad/ns2', why: 'r3' } }, 1, 'another apply won: r3'],
])('apply sends the fleet settings with the plan, and reports the end %j', async (ending, code, text) => {
  const client = useServer({}, ending)
  expect(await apply({ file, yes: true, reason: 'why' })).toBe(code)
  const files = { 'windrose.yaml': '\nsites: { fra: {} }\n' }
  expect(client.send.mock.calls[0][1]).toMatchObject({ files, parent: 'r1', plan: 'one\ntwo', reason: 'why' })
  expect(output).toContain(text)
  expect(output.includes('no rollback is needed')).toBe(ending.phase === 'aborted')
})

test.each([true, false])('apply sends the value of --allow-unserved (%s)', async (allowUnserved) => {
  const client = useServer()
  await apply({ file, yes: true, allowUnserved })
  expect(client.send.mock.calls[0][1].allowUnserved).toBe(allowUnserved)
})

test.each([
  ['add --yes', {}, () => PLAN, {}],
  ['--allow-failing-checks', {}, () => ({ ...PLAN, failingChecks: 1 }), { yes: true }],
  ['takes none', { unavailable: 'takes none' }, () => PLAN, { yes: true }],
  ['another apply won', { rollouts: [{ ...NEW, phase: 'rest' }] }, () => PLAN, { yes: true }],
  ['the files changed', {}, () => writeFileSync(file, 'sites: { iad: {} }') ?? PLAN, { yes: true }],
  ['1 error', {}, () => writeFileSync(file, 'sites: 1') ?? PLAN, { yes: true }],
])('apply starts nothing, and reports "%s"', async (message, before, plan, options) => {
  jest.mocked(askPlan).mockImplementation(plan)
  const client = useServer(before)
  await expect(apply({ file, ...options })).rejects.toThrow(message)
  expect(client.send).not.toHaveBeenCalled()
})

test('apply goes on with a failing check if it is allowed, and does nothing for the revision in force', async () => {
  jest.mocked(askPlan).mockResolvedValue({ ...PLAN, failingChecks: 1 })
  useServer()
  expect(await apply({ file, yes: true, allowFailingChecks: true })).toBe(0)
  jest.mocked(askPlan).mockResolvedValue({ ...PLAN, after: PLAN.before })
  useServer()
  expect(await apply({ file })).toBe(0)
  expect(output).toContain('nothing to apply')
})

test('apply names the machine settings that it does not apply, also if there is nothing to apply', async () => {
  writeFileSync(file, 'notify: [{ url: "http://127.0.0.1/secret" }]\nlog: {}\nsites: { fra: {} }\n')
  jest.mocked(askPlan).mockResolvedValue({ ...PLAN, after: PLAN.before })
  const { compare } = useServer()
  compare.mockResolvedValue({ differing: ['notify'] })
  expect(await apply({ file, json: true })).toBe(0)
  expect(output).toMatch(/are not applied: notify\n.*windrose reload.*"notApplied": \[\s+"notify"\s+\]/s)
  expect(Object.keys(compare.mock.calls[0][0].machineSettings)).toEqual(['notify', 'log'])
  expect(JSON.stringify(compare.mock.calls) + output).not.toContain('secret')
})

test('apply names all machine settings if its token may not compare them', async () => {
  const { compare } = useServer()
  compare.mockRejectedValue(new Forbidden('no'))
  expect(await apply({ file, yes: true })).toBe(0)
  expect(output).toContain("could not be compared with the server's, and are not applied: state_dir")
})

describe('on a machine whose server is not the one that is asked', () => {
  const [own, copy, other, note] = ['windrose.yaml', 'gslb.yaml', 'other.yaml', 'state/own-file'].map((name) =>
    join(folder, 'etc', name),
  )
  const HEAD = { ...OLD, content: 'c'.repeat(64), startedAt: '2026-01-02T00:00:00Z', origin: 'laptop:/gslb.yaml' }
  const MINE = () => ({ ...HEAD, origin: originOf(copy) })
  const header = (letter) => `# Pulled from rollout r0, content ${letter.repeat(12)}. \n`

  function applyOwn({ file = own, rollouts = [HEAD], first = '', since = '2026-01-01', force = false }) {
    mkdirSync(join(folder, 'etc/state'), { recursive: true })
    for (const path of [own, other]) writeFileSync(path, 'state_dir: state\ninclude: gslb.yaml\n')
    writeFileSync(copy, `${first}sites: { fra: {} }\n`)
    writeFileSync(note, `${own}\n`)
    utimesSync(note, new Date(since), new Date(since))
    useServer({ rollouts })
    return apply({ file, yes: true, force })
  }

  test.each([
    ['its own file', {}],
    ['the copy that its own file includes', { file: copy }],
    ['a copy that was pulled from another revision', { first: header('d') }],
    ['its own file after an apply without an origin', { rollouts: [{ ...HEAD, origin: undefined }] }],
    ['its own file if it was rebuilt since that path was applied', { rollouts: [MINE()], since: '2026-01-03' }],
  ])('apply refuses %s', async (_, given) => {
    await expect(applyOwn(given)).rejects.toThrow(`Run "windrose config pull ${join(folder, 'etc')}" first`)
  })

  test.each([
    ['its own file with --force', { force: true }],
    ['another file with the same machine settings', { file: other }],
    ['a copy that was pulled from the revision in force', { first: header('c') }],
    ['its own file again', { rollouts: [MINE()] }],
    [
      'its own file after a rollback to it',
      {
        rollouts: [
          { ...HEAD, origin: undefined },
          { ...MINE(), id: 'r0' },
        ],
      },
    ],
    ['its own file while own files are in force', { rollouts: [{ ...HEAD, content: null }] }],
  ])('apply takes %s', async (_, given) => {
    expect(await applyOwn(given)).toBe(0)
  })
})

test('rollback names what it returns to, and refuses what was never applied', async () => {
  const client = useServer()
  expect(await rollback({ yes: true })).toBe(0)
  expect(client.send.mock.calls[0][1]).toMatchObject({ to: undefined, parent: 'r1', running: null })
  useServer()
  await expect(rollback({ to: 'r9' })).rejects.toThrow('no rollout "r9"')
  useServer({ head: null })
  await expect(rollback({})).rejects.toThrow('nothing to roll back')
})

test.each([
  ["the token's team", async () => ({ by: 'token', teams: ['shop'] }), {}, /by team shop$/],
  ['the team of --team', async () => ({ by: 'token', teams: ['shop'] }), { team: 'mail' }, /by team mail$/],
  ['the platform with --overrule', async () => ({ by: 'token', teams: ['shop'] }), { overrule: ['mail'] }, /applied$/],
  ['the platform if the token has no team', async () => ({ by: 'token' }), {}, /applied$/],
  ['the platform if the server does not describe the token', () => Promise.reject(new NotFound('')), {}, /applied$/],
])('rollback acts for %s', async (_, session, input, text) => {
  const call = async (key) => (key.endsWith('/session') ? session() : { ...FLEET, head: null })
  jest.mocked(clientOf).mockReturnValue({ call })
  await expect(rollback({ tokenFile: 'token', yes: true, ...input })).rejects.toThrow(text)
})

test('rollback shows and records its own plan, not that of the rollout that it undoes', async () => {
  const { plan, send } = useServer({ rollouts: [{ ...OLD, plan: 'now signed' }] })
  plan.mockResolvedValue(PLAN)
  expect(await rollback({ yes: true })).toBe(0)
  expect([output.includes('the plan'), output.includes('now signed')]).toEqual([true, false])
  expect(send.mock.calls[0][1].plan).toBe('one\ntwo')
})

test('rollback goes on without a plan, and says what it undoes', async () => {
  const { send } = useServer({ rollouts: [{ ...OLD, plan: 'now signed' }] })
  send.mockResolvedValue({ ...NEW, chains: [{ outcome: 'unknown', message: 'its parent was not asked' }] })
  expect(await rollback({ yes: true })).toBe(0)
  expect(output).toMatch(
    /no plan of this rollback: no files to compare\nit undoes .*\n +now signed\nwarning: its parent/,
  )
  expect(send.mock.calls[0][1]).not.toHaveProperty('plan')
})

test.each([apply, rollback])('%p breaks a chain of trust only with the option', async (verb) => {
  const breaking = { ...PLAN, chains: [{ zone: 'test.', outcome: 'breaks' }] }
  jest.mocked(askPlan).mockResolvedValue(breaking)
  useServer().plan.mockResolvedValue(breaking)
  await expect(verb({ file, yes: true })).rejects.toThrow('--allow-broken-chain')
  const { plan, send } = useServer()
  plan.mockResolvedValue(breaking)
  expect(await verb({ file, yes: true, allowBrokenChain: true })).toBe(0)
  expect(send.mock.calls[0][1].allowBrokenChain).toBe(true)
})

test.each([
  ['current', 0, 'rollout r2: aborted and undone'],
  ['behind', 1, 'not all servers are back yet'],
])('rollback ends a running rollout, and reports servers that are %s', async (state, code, text) => {
  const aborted = { ...NEW, phase: 'aborted', aborted: { by: 'fra/ns1', why: 'ann has ended it' } }
  const after = { ...FLEET, servers: [{ server: 'fra/ns1', state }], rollouts: [aborted, OLD] }
  const call = jest.fn().mockResolvedValueOnce({ ...FLEET, rollouts: [{ ...NEW, phase: 'rest' }, OLD] })
  jest.mocked(clientOf).mockReturnValue({ call: call.mockResolvedValueOnce(aborted).mockResolvedValue(after) })
  expect(await rollback({ yes: true })).toBe(code)
  expect(call.mock.calls[1][1]).toMatchObject({ parent: 'r1', running: 'r2' })
  expect(output).toContain(text)
})

test('following outlasts a restart of the server, and gives up with exit code 3', async () => {
  const { signal } = new AbortController()
  const pause = async () => {}
  const get = jest.fn().mockRejectedValue(new Error('no server'))
  await expect(followRollout({ call: get, forgetServer() {} }, NEW, signal, pause)).rejects.toMatchObject({ code: 3 })
  get.mockRejectedValueOnce(new Error('no server')).mockResolvedValue({ ...FLEET, settled: false, rollouts: [NEW] })
  expect((await followRollout({ call: get, forgetServer() {} }, NEW, signal, pause)).rollout.phase).toBe('done')
  get.mockResolvedValue({ ...FLEET, rollouts: [{ ...NEW, phase: 'rest' }] })
  await expect(followRollout({ call: get, forgetServer() {} }, NEW, signal, pause)).rejects.toThrow('is still running')
})

test('following gives up after a minute if each poll runs into its timeout', async () => {
  const call = jest.fn().mockRejectedValue(new Error('no response'))
  jest.spyOn(performance, 'now').mockImplementation(() => call.mock.calls.length * 3000)
  const following = followRollout({ call, forgetServer() {} }, NEW, new AbortController().signal, async () => {})
  await expect(following).rejects.toThrow('outcome of rollout r2 unknown')
  expect(call).toHaveBeenCalledTimes(20)
  expect(output).toBe('no response; still asking for the outcome of rollout r2\n')
})

test.each([
  [{ state: 'behind', problem: 'disk full' }, expect.stringContaining('but not at the running iad/ns2')],
  [{ state: 'behind' }, 0],
  [{ state: 'lost' }, 0],
  [{ state: 'not_taking_part' }, 0],
])('apply fails only if a running server that takes revisions stays behind: %j', async (other, expected) => {
  useServer({}, {}, { servers: [{ server: 'iad/ns2', ...other }] })
  expect(await apply({ file, yes: true }).catch(({ message }) => message)).toEqual(expected)
})
