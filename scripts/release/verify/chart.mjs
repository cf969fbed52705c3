/** The chart under Helm's own checks, and its pod. test/peers/chart.test.ts gives it to an API server of Kubernetes. */
import { spawnSync } from 'node:child_process'
import { chmodSync, chownSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { findPrograms } from './conda-programs.mjs'
import { QUERY, runContainer } from './image.mjs'
import { claim, notChecked } from './outcome.mjs'

/** `windrose` is the installed command; files go into `room`, programs into `work`. */
export function verifyChart(chart, { windrose, room, work }) {
  const programs = findPrograms(['helm'], ['kubernetes-helm'], work)
  if (programs === undefined) return notChecked('the chart', 'neither helm nor micromamba is on the PATH')
  const helm = (...args) => spawnSync(programs[0], args, { encoding: 'utf8' })
  const lint = helm('lint', '--strict', chart)
  claim('helm lint finds nothing in the chart', lint.status === 0, lint.stdout)
  const refused = helm('template', 'gslb', chart, '--set', 'replica=3')
  claim(
    'the chart refuses values that it does not know',
    refused.status !== 0 && /replica\b/.test(refused.stderr),
    refused.stderr,
  )
  const made = parseAllDocuments(helm('template', 'gslb', chart).stdout).map((document) => document.toJS())
  const { data } = made.find(({ kind }) => kind === 'ConfigMap')
  mkdirSync(join(room, 'chart'))
  for (const [name, text] of Object.entries(data)) writeFileSync(join(room, 'chart', name), text)
  const { status, stdout, stderr } = spawnSync(windrose, ['check', join(room, 'chart/windrose.yaml')], {
    encoding: 'utf8',
  })
  claim('windrose takes the configuration of the chart', status === 0, `${stdout}${stderr}`)
  verifyPod(made.find(({ kind }) => kind === 'StatefulSet').spec.template.spec, room)
}

/** Runs the image as Kubernetes runs the pod: with a volume that belongs to root and to the group of the pod. */
function verifyPod({ containers: [server], securityContext }, room) {
  const { runAsUser: uid, fsGroup } = securityContext
  const { readOnlyRootFilesystem: readonly, allowPrivilegeEscalation, capabilities } = server.securityContext
  const volume = join(room, 'volume')
  mkdirSync(volume)
  chownSync(volume, 0, fsGroup)
  chmodSync(volume, 0o2775)
  const bind = (source, destination) => ({ source, destination, type: 'bind', options: ['bind'] })
  const [port] = server.ports.filter(({ name }) => name === server.readinessProbe.httpGet.port)
  const probe = `http://127.0.0.1:${port.containerPort}${server.readinessProbe.httpGet.path}`
  const node = readdirSync(join(room, 'amd64/rootfs/usr/lib/windrose')).map((one) => `/usr/lib/windrose/${one}/node`)
  const { said, log } = runContainer(
    join(room, 'amd64'),
    {
      user: { uid, gid: 0, additionalGids: [fsGroup] },
      args: ['/usr/bin/windrose', 'serve', '--config', '/etc/windrose/windrose.yaml'],
      env: ['PATH=/usr/bin', ...server.env.map(({ name, value }) => `${name}=${value}`)],
      noNewPrivileges: !allowPrivilegeEscalation,
      capabilities: { bounding: capabilities.add.map((name) => `CAP_${name}`) },
      readonly,
      sysctl: Object.fromEntries(securityContext.sysctls.map(({ name, value }) => [name, value])),
      mounts: [bind(join(room, 'chart'), '/etc/windrose'), bind(volume, '/var/lib/windrose')],
    },
    [QUERY, [...node, '-e', `fetch('${probe}').then(({ status }) => console.log('ready:', status))`]],
  )
  claim('a pod of the chart answers, and is ready', /192\.0\.2\.10/.test(said) && said.includes('ready: 200'), log)
}
