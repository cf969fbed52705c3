import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fetchApi } from '../bench/src/measure/fetch-api.ts'
import { createProgram } from '../packages/cli/src/program.ts'
import { VERSION } from '../packages/server/src/version.ts'
import { ROOT } from './source-files.ts'
import { windrose } from './support/processes.ts'
import { startServer } from './support/server.ts'
import { statusOf } from './support/status.ts'

describe('the commit of a build', () => {
  const FILES = ['.gitattributes', 'scripts/run.mjs', 'scripts/release/read-commit.mjs']
  let folder: string
  let head: string
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], { cwd: folder })
  const copyTo = (to) => {
    for (const file of FILES) cpSync(join(ROOT, file), join(to, file))
  }
  const commitOf = (tree) => {
    const print = `import { readCommit } from '${tree}/scripts/release/read-commit.mjs'; console.log(readCommit())`
    return execFileSync(process.execPath, ['--input-type=module', '--eval', print], { encoding: 'utf8' }).trim()
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'windrose-commit-'))
    copyTo(folder)
    git('init', '--quiet')
    git('add', '.')
    git('commit', '--quiet', '--no-gpg-sign', '--message', 'test')
    head = git('rev-parse', 'HEAD').toString().slice(0, 12)
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  test('a checkout has the commit of HEAD, and is dirty once a tracked file changes', () => {
    writeFileSync(join(folder, 'untracked'), '')
    expect(commitOf(folder)).toBe(head)
    appendFileSync(join(folder, 'scripts/run.mjs'), '\n')
    expect(commitOf(folder)).toBe(`${head}-dirty`)
  })

  test('an archive knows its commit without .git', () => {
    const tree = join(folder, 'archive')
    mkdirSync(tree)
    execFileSync('tar', ['-x', '-C', tree], { input: git('archive', 'HEAD') })
    expect(commitOf(tree)).toBe(head)
  })

  test('a copy without .git does not take the commit of a repository around it', () => {
    copyTo(join(folder, 'copy'))
    expect(commitOf(join(folder, 'copy'))).toBe('unknown')
  })
})

test('every verb shows the version and the commit with --version', async () => {
  const verbs = createProgram().commands.map((verb) => [verb.name()])
  const { output } = await windrose('--version')
  expect(output).toMatch(/^\d+\.\d+\.\d+ \(([\da-f]{12}(-dirty)?|unknown)\)\n$/)
  for (const words of [...verbs, ['override', 'set'], ['drain', 'fra']]) {
    expect([words, await windrose(...words, '--version')]).toEqual([words, { code: 0, output }])
  }
})

test('a server shows the commit of its program in the status, the metrics and the log', async () => {
  const [, commit] = /\((.+)\)/.exec((await windrose('--version')).output)
  const server = await startServer({
    'windrose.yaml': 'zones: { gslb.example: { records: zone } }',
    zone: '$TTL 1h\n@ IN SOA ns1 hostmaster 1 1h 15m 1w 30s\n  IN NS ns1\nns1 IN A 127.0.0.1\n',
  })
  try {
    expect(await statusOf(server)).toMatchObject({ version: VERSION, commit })
    const metrics = await (await fetchApi(`${server.api}/metrics`)).text()
    expect(metrics).toContain(`windrose_build_info{version="${VERSION}",commit="${commit}",`)
    expect(server.running.output).toContain(`windrose ${VERSION} (${commit}) starting`)
  } finally {
    await server.stop()
  }
})
