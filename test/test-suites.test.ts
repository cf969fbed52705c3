import { execFileSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { ROOT } from './source-files.ts'

/** Prints the value of an expression that uses the exports of the script. */
function evaluate(expression: string) {
  const code = `import { GROUPS, jestCommand, selectGroups } from './scripts/test-suites.mjs'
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
