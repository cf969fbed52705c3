import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { evaluate } from '../support/scripts.ts'

const SCRIPTS = ['jobs', 'options', 'passes', 'run-files', 'summary'].map((name) => `full-run/${name}`)
const run = (expression) => evaluate([...SCRIPTS, 'test-suites'], expression)
const resultOf = (expression) => JSON.parse(run(expression).stdout.trim().split('\n').at(-1))

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'full-run-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

describe('the order of a run', () => {
  /** Plays all slow files with jobs of made-up lengths. `outcomes` has what the runs of some files give, one after the other. */
  const play = (cores, outcomes = {}) =>
    resultOf(`await (async () => {
      const [outcomes, running, starts] = [${JSON.stringify(outcomes)}, new Set(), []]
      const results = await runFiles(SLOW_FILES, { cores: ${cores}, onResult() {}, async run(job) {
        starts.push({ files: job.files, groups: [...running.add(job)].map(({ group }) => ({ ...group, files: '' })) })
        for (const _ of job.files[0]) await new Promise(setImmediate)
        running.delete(job)
        return job.files.map((file) => ({ file, outcome: outcomes[file]?.shift() ?? 'pass' }))
      } })
      return { starts, results, all: SLOW_FILES }
    })()`)

  test.each([1, 2, 8])(
    'a run fills %i cores but no more, and runs only the background beside a serial file',
    (cores) => {
      const { starts, all } = play(cores)
      expect(starts.flatMap(({ files }) => files).sort()).toEqual(all.sort())
      expect(Math.max(...starts.map(({ groups }) => groups.reduce((sum, group) => sum + group.cores, 0)))).toBe(cores)
      const serial = starts.filter(({ groups }) => groups.some(({ isSerial }) => isSerial))
      expect(new Set(serial.map(({ groups }) => groups.filter((group) => !group.isBackground).length))).toEqual(
        new Set([1]),
      )
    },
  )

  test.each([
    [['timeout', 'pass'], 'flaky', 1],
    [['timeout', 'timeout', 'pass'], 'timeout', 1],
    [['timeout', 'fail', 'pass'], 'fail', 1],
    [['fail', 'pass'], 'fail', 0],
  ])('a file that would give %j ends as %s, after %i more runs alone', (outcomes, outcome, repeats) => {
    const file = 'test/examples.test.ts'
    const { starts, results } = play(2, { [file]: outcomes })
    expect(results.filter((result) => result.outcome !== 'pass')).toEqual([{ file, outcome }])
    const alone = { files: [file], groups: [expect.anything()] }
    expect(starts.filter(({ files }) => files.includes(file)).slice(1)).toEqual(Array(repeats).fill(alone))
  })

  test('shards have each file once, and equal parts of the how-tos, in whatever order the files are listed', () => {
    const shards = resultOf('[1, 2, 3, 4].map((part) => takeShard(SLOW_FILES.reverse(), { part, parts: 4 }))')
    expect(shards.flat().sort()).toEqual(resultOf('SLOW_FILES').sort())
    const howTos = shards.map((files) => files.filter((file) => file.startsWith('test/manual/')).length)
    expect(Math.max(...howTos) - Math.min(...howTos)).toBeLessThanOrEqual(1)
  })
})

describe('the record', () => {
  const results = ['pass', 'flaky', 'skip', 'timeout', 'fail'].map((outcome, i) => {
    return { file: `test/${outcome}.ts`, outcome, seconds: 1, commit: `commit${i}` }
  })
  const each = (call) => resultOf(`${JSON.stringify(results)}.flatMap((one) => new Passes('${folder}').${call} ?? [])`)

  test('a later process finds the passes with their commits, until they are forgotten', () => {
    each('record(one)')
    expect(each('read(one.file)')).toEqual(results.slice(0, 2))
    each('forget(one.file)')
    expect(each('read(one.file)')).toEqual([])
  })

  test.each(['', '{"file":"te', 'null', '{"file":"test/pass.ts"}'])('the damaged record %j is not a pass', (text) => {
    each('record(one)')
    writeFileSync(join(folder, 'test/pass.ts.json'), text)
    expect(each('read(one.file)')).toEqual([results[1]])
  })

  test('the summary counts the passes of each commit, and names all other files', () => {
    expect(resultOf(`formatSummary(${JSON.stringify([results[0], ...results])})`).split('\n')).toEqual([
      '2 of 6 files passed on commit0',
      '1 of 6 files passed on commit1',
      'FAIL test/fail.ts',
      'FLAKY test/flaky.ts',
      'SKIP test/skip.ts',
      'TIMEOUT test/timeout.ts',
    ])
  })

  test('the stopwatch prints the duration, and how idle the cores were', () => {
    expect(
      resultOf('await new Promise((done) => setTimeout(done, 20, startStopwatch())).then((print) => print())'),
    ).toMatch(/^[\d.]+ min, cores \d+ % idle$/)
  })
})

describe('the options', () => {
  const read = (line) => `readOptions(${JSON.stringify(line.split(' '))})`

  test.each(['--shard 2/4', '--shard=2/4'])(
    'the run takes its own options, such as %s, and leaves the rest to jest',
    (shard) => {
      expect(resultOf(read(`--gate test/xdp ${shard} -t name --resume`))).toEqual({
        gate: true,
        shard: { part: 2, parts: 4 },
        resume: true,
        list: false,
        args: ['test/xdp', '-t', 'name'],
      })
    },
  )

  test.each([
    ['--shard', 'expected K/N'],
    ['--shard 0/4', 'expected K/N'],
    ['--shard 5/4', 'expected K/N'],
    ['--resume=yes', '--resume takes no value'],
    ['--onlyFailures', '--onlyFailures does not work here'],
  ])('the run refuses %s', (line, message) => {
    expect(run(read(line))).toMatchObject({ status: 2, stderr: expect.stringContaining(message) })
  })
})
