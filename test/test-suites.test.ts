import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { packagesInOrder, ROOT } from './source-files.ts'

/** Prints the value of an expression that uses the exports of the scripts. */
function evaluate(expression: string) {
  const code = `import { GROUPS, jestCommand, selectGroups } from './scripts/test-suites.mjs'
    import { PEERS, peersOf } from './scripts/peers.mjs'
    console.log(JSON.stringify(${expression}))`
  return spawnSync(process.execPath, ['--input-type=module', '--eval', code], { cwd: ROOT, encoding: 'utf8' })
}

const select = (command: string, ...args: string[]) =>
  evaluate(`(await selectGroups('${command}', ${JSON.stringify(args)})).map(({ command }) => command)`)

const NOT_SOURCE = /^release$|(^|\/)(node_modules|dist|\.\w+)$/

function testFilesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return NOT_SOURCE.test(path) ? [] : testFilesIn(path)
    return /\.test\.\w+$/.test(path) ? [path] : []
  })
}

test('every test file is run exactly once by the two commands', () => {
  const calls: string[][] = JSON.parse(evaluate(`GROUPS.map((group) => jestCommand(group, ['--listTests']))`).stdout)
  const listed = calls.flatMap(([node, ...args]) =>
    execFileSync(node, args, { cwd: ROOT, encoding: 'utf8' }).trim().split('\n'),
  )
  expect(listed.map((file) => relative(ROOT, file)).sort()).toEqual(testFilesIn('.').sort())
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

test('a command that is given files of both suites runs its own, and names the others', () => {
  expect(select('npm test', '-t', 'a name', 'test/docs', 'test/xdp/frames')).toMatchObject({
    status: 0,
    stdout: '["npm test"]\n',
    stderr: 'Not run by this command. Use: npm run test:peers -- test/xdp/frames.test.ts\n',
  })
})

describe('the programs that quick tests need', () => {
  const programs: string[] = JSON.parse(evaluate('Object.keys(PEERS)').stdout)
  const demandedFor = (path: string) =>
    JSON.parse(evaluate(`Object.keys(peersOf((await selectGroups('npm test', ['${path}']))[0].selected))`).stdout)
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

  test('npm test demands the programs of the selected packages, and all for a scenario', () => {
    expect(demandedFor('packages/steering')).toEqual([])
    expect(demandedFor('packages/(compat|geo)/')).toEqual(['mmdblookup', 'promtool'])
    expect(demandedFor('test/scenarios/apply')).toEqual(programs)
  })
})
