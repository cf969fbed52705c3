import { existsSync } from 'node:fs'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, pause } from '@windrose/terminal'
import { Unit } from '../folder/machine-folder.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import { findUser, LOCK_SECONDS, programFailure, runSystemProgram, systemctl, WAIT_FOR_APT } from './system-programs.ts'

/* The Redis or Valkey that runs a machine's store. */

/** What the machine still lacks for a store: Debian's package, or a unit for the program that it has. */
export type StoreNeed = { readonly kind: 'package' } | { readonly kind: 'unit'; readonly program: string }

/** The rules of an agent's user have selectors. Valkey began with version 7.2. */
const REDIS_MIN = 7
const DEBIAN_UNITS = ['/usr/lib', '/lib'].map((top) => `${top}/systemd/system/redis-server@.service`)
/** The path of the unit that `setup` writes for a store where the system has none. */
export const OWN_UNIT: string = `/etc/systemd/system/${Unit.store}.service`

/** Finds what this machine lacks to run a store. Undefined if it lacks nothing. Throws a CommandFailure if it cannot run a store. */
export async function findStoreNeed(): Promise<StoreNeed | undefined> {
  const found = (await Promise.all(['redis-server', 'valkey-server'].map(findProgram))).flatMap(
    (program) => program ?? [],
  )
  const usable = found.find(({ version }) => !(Number.parseInt(version, 10) < REDIS_MIN))
  if (usable === undefined && found.length > 0)
    throw new CommandFailure(
      `a store needs Redis ${REDIS_MIN} or later, and this machine has ${found[0]!.version}: upgrade the package redis-server, or install Valkey, and run this again`,
    )
  if (usable === undefined) {
    if ((await locate('apt-get')) !== undefined) return { kind: 'package' }
    throw new CommandFailure(
      `a store needs Valkey, or Redis ${REDIS_MIN} or later: install one, as with "dnf install valkey", and run this again`,
    )
  }
  const hasUnit = existsSync(OWN_UNIT) || (usable.program.endsWith('/redis-server') && DEBIAN_UNITS.some(existsSync))
  return hasUnit && (await findUser('redis')) !== undefined ? undefined : { kind: 'unit', program: usable.program }
}

async function findProgram(name: string): Promise<{ readonly program: string; readonly version: string } | undefined> {
  const program = await locate(name)
  if (program === undefined) return undefined
  const { isDone, output } = await runSystemProgram(program, '--version')
  return isDone ? { program, version: / v=(\d\S*)/.exec(output)?.[1] ?? '' } : undefined
}

async function locate(name: string): Promise<string | undefined> {
  // On RHEL, sudo leaves /usr/local/bin out of the path.
  const { isDone, output } = await runSystemProgram('sh', '-c', `PATH=$PATH:/usr/local/bin command -v ${name}`)
  return isDone ? output : undefined
}

/** Installs the package or the unit that a store needs. Throws a CommandFailure. */
export function provideStore(need: StoreNeed): Promise<void> {
  return need.kind === 'package' ? installPackage() : installUnit(need.program)
}

async function installPackage(): Promise<void> {
  // A new machine may have no lists of packages. One broken source must not stop the installation.
  // apt does not wait for the lock of its lists.
  const deadline = performance.now() + LOCK_SECONDS * 1000
  while ((await runSystemProgram('apt-get', 'update')).output.includes('/lists/lock') && performance.now() < deadline)
    await pause(2000)
  const { isDone, output } = await runSystemProgram('apt-get', 'install', '--yes', WAIT_FOR_APT, 'redis-server')
  if (!isDone) throw programFailure('cannot install redis-server. Install it yourself, and run this again', output)
  // The package has started a Redis without a password, which nobody has asked for.
  await systemctl('disable', '--now', 'redis-server')
  if ((await findStoreNeed()) !== undefined)
    throw programFailure('apt has not installed the program redis-server', output)
}

/** The unit has the name and the user of Debian's, so all else is the same on every system. */
async function installUnit(program: string): Promise<void> {
  if (!/^\/[\w./+-]+$/.test(program))
    throw new CommandFailure(`cannot run ${program} from a unit: link it into /usr/local/bin`, ExitCode.unreachable)
  if ((await findUser('redis')) === undefined) {
    const { isDone, output } = await runSystemProgram(
      'useradd',
      '--system',
      '--user-group',
      '--home-dir',
      '/',
      '--shell',
      '/sbin/nologin',
      'redis',
    )
    if (!isDone) throw programFailure('cannot create the user redis', output)
  }
  replaceFileSync(OWN_UNIT, formatUnit(program), { mode: 0o644 })
  await systemctl('daemon-reload')
}

function formatUnit(program: string): string {
  return `# Made by "windrose setup".
[Unit]
Description=Store of windrose

[Service]
User=redis
Group=redis
ExecStart=${program} /etc/${STORE_FILE}
# Not every build can tell systemd that it is ready. A store that refuses its files has ended by then.
ExecStartPost=/bin/sleep 1
Restart=always
LimitNOFILE=65535
UMask=0077
CapabilityBoundingSet=
NoNewPrivileges=yes
PrivateDevices=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX

[Install]
WantedBy=multi-user.target
`
}
