import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readBase, writeBase } from '@windrose/provisioning'
import { askTeamPlan } from './ask-plan.ts'
import { FolderHistory } from './outdated-folder.ts'
import { originOf } from './refuse-undoing.ts'

let root
let dir
let file
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'windrose-base-'))
  dir = join(root, 'gslb')
  file = join(dir, 'gslb.yaml')
  mkdirSync(dir)
})
afterEach(() => rmSync(root, { recursive: true }))

const rollout = (generation, content, more = {}) => ({
  ...{ id: `r${generation}`, generation, content, kind: 'apply', phase: 'done' },
  ...{ author: 'ci', reason: '', origin: 'runner:/gslb.yaml', ...more },
})
const mine = (generation, content) => rollout(generation, content, { author: 'ann', origin: originOf(file) })
const back = (generation, content, author) =>
  rollout(generation, content, { kind: 'rollback', author, origin: undefined })
const A = rollout(1, 'a')

/** The refusal of an apply from a folder with this base, in a fleet with these rollouts, oldest first. */
function refusalOf(base, ...rollouts) {
  writeBase(dir, { server: 'fra/ns1', rollout: base, isPulled: true })
  const objection = historyOf(rollouts).findObjection({ changed: true })
  return objection?.isRefused ? objection.message : undefined
}

function historyOf(rollouts, more = {}) {
  const head = rollouts.findLast(({ phase }) => phase === 'done')?.id ?? null
  const fleet = { head, servers: [{ server: 'fra/ns1' }], rollouts: rollouts.toReversed() }
  return new FolderHistory(file, { ...fleet, ...more })
}

test.each([
  ['an apply from elsewhere', () => [A, A, rollout(2, 'b')], 'apply r2 by ci (from runner:/gslb.yaml)'],
  ['the first apply, after a pull of own files', () => [null, A], 'apply r1 by ci'],
  ['a rollback of its apply by somebody else', () => [mine(2, 'b'), A, mine(2, 'b'), back(3, 'a', 'bob')], 'r3 by bob'],
  [
    'an apply after its own',
    () => [A, A, mine(2, 'b'), rollout(3, 'c')],
    'before apply r3 by ci (from runner:/gslb.yaml), and',
  ],
  ['what the ledger has after it has forgotten the base', () => [A, rollout(50, 'b')], 'apply r50'],
  [
    'the winner of a split',
    () => [mine(2, 'b'), A, { ...mine(2, 'b'), phase: 'lost' }, rollout(2, 'c', { id: 'x' })],
    'apply x',
  ],
])('a pulled folder does not undo %s, and the refusal says whose it is', (_, history, text) => {
  const refusal = refusalOf(...history())
  expect(refusal).toContain(text)
  expect(refusal).toMatch(/windrose config pull .*--force/)
})

test.each([
  ['nothing was applied since', () => [A, A]],
  ['no rollout is done', () => [null]],
  ['a later rollout was aborted', () => [A, A, rollout(2, 'b', { phase: 'aborted' })]],
  ['a later rollout was rolled back', () => [A, A, rollout(2, 'b'), back(3, 'a', 'ci')]],
  ['its own apply ended while nobody watched', () => [A, A, mine(2, 'b')]],
  ['its author has rolled back its apply', () => [mine(2, 'b'), A, mine(2, 'b'), back(3, 'a', 'ann')]],
  ['it was pulled from another fleet', () => [rollout(7, 'z', { id: 'other' }), A, rollout(2, 'b')]],
])('a pulled folder is applied if %s', (_, history) => {
  expect(refusalOf(...history())).toBeUndefined()
})

describe('a folder that was applied, but not pulled', () => {
  const undoing = (id) => ({ changed: true, undoes: { rollout: { id }, changes: ['record ns1 added'], caller: 'ann' } })
  const ofAnn = (generation, origin) => rollout(generation, `c${generation}`, { author: 'ann', origin })
  beforeEach(() => historyOf([A]).advance({ ...A, first: 'fra/ns1' }))

  test.each([
    ["a colleague's change", () => [rollout(2, 'b')], 'apply r2 by ci'],
    ["a colleague's change before the latest", () => [rollout(2, 'b'), ofAnn(3, originOf('x'))], 'apply r2 by ci'],
    ['a change with the same token from another computer', () => [ofAnn(2, 'laptop:/gslb.yaml')], 'from laptop'],
    ["a colleague's change that a restored backup lacks", () => [rollout(2, 'b'), mine(3, 'c')], 'apply r2 by ci'],
  ])('does not undo %s', (_, later, text) => {
    const history = historyOf([A, ...later()])
    expect(history.since).toBe('r2')
    expect(() => history.refuseOutdated(undoing('r2'))).toThrow(new RegExp(`${text}.*record ns1 added.*--force`))
  })

  test.each([
    ["it has the colleague's change", () => [[A, rollout(2, 'b')], { changed: true }]],
    ['it undoes a change of its author from another copy', () => [[A, ofAnn(2, originOf('x'))], undoing('r2')]],
    ["it undoes a colleague's change that it has had", () => [[A], undoing('r1')]],
    ['it undoes only the latest change, which is its own', () => [[A, rollout(2, 'b'), mine(3, 'c')], undoing('r3')]],
  ])('is applied if %s', (_, make) => {
    const [rollouts, plan] = make()
    expect(historyOf(rollouts).findObjection(plan)).toBeUndefined()
  })
})

