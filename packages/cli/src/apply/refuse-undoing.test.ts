import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readBase, writeBase } from '@windrose/provisioning'
import { followBase, originOf, refuseStalePull } from './refuse-undoing.ts'

let [root, dir, file] = []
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
  writeBase(dir, { server: 'fra/ns1', rollout: base })
  const head = rollouts.findLast(({ phase }) => phase === 'done')?.id ?? null
  const fleet = { head, servers: [{ server: 'fra/ns1' }], rollouts: rollouts.toReversed() }
  const followed = followBase(dir, fleet)
  try {
    if (followed !== undefined) refuseStalePull(file, followed, fleet)
  } catch (error) {
    return error.message
  }
  return undefined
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

test('the base follows a folder that is moved, and is neither copied nor committed', () => {
  writeBase(dir, { server: 'fra/ns1', rollout: A })
  cpSync(dir, join(root, 'copy'), { recursive: true, preserveTimestamps: true })
  renameSync(dir, join(root, 'moved'))
  expect([readBase(join(root, 'copy')), readBase(join(root, 'moved'))?.rollout.id]).toEqual([undefined, 'r1'])
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
  git('init')
  expect(git('status', '--porcelain')).toBe('')
})

test.each(['', '{', 'null', '{"server":1}', '{"server":"a","rollout":7}'])('a damaged base %j is none', (text) => {
  writeBase(dir, { server: 'fra/ns1', rollout: A })
  writeFileSync(join(dir, '.windrose-base/base.json'), text)
  expect(readBase(dir)).toBeUndefined()
})
