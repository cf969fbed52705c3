// @ts-check
/**
 * Tries the Debian package and the archive on a machine with its own kernel and systemd, under qemu. Needs root. The arguments name scenarios;
 * without any, all run side by side.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { installPeers } from './peers.mjs'
import { ROOT } from './run.mjs'
import { useTemporaryFolder } from './temporary-folder.mjs'

const SCENARIOS = ['new-machine', 'upgrade', 'archive']
const MINUTES_MAX = 60
const PROGRAMS = {
  ip: 'iproute2',
  mke2fs: 'e2fsprogs',
  mmdebstrap: 'mmdebstrap',
  'qemu-system-x86_64': 'qemu-system-x86',
  'redis-server': 'redis-server',
  script: 'bsdutils',
  ssh: 'openssh-client',
}

const chosen = process.argv.length > 2 ? [...new Set(process.argv.slice(2))] : SCENARIOS
if (!chosen.every((name) => SCENARIOS.includes(name))) {
  console.error(`usage: npm run test:machine -- ${SCENARIOS.map((name) => `[${name}]`).join(' ')}`)
  process.exit(2)
}
if (process.getuid?.() !== 0 || process.arch !== 'x64') {
  console.error('npm run test:machine builds and boots a Debian for amd64: run it as root, on such a machine')
  process.exit(1)
}
await import('./setup.mjs')
installPeers(PROGRAMS)
useTemporaryFolder()

// With what has just been installed.
const { buildArchives, buildEarlier, buildImage, buildPackage } = await import('./release/guest/build.mjs')
/** @type {import('./release/guest/build.mjs').Built} */
const built = {
  image: await buildImage(),
  deb: await buildPackage(ROOT, join(tmpdir(), 'package')),
  ...(chosen.includes('upgrade') && { earlier: await buildEarlier() }),
  ...(chosen.includes('archive') && { archives: await buildArchives(join(tmpdir(), 'archives')) }),
}
await Promise.all(chosen.map(play))

/**
 * Plays one scenario. The scenario is the first process of its namespaces, so its end takes qemu, Redis and their network along. It ends
 * with this process.
 * @param {string} name
 */
async function play(name) {
  const began = performance.now()
  const namespaces = ['--net', '--pid', '--fork', '--kill-child']
  const scenario = [process.execPath, `scripts/release/guest/${name}.mjs`, JSON.stringify(built)]
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', 'unshare', ...namespaces, ...scenario], {
    cwd: ROOT,
    stdio: ['ignore', 'inherit', 'inherit'],
    timeout: MINUTES_MAX * 60_000,
    killSignal: 'SIGKILL',
  })
  const [code] = await once(child, 'exit')
  const outcome = code === 0 ? 'passed' : child.killed ? 'FAILED: timed out' : 'FAILED'
  console.log(`${name}: ${outcome} after ${((performance.now() - began) / 60_000).toFixed(1)} min`)
  if (code !== 0) process.exitCode = 1
}
