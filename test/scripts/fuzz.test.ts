import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { evaluate } from '../support/scripts.ts'

const fuzz = (...args: string[]) =>
  spawnSync(process.execPath, ['scripts/fuzz.mjs', ...args], { cwd: ROOT, encoding: 'utf8' })

/** Shares seconds among files whose turns take the given seconds. The file `broken` fails, and `stuck` hangs. */
function share(seconds: number, costs: Record<string, number>, seed = 0) {
  const expression = `await (async () => {
    const [costs, time] = [${JSON.stringify(costs)}, new AbortController()]
    const targets = Object.keys(costs).map((file) => ({ file, kind: 'laws', count: 1 }))
    let left = ${seconds}
    const play = async (turn) => {
      left -= costs[turn.file]
      if (left <= 0) time.abort()
      const outcome = { broken: 'failed', stuck: 'hung' }[turn.file] ?? 'passed'
      return { ...turn, outcome, ms: 1000 * costs[turn.file] }
    }
    const played = await shareTime(targets, { seed: ${seed}, lanes: 1, timeUp: time.signal, play })
    return { played, summary: formatSummary(targets, played) }
  })()`
  return JSON.parse(evaluate(['fuzz/share-time'], expression).stdout)
}

test('files get equal time, each turn has a new seed, and short turns grow', () => {
  const { played } = share(24, { long: 6, short: 3 })
  expect(played.map(({ file, count }) => `${file} ${count}`).join()).toBe(
    'long 1,short 1,short 4,long 1,short 16,short 64',
  )
  expect(new Set(played.map(({ file, seed }) => file + seed)).size).toBe(6)
})

test('a file that fails gets no second turn, and the others go on', () => {
  expect(share(11, { broken: 1, sound: 5 }).played.map(({ file }) => file)).toEqual(['broken', 'sound', 'sound'])
})

test('the summary has the command for each turn that failed or hung, and names the files that had no turn', () => {
  expect(share(5, { last: 1, broken: 1, stuck: 9 }, 7).summary.split('\n')).toEqual([
    'NOT TRIED last',
    'FAIL npm run fuzz -- --laws 1 --seed 7 broken',
    'HUNG for 9 s: npm run fuzz -- --laws 1 --seed 7 stuck',
    '2 of 2 turns failed. 2 of 3 files had a turn.',
    'Give more minutes to try the others.',
  ])
})

test.each([
  ['passed', 'packages/text/src/durations.test.ts', 1, 'new AbortController().signal'],
  ['failed', 'packages/text/src/missing.test.ts', 1, 'new AbortController().signal'],
  ['hung', 'packages/text/src/durations.test.ts', 1e6, 'AbortSignal.timeout(1000)'],
])('a real turn ends as %s', (outcome, file, count, overdue) => {
  const turn = JSON.stringify({ file, kind: 'laws', count, seed: 5 })
  const { stdout } = evaluate(['fuzz/play-turn'], `await playTurn(${turn}, ${overdue})`)
  expect(stdout).toContain(`"outcome":"${outcome}"`)
  expect(stdout.includes(`again with: npm run fuzz -- --laws ${count} --seed 5 ${file}`)).toBe(outcome !== 'passed')
})

test('the search has every kind of test, and every file that uses fast-check or reads the seed', () => {
  const [targets, kinds, files] = JSON.parse(
    evaluate(['fuzz/targets', 'test-suites'], '[listTargets(), Object.keys(KINDS), TEST_FILES]').stdout,
  )
  expect(new Set(targets.map(({ kind }) => kind))).toEqual(new Set(kinds))
  const random = files.filter((file) => /\bfc\.\w|FUZZ_[S]EED/.test(readFileSync(join(ROOT, file), 'utf8')))
  expect(random.filter((file) => !targets.some((target) => target.file === file))).toEqual([])
})

test.each([
  ['--minutes 0', '--minutes 0: expected a number above 0'],
  ['--minutes 10001', 'at most 10000'],
  ['--laws 1.5', '--laws 1.5: expected a whole number'],
  ['--laws=', '--laws is empty'],
  ['--seed=', '--seed is empty'],
  ['--hours 1', "Unknown option '--hours'"],
  ['docs', 'no test with random cases in "docs"'],
  ['--laws 0 packages/text', 'nothing to run'],
  ['--laws 0 ./packages/text/', 'nothing to run'],
  ['packages/tex/', 'no test with random cases in "packages/tex/"'],
])('npm run fuzz refuses %s', (args, problem) => {
  expect(fuzz(...args.split(' '))).toMatchObject({ status: 2, stderr: expect.stringContaining(problem) })
})
