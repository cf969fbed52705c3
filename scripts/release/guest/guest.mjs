// @ts-check
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { ROOT } from '../../run.mjs'

/** The guest, this side of its link, and the endpoints of two sites, which are on this side too. */
export const ADDRESS = { guest: '192.0.2.53', host: '192.0.2.1', fra: '192.0.2.10', iad: '192.0.2.11' }

/**
 * The arguments of qemu. Emulation needs no KVM. With -icount the guest's clock counts its instructions, so a busy host causes no time-outs
 * in it. With `snapshot` its writes go to a temporary file, and the cached image stays as it is.
 */
const QEMU = `-accel tcg -icount shift=0,sleep=on -cpu Westmere -smp 1 -m 512 -nodefaults -display none
  -kernel vmlinuz -initrd initrd.img -drive file=disk.img,format=raw,if=virtio,snapshot=on -device virtio-rng-pci
  -nic tap,ifname=tap0,script=no,downscript=no,model=virtio-net-pci`.split(/\s+/)
const KERNEL = 'root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off tsc=reliable cryptomgr.notests quiet'

/**
 * Commands that point the geo update at this host. The image has no time service, so that download is all that would aim at the internet.
 */
const LOCAL_GEO_SOURCE = `mkdir /etc/systemd/system/windrose-geo.service.d
  printf '[Service]\\nEnvironment="OPTIONS=--url http://${ADDRESS.host}/geo.mmdb"\\n' > /etc/systemd/system/windrose-geo.service.d/source.conf`

/** A Debian with 512 MB, whose only link ends in the network namespace of this process. */
export class Guest {
  #image
  #console = join(mkdtempSync(join(tmpdir(), 'guest-')), 'console.log')

  /** @param {string} image The folder that build-image.sh has filled. */
  constructor(image) {
    this.#image = image
  }

