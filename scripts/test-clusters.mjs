// @ts-check
/**
 * Tries the Dockerfile, the compose file and the chart with a real Docker engine and real Kubernetes clusters, in namespaces of this
 * machine. Needs root. The arguments name scenarios; without any, both run.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { installPeers } from './peers.mjs'
import { installPrograms } from './release/verify/conda-programs.mjs'
import { exitOnSignals } from './temporary-folder.mjs'

const SCENARIOS = ['docker', 'kubernetes']
const PROGRAMS = {
  ...{ busybox: 'busybox', containerd: 'containerd', curl: 'curl', dig: 'bind9-dnsutils', dnsmasq: 'dnsmasq-base' },
  ...{ dockerd: 'docker.io', ip: 'iproute2', iptables: 'iptables', jq: 'jq', mmdebstrap: 'mmdebstrap' },
  ...{
    openssl: 'openssl',
    'redis-server': 'redis-server',
    runc: 'runc',
    '../lib/cni/ptp': 'containernetworking-plugins',
  },
}
/** The programs that come from conda-forge. Later versions of Compose cannot copy `configs` into the containers of Debian's Docker. */
const CONDA_PACKAGES = [
  ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=1.34`),
  ...['kubernetes-helm', 'etcd', 'traefik', 'docker-compose<2.39'],
]
/** The folder for these programs. The users of the lab cannot read the cache in root's home folder. */
const SHARED = '/var/tmp/windrose-clusters'

const chosen = process.argv.length > 2 ? process.argv.slice(2) : SCENARIOS
if (!chosen.every((name) => SCENARIOS.includes(name))) {
  console.error(`usage: npm run test:clusters -- ${SCENARIOS.map((name) => `[${name}]`).join(' ')}`)
  process.exit(2)
}
const lack = findLack()
if (lack !== undefined) refuse(lack)
await import('./setup.mjs')
installPeers(PROGRAMS)
mkdirSync(SHARED, { recursive: true, mode: 0o755 })
const [kubelet] = installPrograms(['kubelet', 'traefik', 'docker-compose'], CONDA_PACKAGES, SHARED) ?? []
if (kubelet === undefined) refuse('micromamba cannot install Kubernetes from conda-forge, or is not on the PATH')

const folder = mkdtempSync(join(SHARED, 'lab-'))
chmodSync(folder, 0o755)
Object.assign(process.env, { LAB: folder, PROGRAMS: dirname(dirname(kubelet)) })
// With what has just been installed and set.
const { closeLab } = await import('./release/clusters/lab.mjs')
process.on('exit', () => {
  closeLab()
  rmSync(folder, { recursive: true, force: true })
})
exitOnSignals()
await (await import('./release/clusters/world.mjs')).startWorld()
const { buildImage, playDocker } = await import('./release/clusters/docker.mjs')
const page = await buildImage()
if (chosen.includes('docker')) await playDocker(page)
if (chosen.includes('kubernetes')) await (await import('./release/clusters/kubernetes.mjs')).playKubernetes()
console.log(`${process.exitCode ? 'FAILED' : 'passed'} after ${(performance.now() / 60_000).toFixed(1)} min`)

function findLack() {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'it needs Linux on amd64'
  if (process.getuid?.() !== 0) return 'it needs root, to make namespaces and control groups'
  if (!existsSync('/sys/fs/cgroup/memory/cgroup.procs'))
    return 'it needs cgroup v1: boot a virtual machine with systemd.unified_cgroup_hierarchy=0'
  if (spawnSync('unshare', ['--user', '--net', 'true']).status !== 0) return 'the kernel refuses user namespaces'
  return undefined
}

/**
 * @param {string} reason
 * @returns {never}
 */
function refuse(reason) {
  console.error(`This machine cannot run the clusters: ${reason}`)
  process.exit(1)
}
