import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { packagesInOrder, ROOT } from './source-files.ts'
import { evaluate as evaluateWith } from './support/scripts.ts'

const evaluate = (expression: string) => evaluateWith(['test-suites', 'peers'], expression)

const select = (command: string, ...args: string[]) =>
  evaluate(`await selectFiles('${command}', ${JSON.stringify(args)})`)

const NOT_SOURCE = /^release$|(^|\/)(node_modules|dist|\.\w+)$/

function testFilesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return NOT_SOURCE.test(path) ? [] : testFilesIn(path)
    return /\.test\.\w+$/.test(path) ? [path] : []
  })
}

test('every test file is run exactly once by the two commands', () => {
  const calls: string[][] = JSON.parse(
    evaluate(`[QUICK_FILES, SLOW_FILES].map((files) => jestCommand(files, ['--listTests']))`).stdout,
  )
  const listed = calls.flatMap(([node, ...args]) =>
    execFileSync(node, args, { cwd: ROOT, encoding: 'utf8' }).trim().split('\n'),
  )
  expect(listed.map((file) => relative(ROOT, file)).sort()).toEqual(testFilesIn('.').sort())
})

test('every heavy file exists, and is heavy for one reason', () => {
  const heavy: string[] = JSON.parse(evaluate('HEAVY_FILES').stdout)
  expect(heavy.filter((file, i) => !existsSync(join(ROOT, file)) || heavy.indexOf(file) < i)).toEqual([])
})

test('the gate names each of its files once, and all are in the full run', () => {
  const [gate, slow] = JSON.parse(evaluate('[GATE_FILES, SLOW_FILES]').stdout)
  expect(gate.filter((file, i) => !slow.includes(file) || gate.indexOf(file) < i)).toEqual([])
})

test.each(['npm test', 'npm run test:peers'])('%s runs a heavy file that it is given', (command) => {
  expect(select(command, 'test/examples.test.ts')).toMatchObject({ stdout: '["test/examples.test.ts"]\n', stderr: '' })
})

test('test/README.md names every folder with tests', () => {
  const page = readFileSync(join(ROOT, 'test/README.md'), 'utf8')
  const folders = testFilesIn('test').flatMap((file) => /^test\/[^/]+(?=\/)/.exec(file) ?? [])
  expect(folders.filter((folder) => !page.includes(`| \`${folder}\` |`))).toEqual([])
})

test.each([
  ['npm test', 'test/xdp/frames', 'Use: npm run test:peers -- test/xdp/frames.test.ts'],
  ['npm run test:peers', 'test/docs', 'Use: npm test -- test/docs.test.ts'],
  ['npm run test:peers', 'no-such-file', 'No test file of "npm run test:peers" matches no-such-file'],
])('%s fails for %s, which it does not run', (command, path, message) => {
  expect(select(command, path)).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(message) })
})

test('an option that jest does not know is refused by its name', () => {
  expect(select('npm run test:peers', '--resum')).toMatchObject({ status: 2, stderr: expect.stringContaining('resum') })
})

test('a command that is given files of both suites runs its own, and names the others', () => {
  expect(select('npm test', '-t', 'a name', 'test/docs', 'test/xdp/frames')).toMatchObject({
    status: 0,
    stdout: '["test/docs.test.ts"]\n',
    stderr: 'Not run by this command. Use: npm run test:peers -- test/xdp/frames.test.ts\n',
  })
})

describe('the programs that quick tests need', () => {
  const quick: string[] = JSON.parse(evaluate('Object.keys(PEERS)').stdout)
  const slow = ['chromium', 'jq', 'knsupdate', 'promtool']
  const programs = [...quick, ...slow]
  const demandedFor = (path: string) =>
    JSON.parse(evaluate(`Object.keys(peersOf(await selectFiles('npm test', ['${path}'])))`).stdout)
  const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')

  /** The test files, and the helpers that they import from any package. */
  function withHelpers(tests: readonly string[]): string[] {
    const files = new Set(tests)
    for (const file of files) {
      for (const [, target] of read(file).matchAll(/'((?:\.|@windrose\/\S+\/)\S+)'/g)) {
        const path = target.startsWith('.')
          ? join(dirname(file), target)
          : target.replace(/^@windrose\/([^/]+)\/(.+)/, 'packages/$1/src/$2.ts')
        if (/^(test|bench)\/.+\.ts$|\/testing\/.+\.ts$/.test(path) && existsSync(join(ROOT, path))) files.add(path)
      }
    }
    return [...files]
  }

  /** The programs that a file names if it starts processes. A test may also run a shell script from a source in its folder. */
  function programsIn(file: string): string[] {
    const own = read(file)
    if (!/node:child_process|new Running\(|playwright/.test(own)) return []
    const beside = own.includes("execFile('/bin/sh'") ? readdirSync(join(ROOT, dirname(file))) : []
    const sources = beside.filter((name) => /(?<!\.test)\.ts$/.test(name))
    const text = [own, ...sources.map((name) => read(join(dirname(file), name)))].join('\n')
    const code = text.replace(/^\s*(\/\/|\/?\*).*/gm, '').replaceAll('redis-cli', 'redis-server')
    return programs.filter((program) => new RegExp(`(['\`\\s(]|bin/)${program}['\\s]`).test(code))
  }

  test('PEERS_OF_PACKAGES lists exactly the programs that the tests of each package start', () => {
    const names = packagesInOrder().filter((name) => name !== 'simulator')
    const used = names.map((name) => {
      const started = withHelpers(testFilesIn(`packages/${name}`)).flatMap(programsIn)
      return [name, programs.filter((program) => started.includes(program))]
    })
    const listed = evaluate(
      `${JSON.stringify(names)}.map((name) => [name, Object.keys(peersOf(['packages/' + name]))])`,
    )
    expect(Object.fromEntries(JSON.parse(listed.stdout))).toEqual(Object.fromEntries(used))
  })

  test('no file of the quick suite starts a program that only the slow suite installs', () => {
    const started = withHelpers(JSON.parse(evaluate('QUICK_FILES').stdout)).flatMap(programsIn)
    expect(started.filter((program) => slow.includes(program))).toEqual([])
  })

  test('npm test demands the programs of the selected packages, and all for the main job', () => {
    expect(demandedFor('packages/steering')).toEqual([])
    expect(demandedFor('packages/(config|geo)/')).toEqual(['mmdblookup', 'openssl'])
    expect(demandedFor('test/failover.test.ts')).toEqual(quick)
  })
})
