/** The Debian package, installed by apt where nothing else is. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ROOT } from '../../run.mjs'
import { claim, figure } from './outcome.mjs'

/** The drain at the end comes from the backup: in between it was cleared. */
const BACKUP = [
  'windrose drain iad --reason restored',
  // As docs/how-to/production.md says: tar exits with 1 if the server writes meanwhile.
  'tar -czf backup.tar.gz /etc/windrose /var/lib/windrose || test $? = 1',
  'windrose override clear iad',
  'systemctl stop windrose',
  'tar -xzf backup.tar.gz -C /',
  'systemctl start windrose',
  'windrose override list',
]

/**
 * A clean Debian 12 with systemd, booted in namespaces of its own, does what docs/how-to/install.md says of Debian, word for word.
 * It also removes the package and installs it again. `npm run test:machine` tries what needs a kernel, Redis or an earlier release.
 */
export function verifyDebianPackage(file, root) {
  const include = '--include=systemd,systemd-sysv,dbus,iproute2,ethtool,libatomic1'
  execFileSync('mmdebstrap', ['--quiet', '--variant=minbase', include, 'bookworm', root])
  cpSync(file, join(root, 'root', basename(file)))
  const section = readFileSync(join(ROOT, 'docs/how-to/install.md'), 'utf8')
    .split('\n## ')
    .find((text) => text.startsWith('Debian and Ubuntu\n'))
  const commands = [...section.matchAll(/^\w+# (.*)$/gm)].map(([, command]) => command)
  const [install, query] = commands
  commands.splice(commands.indexOf('apt remove windrose'), 0, ...BACKUP, 'apt remove windrose', install, query)
  // The answer must be there as soon as the package is installed; the server may need a moment.
  const script = commands.map(
    (command) =>
      `echo "# ${command}"; ${command.replace(/^apt /, 'apt-get -y -q ')} || { echo "FAILED: ${command}"; exit 1; }`,
  )
  const began = 'began=$(date +%s%N)'
  const ended = 'echo "seconds: $(( ($(date +%s%N) - began) / 10000000 ))"'
  writeFileSync(
    join(root, 'root/try.sh'),
    [
      'cd /root',
      'export DEBIAN_FRONTEND=noninteractive',
      began,
      ...script.slice(0, 2),
      ended,
      ...script.slice(2),
      'echo ALL DONE',
      '',
    ].join('\n'),
  )
  const said = runBooted(root, 'sh /root/try.sh')
  claim(
    'the commands of docs/how-to/install.md work in a clean Debian 12 with systemd',
    said.includes('ALL DONE'),
    said,
  )
  claim('a restored backup has its drains', /# windrose override list\n.*\n.* restored/.test(said), said)
  claim('its server answers over port 53', /www\.gslb\.example\. 30 IN A 192\.0\.2\.10/.test(said), said)
  figure('from apt install to the first answer over port 53', Number(/seconds: (\d+)/.exec(said)?.[1]) / 100, 30, 's')
}

/** Boots a folder with its own systemd, without a network, runs a command in it, and ends it. Gives what the command says. */
export function runBooted(root, command) {
  // systemd gives services mounts of their own, and can only where / is a mount.
  const boot = `mount --bind ${root} ${root}
    mount -t proc proc ${root}/proc
    mount -t sysfs -o ro sysfs ${root}/sys
    mount -t tmpfs tmpfs ${root}/run
    mount -t tmpfs tmpfs ${root}/sys/fs/cgroup
    mkdir ${root}/sys/fs/cgroup/systemd
    mount -t cgroup -o none,name=systemd cgroup ${root}/sys/fs/cgroup/systemd
    ip link set lo up
    export container=windrose-verify
    exec chroot ${root} /lib/systemd/systemd --system --unit=multi-user.target`
  const args = ['--fork', '--pid', '--mount', '--uts', '--ipc', '--net', 'sh', '-c', boot]
  const unshare = spawn('unshare', args, { stdio: 'ignore' })
  const children = `/proc/${unshare.pid}/task/${unshare.pid}/children`
  const enter = (...words) => {
    const pid = readFileSync(children, 'utf8').trim()
    const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root' }
    return spawnSync('nsenter', ['-t', pid, '-a', 'chroot', root, ...words], {
      env,
      encoding: 'utf8',
      timeout: 300_000,
    })
  }
  try {
    for (let i = 0; i < 120; i++) {
      if (existsSync(children) && /running|degraded/.test(enter('systemctl', 'is-system-running').stdout ?? '')) break
      execFileSync('sleep', ['0.5'])
    }
    const { stdout, stderr } = enter('sh', '-c', command)
    return `${stdout}${stderr}`
  } finally {
    // As the first process of its namespace it takes all others along.
    process.kill(Number(readFileSync(children, 'utf8').trim()), 'SIGKILL')
  }
}
