import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from './source-files.ts'
import { eventually, Running, WINDROSE, windroseIn } from './support/processes.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-kubernetes-'))
afterAll(() => rmSync(folder, { recursive: true }))

const kubeconfig = (server: string) => `
clusters: [{ name: a, cluster: { server: "${server}" } }]
contexts: [{ name: blue, context: { cluster: a, user: a } }]
current-context: blue
`
writeFileSync(join(folder, 'good'), kubeconfig('https://127.0.0.1:1'))
writeFileSync(join(folder, 'no-url'), kubeconfig('127.0.0.1:1'))
writeFileSync(
  join(folder, 'no-token'),
  `${kubeconfig('https://127.0.0.1:1')}users: [{ name: a, user: { tokenFile: none } }]`,
)
writeFileSync(join(folder, 'broken'), 'users: [{ token: secret\n')

test.each([
  ['--source=../x', 'invalid --source "../x": expected'],
  ['--namespace=', 'invalid --namespace "": expected'],
  ['--resolver=dns', 'invalid --resolver "dns": expected'],
  ['--metrics=here', '--metrics: '],
  ['--token-file=none', 'cannot read none: '],
  ['--kubeconfig=broken', 'cannot read the kubeconfig broken: '],
  ['--kubeconfig=no-url', 'invalid server "127.0.0.1:1"'],
  ['--kubeconfig=no-token', 'cannot read the tokenFile '],
  ['--context=green', 'context "green": choose one with --context (it has: blue)'],
])('windrose kubernetes refuses %s', async (option, message) => {
  const args = ['kubernetes', '--site=fra', '--api=http://127.0.0.1:1', '--kubeconfig=good', option]
  const { code, output } = await windroseIn({ directory: folder }, ...args)
  expect([code, output]).toEqual([1, expect.stringContaining(message)])
  expect(output).not.toContain('secret')
})

describe('a credential plugin', () => {
  let controller: Running
  afterEach(() => controller.stop())
  function startWith(script: string, command = 'sh') {
    const users = [{ name: 'a', user: { exec: { command, args: ['-c', script] } } }]
    writeFileSync(join(folder, 'plugin'), `${kubeconfig('https://127.0.0.1:1')}users: ${JSON.stringify(users)}`)
    const args = [WINDROSE, 'kubernetes', '--site=fra', '--api=http://127.0.0.1:1', '--kubeconfig=plugin']
    controller = new Running(process.execPath, args, { cwd: folder })
  }

  test.each([
    ['prints without end', 'printed more than 1 MiB', 'yes', 'sh'],
    ['asks a question', 'no input', 'read answer || { echo no input >&2; exit 1; }', 'sh'],
    ['does not exist', 'ENOENT', '', './missing'],
  ])('a plugin that %s fails the watch with "%s"', async (_, reason, script, command) => {
    startWith(script, command)
    await eventually(
      () => controller.output,
      (output) => output.includes(reason),
    )
  })

  test('a plugin that hangs delays no stop, and is killed with the programs that it has started', async () => {
    const isRunning = (pid: string) => {
      try {
        return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ')
      } catch {
        return false
      }
    }
    startWith(`trap '' TERM; sleep 600 & echo $$ $! > $$; mv $$ pids; wait`)
    await eventually(() => existsSync(join(folder, 'pids')), Boolean)
    const pids = readFileSync(join(folder, 'pids'), 'utf8').trim().split(' ')
    expect(await controller.stop()).toBe(0)
    await eventually(
      () => pids.filter(isRunning),
      (left) => left.length === 0,
    )
  })
})

test('only windrose kubernetes loads the client library of Kubernetes', () => {
  const bundle = join(ROOT, 'packages/cli/dist/bundle')
  const filesWith = (pattern: RegExp) =>
    readdirSync(bundle).filter((file) => file.endsWith('.js') && pattern.test(readFileSync(join(bundle, file), 'utf8')))
  expect(filesWith(/@kubernetes\/client-node/)).toEqual([expect.stringMatching(/^kubernetes-verb-/)])
  expect(filesWith(/(from|import) "\.\/kubernetes-verb-/)).toEqual([])
})
