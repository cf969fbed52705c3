import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { startCluster, type TestCluster } from '../support/kubernetes.ts'
import { eventually, Running, WINDROSE } from '../support/processes.ts'

jest.setTimeout(1_800_000)

let cluster: TestCluster
let api: string
const programs: Running[] = []
const write = (name, text) => writeFileSync(join(cluster.folder, name), text, { mode: 0o700 })

function start(...command: string[]) {
  programs.push(new Running('env', command, { cwd: cluster.folder }))
  return programs.at(-1)!
}

const logged = (running: Running, text: string) =>
  eventually(
    () => running.output,
    (output) => output.includes(text),
  )

beforeAll(async () => {
  cluster = await startCluster()
  api = `127.0.0.1:${await freePort()}`
  write('zone', '$TTL 60\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n')
  write(
    'windrose.yaml',
    `
listen: 127.0.0.1:${await freePort()}
control: { listen: "${api}" }
state_dir: state
health: { control: [] }
sites: { fra: { country: DE } }
services: { web: { policy: failover, pools: { fra: [] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`,
  )
  start(process.execPath, WINDROSE, 'serve')
  await eventually(
    () =>
      fetch(`http://${api}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      ),
    Boolean,
  )
  mkdirSync(join(cluster.folder, 'login'))
  write('login/token', `${cluster.token}\n`)
  write(
    'login/plugin',
    `#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" | jq 'select(.spec.cluster["certificate-authority-data"]) | .status.token = "${cluster.token}"'`,
  )
})
afterAll(async () => {
  for (const program of programs) await program.stop()
  await cluster?.stop()
})

/** The user is in a file of its own, which hides the wrong one of the second file. */
function writeLogin(user: object) {
  const config = JSON.parse(readFileSync(cluster.kubeconfig, 'utf8'))
  write('login/config', JSON.stringify({ users: [{ name: 'admin', user }] }))
  write('second', JSON.stringify({ ...config, users: [{ name: 'admin', user: { token: 'wrong' } }] }))
  return 'KUBECONFIG=missing:login/config:second'
}

const startController = (variable: string) =>
  start(
    variable,
    process.execPath,
    WINDROSE,
    'kubernetes',
    '--site=fra',
    `--api=http://${api}`,
    '--token-file=state/token',
  )

const PLUGIN = { apiVersion: 'client.authentication.k8s.io/v1', interactiveMode: 'Never', provideClusterInfo: true }

test.each([
  { tokenFile: 'token' },
  { tokenFile: 'token', token: 'expired' },
  { tokenFile: 'token', as: 'somebody', 'as-uid': '7', 'as-groups': ['staff', 'system:masters'] },
  { exec: { ...PLUGIN, command: './plugin' } },
])('kubectl and windrose both log in with the user %j', async (user) => {
  const variable = writeLogin(user)
  expect(await cluster.run('env', [variable, 'kubectl', 'auth', 'can-i', 'watch', 'services'])).toBe('yes\n')
  const controller = startController(variable)
  await logged(controller, 'lists_sent')
  await controller.stop()
})

test('a rotated tokenFile is used without a restart', async () => {
  write('login/rotated', 'expired')
  const controller = startController(writeLogin({ tokenFile: 'rotated' }))
  await logged(controller, 'status 401')
  write('login/rotated', cluster.token)
  await logged(controller, 'lists_sent')
  await controller.stop()
})
