import { spawnSync } from 'node:child_process'
import { readlinkSync } from 'node:fs'

/** The environment of programs such as `ip` and `gdnsd`, which an ordinary user may not have on the path. */
export const WITH_SBIN: NodeJS.ProcessEnv = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` }

/** Names the network namespace in which the benchmark was started. */
const STARTED_IN = 'WINDROSE_BENCH_STARTED_IN'

/**
 * Runs this program again in a network namespace that has only loopback, and exits with its status. Servers listen on 0.0.0.0
 * there, and nobody else can reach them. It also gets its own process IDs: the kernel then ends all that it has started as soon as
 * it ends, even by SIGKILL, and the network namespaces vanish with these processes.
 *
 * The new run also gets `variables`. Returns nothing inside the namespace. If the machine allows none, returns the reason.
 */
export function enterOwnNetwork(variables: NodeJS.ProcessEnv = {}): { readonly problem: string } | undefined {
  const network = readlinkSync('/proc/self/ns/net')
  if ((process.env[STARTED_IN] ?? network) !== network) return undefined
  const env = { ...WITH_SBIN, ...variables, [STARTED_IN]: network }
  const trial = spawnSync('setpriv', isolated(['true']), { env, encoding: 'utf8' })
  if (trial.status !== 0) return { problem: trial.error?.message ?? trial.stderr.trim() }
  const again = isolated([process.execPath, ...process.execArgv, ...process.argv.slice(1)])
  return process.exit(spawnSync('setpriv', again, { env, stdio: 'inherit' }).status ?? 1)
}

/** The arguments of `setpriv`. The shell stays as process 1, which must collect orphans and which ignores most signals. */
function isolated(command: readonly string[]): string[] {
  const user = process.getuid?.() === 0 ? [] : ['--map-current-user', '--keep-caps']
  const script = 'ip link set lo up && setpriv --ambient-caps -all "$@"; exit $?'
  const unshare = ['unshare', ...user, '--net', '--pid', '--mount-proc', '--kill-child']
  return ['--pdeathsig', 'KILL', ...unshare, 'sh', '-c', script, 'sh', ...command]
}