  /**
   * Boots the guest, and plays a scenario on it. Then ends this process, after the guest's logs if the scenario has failed.
   * @param {() => Promise<void>} scenario
   */
  async play(scenario) {
    try {
      await this.#boot()
      await scenario()
    } catch (error) {
      console.log(`FAILED  ${error instanceof Error ? error.message : error}`)
      process.exitCode = 1
    }
    if (process.exitCode) {
      const showConsole = () => (existsSync(this.#console) ? readFileSync(this.#console, 'utf8') : '')
      console.log(await this.run("journalctl --lines 60 --unit 'windrose*' --unit 'redis*'").catch(showConsole))
    }
    process.exit()
  }

  /**
   * Runs commands as root, without a terminal or input. Rejects at the first one that fails.
   * @param {string} commands
   * @returns {Promise<string>} Their output and their errors.
   */
  run(commands) {
    const args = [...this.#sshOptions(), '-n', `root@${ADDRESS.guest}`, `exec 2>&1; set -e; ${commands}`]
    return new Promise((resolve, reject) =>
      execFile('ssh', args, (error, stdout, stderr) =>
        error
          ? reject(new Error(`${commands}\nended with ${error.code}:\n${stdout}${stderr}`))
          : resolve(stdout.trim()),
      ),
    )
  }

  /**
   * Copies files and folders into root's home.
   * @param {string[]} paths
   */
  async copy(...paths) {
    await promisify(execFile)('scp', [...this.#sshOptions(), '-r', ...paths, `root@${ADDRESS.guest}:`])
  }

  /**
   * Runs this tree's `windrose fleet sync` for ns1 alone, because the other members have no machine here.
   * @param {string} dir The folder of `init`.
   * @param {string} deb
   * @param {{ user: string, password: string }} [login] Without it, the command logs in as root, and has no terminal.
   * @returns {Promise<string>} Its output.
   */
  async sync(dir, deb, login) {
    const own = join(dir, 'only-ns1')
    if (!existsSync(own)) {
      for (const name of ['gslb', 'ns1', 'operator', 'shared'].filter((part) => existsSync(join(dir, part))))
        cpSync(join(dir, name), join(own, name), { recursive: true })
      // Without these files, sync derives the members from the folders of machines that it finds.
      for (const name of ['members.yaml', 'format']) rmSync(join(own, 'operator', name), { force: true })
      const options = [...this.#sshOptions(), '-o', `HostName=${ADDRESS.guest}`, '-l', login?.user ?? 'root'].map(
        (word) => `'${word}'`,
      )
      writeFileSync(join(own, 'ssh'), `#!/bin/sh\nexec /usr/bin/ssh ${options.join(' ')} "$@"\n`, { mode: 0o755 })
    }
    const args = [join(ROOT, 'packages/cli/bin/windrose.js'), 'fleet', 'sync', '--package', deb, '--yes']
    const env = { ...process.env, PATH: `${own}:${process.env['PATH']}` }
    if (login !== undefined) return onTerminal([process.execPath, ...args], { cwd: own, env }, login.password)
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd: own, env })
    return stdout + stderr
  }

  /**
   * The values of properties of a unit, in the order of their names, such as `active enabled`.
   * @param {string} unit
   * @param {string[]} properties
   */
  async show(unit, ...properties) {
    const shown = await this.run(`systemctl show --property ${properties.join()} ${unit}`)
    return properties.map((name) => new RegExp(`^${name}=(.*)$`, 'm').exec(shown)?.[1]).join(' ')
  }

  /** Resolves when systemd has started all units again. */
  async reboot() {
    const readBootId = () => this.run('cat /proc/sys/kernel/random/boot_id')
    const before = await readBootId()
    // The connection may end before the command does.
    await this.run('systemctl reboot').catch(() => {})
    await until('the guest has booted again', async () => (await readBootId()) !== before)
    await this.#untilStarted()
  }

  async #boot() {
    if (execFileSync('ip', ['route']).length > 0) throw new Error('this network has routes: use npm run test:machine')
    const addresses = [ADDRESS.host, ADDRESS.fra, ADDRESS.iad].map((address) => `address add ${address}/24 dev tap0`)
    const link = ['link set lo up', 'tuntap add tap0 mode tap', ...addresses, 'link set tap0 up']
    execFileSync('ip', ['-batch', '-'], { input: link.join('\n') })
    const args = [...QEMU, '-append', KERNEL, '-serial', `file:${this.#console}`]
    const qemu = spawn('qemu-system-x86_64', args, { cwd: this.#image, stdio: ['ignore', 'inherit', 'inherit'] })
    const ended = once(qemu, 'exit').then(([code]) => Promise.reject(new Error(`qemu ended with ${code}`)))
    await Promise.race([ended, this.#untilStarted()])
    await this.run(LOCAL_GEO_SOURCE)
  }

  #untilStarted() {
    const readState = () => this.run('systemctl is-system-running --wait || true')
    return until('the guest has started its units', async () => /running|degraded/.test(await readState()))
  }

  /** The options of `ssh` and `scp`. Nobody else is on the link, so the guest's host key needs no check. */
  #sshOptions() {
    const options = `BatchMode=yes IdentitiesOnly=yes ConnectTimeout=60 ServerAliveInterval=30 LogLevel=error
      StrictHostKeyChecking=no UserKnownHostsFile=/dev/null`.split(/\s+/)
    return ['-F', 'none', '-i', join(this.#image, 'key'), ...options.flatMap((option) => ['-o', option])]
  }
}

/**
 * Runs a command on a terminal, and types the password whenever it asks for one. Rejects if it fails.
 * @param {string[]} words
 * @param {{ cwd: string, env: NodeJS.ProcessEnv }} options
 * @param {string} password
 * @returns {Promise<string>} All that the terminal has shown.
 */
async function onTerminal(words, options, password) {
  const terminal = spawn('script', ['-qec', words.map((word) => `'${word}'`).join(' '), '/dev/null'], options)
  let shown = ''
  terminal.stdout.on('data', (chunk) => {
    shown += chunk
    if (/Password for sudo.*: $/.test(shown)) terminal.stdin.write(`${password}\r`)
  })
  const [code] = await once(terminal, 'close')
  if (code !== 0) throw new Error(`sync ended with ${code}:\n${shown}`)
  return shown
}

/**
 * Waits until something is true, and takes an error for "not yet". Rejects after ten minutes.
 * @param {string} what
 * @param {() => Promise<unknown>} isTrue
 */
export async function until(what, isTrue) {
  const deadline = performance.now() + 600_000
  let reason = ''
  while (performance.now() < deadline) {
    try {
      if (await isTrue()) return
    } catch (error) {
      reason = `: ${error}`
    }
    await sleep(3000)
  }
  throw new Error(`waited in vain until ${what}${reason}`)
}
