import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from './source-files.ts'
import { windroseIn } from './support/processes.ts'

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

test('only windrose kubernetes loads the client library of Kubernetes', () => {
  const bundle = join(ROOT, 'packages/cli/dist/bundle')
  const filesWith = (pattern: RegExp) =>
    readdirSync(bundle).filter((file) => file.endsWith('.js') && pattern.test(readFileSync(join(bundle, file), 'utf8')))
  expect(filesWith(/@kubernetes\/client-node/)).toEqual([expect.stringMatching(/^kubernetes-verb-/)])
  expect(filesWith(/(from|import) "\.\/kubernetes-verb-/)).toEqual([])
})