describe('a folder without a record', () => {
  const git = (cwd, ...args) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd, stdio: 'pipe' })
  const commit = (text) => {
    writeFileSync(file, text)
    git(dir, 'add', '.')
    git(dir, 'commit', '-m', text)
  }
  const objectionTo = (latest, from = file) => {
    const undoes = { rollout: rollout(2, 'b', latest), changes: ['record ns1 added'], caller: 'ci' }
    const fleet = { head: 'r2', servers: [], rollouts: [undoes.rollout, A] }
    return new FolderHistory(from, fleet).findObjection({ changed: true, undoes })
  }
  const clone = (name, ...more) => {
    git(root, 'clone', ...more, `file://${dir}`, name)
    return join(root, name, 'gslb.yaml')
  }

  test("does not undo a colleague's change, and is told to pull", () => {
    expect(objectionTo({ author: 'bob' })).toEqual({
      isRefused: true,
      message: expect.stringMatching(/would undo apply r2 by bob .*record ns1 added.*config pull.*--force/),
    })
  })

  test("in git, does not undo a colleague's change, even if it has the commit or was pulled since", () => {
    git(dir, 'init')
    commit('one')
    const latest = { author: 'bob', origin: originOf(file) }
    expect(objectionTo(latest).message).toMatch(/would undo apply r2 by bob .*git pull.*--force/)
    writeBase(dir, { server: 'fra/ns1', rollout: rollout(2, 'b'), isPulled: true })
    expect(objectionTo(latest).isRefused).toBe(true)
  })

  test('reverts what its author has applied from its history, and nothing else that came with the same token', () => {
    git(dir, 'init')
    commit('one')
    const stale = clone('stale')
    commit('two')
    const origin = originOf(file)
    writeFileSync(file, 'not committed')
    const uncommitted = originOf(file)
    commit('revert')
    expect(objectionTo({ origin }, clone('full'))).toBeUndefined()
    expect(objectionTo({ origin }, clone('shallow', '--depth', '1'))).toBeUndefined()
    expect(objectionTo({ origin }, stale).isRefused).toBe(true)
    expect(objectionTo({ origin: uncommitted }, clone('other')).isRefused).toBe(true)
  })

  test.each([
    ['a full clone', []],
    ['a shallow clone', ['--depth', '1']],
  ])('an older job that is run again in %s at the same path does not undo a later commit', async (_, depth) => {
    git(dir, 'init')
    commit('zero')
    commit('one')
    const job = clone('job', ...depth)
    commit('two')
    const origin = originOf(job).replace(/@\w+$/, /@\w+$/.exec(originOf(file))[0])
    const latest = { origin, startedAt: new Date().toISOString() }
    const undoes = { rollout: rollout(2, 'b', latest), changes: [], caller: 'ci' }
    const client = { call: async () => ({ undoes, warnings: [] }) }
    expect((await askTeamPlan(client, job, 'shop', {})).undoes).toBe(undoes)
    const { isRefused, message } = objectionTo(latest, job)
    expect([isRefused, message.includes('fetch-depth: 0')]).toEqual([true, depth.length > 0])
  })

  test('a shallow clone reverts an earlier commit of its pipeline with one that was made after the rollout', () => {
    git(dir, 'init')
    commit('one')
    const applied = /@\w+$/.exec(originOf(file))[0]
    commit('not applied')
    commit('revert')
    const job = clone('job', '--depth', '1')
    const latest = { origin: originOf(job).replace(/@\w+$/, applied), startedAt: new Date(0).toISOString() }
    expect(objectionTo(latest, job)).toBeUndefined()
    expect(objectionTo({ ...latest, startedAt: undefined }, job).isRefused).toBe(true)
    expect(objectionTo({ ...latest, origin: `laptop:/gslb.yaml${applied}` }, job).isRefused).toBe(true)
  })

  test('undoes what its author has applied from the same path on another runner, or has rolled back', () => {
    expect(objectionTo({ origin: originOf(file).replace(/^[^:]*/, 'runner7') })).toBeUndefined()
    expect(objectionTo({ kind: 'rollback', origin: undefined })).toBeUndefined()
    expect(objectionTo({ origin: 'laptop:/home/bob/gslb.yaml' }).isRefused).toBe(true)
  })
})

test.each([
  ['in git', () => mkdirSync(join(root, '.git'))],
  ['that everybody can write to', () => chmodSync(dir, 0o1777)],
  ['whose record is a link', () => symlinkSync(root, join(dir, '.windrose-base'))],
])('an apply leaves no record in a folder %s', (_, prepare) => {
  prepare()
  historyOf([A]).advance({ ...A, first: 'fra/ns1' })
  expect(existsSync(join(dir, '.windrose-base/base.json'))).toBe(false)
})

test('an apply to another fleet leaves the record of a pull alone', () => {
  writeBase(dir, { server: 'fra/ns1', rollout: rollout(7, 'z', { id: 'other' }), isPulled: true })
  historyOf([A]).advance({ ...A, first: 'fra/ns1' })
  expect(readBase(dir)).toMatchObject({ rollout: { id: 'other' }, isPulled: true })
})

test('a pulled folder stays one when it is moved, its copy keeps only the record, and git ignores that', () => {
  writeBase(dir, { server: 'fra/ns1', rollout: A, isPulled: true })
  cpSync(dir, join(root, 'copy'), { recursive: true, preserveTimestamps: true })
  renameSync(dir, join(root, 'moved'))
  expect(['copy', 'moved'].map((name) => readBase(join(root, name)))).toMatchObject([
    { rollout: { id: 'r1' }, isPulled: false },
    { rollout: { id: 'r1' }, isPulled: true },
  ])
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
  git('init')
  expect(git('status', '--porcelain')).toBe('')
})

test.each(['', '{', 'null', '{"server":1}', '{"server":"a","rollout":7}'])('a damaged base %j is none', (text) => {
  writeBase(dir, { server: 'fra/ns1', rollout: A, isPulled: true })
  writeFileSync(join(dir, '.windrose-base/base.json'), text)
  expect(readBase(dir)).toBeUndefined()
})
