/** The images, run without a container engine: unpacked, with their own commands and users. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { answersRight } from './answers-right.mjs'
import { findPrograms } from './conda-programs.mjs'
import { claim, notChecked } from './outcome.mjs'

/** Runs the image as engines run containers. */
export function verifyImage(file, folder) {
  const { user, command, tags } = unpackImage(file, folder)
  claim('engines find the image without its version', tags.includes('latest'), tags.join())
  const { said, log } = runContainer(folder, { user, args: command }, [QUERY])
  claim(`the image answers over port 53 as user ${user.uid}`, /192\.0\.2\.10/.test(said), log)
}

export const QUERY = ['/usr/bin/windrose', 'query', 'www.gslb.example', '--server', '127.0.0.1:53']

/**
 * Runs an unpacked image in namespaces of its own, with the capabilities that engines grant. Repeats the first of `commands` in it
 * until that succeeds. Returns what all of them say, and the log of the container.
 */
export function runContainer(folder, { mounts = [], readonly = false, sysctl = {}, ...process }, commands) {
  const mount = (destination, type) => ({ destination, type, source: type })
  const spec = {
    ociVersion: '1.0.0',
    root: { path: 'rootfs', readonly },
    process: {
      cwd: '/',
      env: ['PATH=/usr/bin'],
      // The user has none of it but through the file's own capability.
      capabilities: { bounding: ['CAP_NET_BIND_SERVICE'] },
      ...process,
    },
    mounts: [mount('/proc', 'proc'), mount('/dev', 'tmpfs'), ...mounts],
    linux: { namespaces: ['pid', 'mount', 'ipc', 'uts', 'network'].map((type) => ({ type })), sysctl },
  }
  writeFileSync(join(folder, 'config.json'), JSON.stringify(spec))
  const name = `windrose-verify-${globalThis.process.pid}`
  // crun refuses the mixture of control groups that some machines have: it is shown the new ones alone.
  const inGroups = (...args) => {
    const script = 'mount -t cgroup2 cgroup2 /sys/fs/cgroup; exec crun --cgroup-manager=disabled "$@"'
    return ['--mount', 'sh', '-c', script, 'sh', ...args]
  }
  const crun = (...args) => spawnSync('unshare', inGroups(...args), { encoding: 'utf8', timeout: 60_000 })
  const file = join(folder, 'log')
  const log = openSync(file, 'w')
  spawn('unshare', inGroups('run', '-b', folder, name), { stdio: ['ignore', log, log] })
  let first
  for (let i = 0; i < 40 && first?.status !== 0; i++) {
    execFileSync('sleep', ['0.5'])
    first = crun('exec', name, ...commands[0])
  }
  const answers = [first, ...commands.slice(1).map((command) => crun('exec', name, ...command))]
  crun('kill', name, 'KILL')
  crun('delete', '--force', name)
  const said = answers.map(({ stdout, stderr }) => `${stdout}${stderr}`).join('')
  return { said, log: `${said}${readFileSync(file)}` }
}

/** Runs the program of an image for arm64 in an emulator. */
export async function verifyArm64(file, folder, version) {
  unpackImage(file, folder)
  const root = join(folder, 'rootfs')
  const home = join(root, 'usr/lib/windrose', version)
  const command = ['qemu-aarch64-static', '-L', root, join(home, 'node'), join(home, 'bin/windrose.js')]
  const run = (...args) => spawnSync(command[0], [...command.slice(1), ...args], { encoding: 'utf8' })
  const said = run('--version')
  claim('windrose --version works on arm64', said.stdout.startsWith(`${version} (`), said.stderr)
  const checked = run('check', join(root, 'etc/windrose/windrose.yaml'))
  claim('windrose check works on arm64', /valid/.test(checked.stdout), checked.stderr)
  // An emulated processor can take more than a minute to start the server.
  claim('windrose serve answers on arm64', await answersRight(command, folder, 300_000))
}

/** The compose file that uses the image. */
export function verifyCompose(file, work) {
  const programs = findPrograms(['docker-compose'], ['docker-compose'], work)
  if (programs === undefined) return notChecked(file, 'neither docker-compose nor micromamba is on the PATH')
  const { status, stderr } = spawnSync(programs[0], ['--file', file, 'config', '--quiet'], { encoding: 'utf8' })
  claim('docker-compose accepts deploy/container/compose.yaml', status === 0, stderr)
}

/** Unpacks an OCI archive: the files into FOLDER/rootfs. Returns what it runs, as whom, and its tags. */
function unpackImage(file, folder) {
  mkdirSync(join(folder, 'oci'), { recursive: true })
  execFileSync('tar', ['-xf', file, '-C', join(folder, 'oci')])
  const blob = ({ digest }) => join(folder, 'oci/blobs', digest.replace(':', '/'))
  const read = (path) => JSON.parse(readFileSync(path, 'utf8'))
  const { manifests } = read(join(folder, 'oci/index.json'))
  const manifest = read(blob(manifests[0]))
  const { config } = read(blob(manifest.config))
  mkdirSync(join(folder, 'rootfs'))
  for (const layer of manifest.layers) {
    const attributes = ['--xattrs', '--xattrs-include=security.capability']
    execFileSync('tar', [...attributes, '-xzf', blob(layer), '-C', join(folder, 'rootfs')])
  }
  const [uid, gid] = config.User.split(':').map(Number)
  const tags = manifests.map(({ annotations }) => annotations['org.opencontainers.image.ref.name'])
  return { user: { uid, gid }, command: [...config.Entrypoint, ...config.Cmd], tags }
}
