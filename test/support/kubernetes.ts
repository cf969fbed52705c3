import { execFile } from 'node:child_process'
import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running } from './processes.ts'

/**
 * A real API server of Kubernetes with its etcd, on loopback. It has no nodes and no controllers: no pod runs, and a test sets
 * the status of objects itself. Services get addresses of both families.
 */
export interface TestCluster {
  /** Such as `https://127.0.0.1:20443`. */
  readonly url: string
  /** A bearer token that may do everything. Service accounts have only the rights that RBAC gives them. */
  readonly token: string
  /** The file with the authority of the server's certificate. */
  readonly caFile: string
  /** The file with all three, for clients. */
  readonly kubeconfig: string
  /** A temporary folder, where clients run. */
  readonly folder: string
  /**
   * Runs a client, such as kubectl, helm or a shell, that knows no other cluster. Resolves with its output. If it fails, rejects
   * with its error output.
   */
  run(program: string, args: readonly string[], input?: string): Promise<string>
  /** Ends both programs and deletes the folder. */
  stop(): Promise<void>
}

/** Resolves when the cluster is ready. `npm run test:peers` installs the programs and puts them on the PATH. */
export async function startCluster(): Promise<TestCluster> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-cluster-'))
  const loopback = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`
  const [port, store, peers] = [await freePort(), await loopback(), await loopback()]
  const access = {
    url: `https://127.0.0.1:${port}`,
    token: randomBytes(16).toString('hex'),
    caFile: join(folder, 'certificates/apiserver.crt'),
    kubeconfig: join(folder, 'kubeconfig'),
  }
  writeCredentials(folder, access)

  const PATH = [process.env['PATH'], join(ROOT, 'node_modules/.bin'), dirname(process.execPath)].join(':')
  const env = { PATH, HOME: folder, KUBECONFIG: access.kubeconfig }
  const run: TestCluster['run'] = async (program, args, input) => {
    const ended = promisify(execFile)(program, args, { cwd: folder, env, timeout: WAIT_MS, maxBuffer: 64 << 20 })
    // A client that fails may close its input first.
    ended.child.stdin?.on('error', () => undefined).end(input)
    return (await ended).stdout
  }

  const programs: Running[] = []
  const stop = async (): Promise<void> => {
    clearTimeout(forgotten)
    await Promise.all(programs.map((program) => program.stop('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  }
  const forgotten = setTimeout(stop, LIFETIME_MS).unref()

  /** The API server gives up if a step of its start takes 30 seconds, so on a busy machine it gets another try. */
  const start = async (command: readonly string[], ask: () => Promise<unknown>): Promise<void> => {
    for (let tries = 1; ; tries++) {
      // The kernel ends the program with this process, even if this one is killed.
      const program = new Running('setpriv', ['--pdeathsig', 'KILL', ...command], { cwd: folder })
      programs.push(program)
      const look = (): Promise<string> =>
        Promise.race([program.exited.then(() => 'ended'), ask().then(() => 'ready', String)])
      if ((await eventually(look, (state) => state === 'ready' || state === 'ended', WAIT_MS)) === 'ready') return
      if (tries === 3) throw new Error(`${command[0]} did not start: ${program.output.slice(-4000)}`)
    }
  }

  try {
    await start(etcdCommand(store, peers), async () => (await fetch(`${store}/version`)).text())
    await start(apiServerCommand(port, store), async () => {
      await run('kubectl', ['get', '--raw', '/readyz'])
      // The server makes this namespace in the background.
      await run('kubectl', ['get', '--raw', '/api/v1/namespaces/default'])
    })
  } catch (error) {
    await stop()
    throw error
  }
  return { ...access, folder, run, stop }
}

/** The start takes some seconds on an idle machine, and a request less than one. */
const WAIT_MS = 600_000
const LIFETIME_MS = 3_600_000

function writeCredentials(folder: string, access: Pick<TestCluster, 'url' | 'token' | 'caFile' | 'kubeconfig'>): void {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(join(folder, 'accounts.pem'), privateKey.export({ type: 'sec1', format: 'pem' }))
  writeFileSync(join(folder, 'tokens.csv'), `${access.token},admin,1,system:masters\n`)
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server: access.url, 'certificate-authority': access.caFile } }],
    users: [{ name: 'admin', user: { token: access.token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
    'current-context': 'test',
  }
  writeFileSync(access.kubeconfig, JSON.stringify(kubeconfig), { mode: 0o600 })
}

function etcdCommand(clients: string, peers: string): string[] {
  return [
    'etcd',
    '--data-dir=etcd',
    // A slow disk would make requests time out.
    '--unsafe-no-fsync',
    `--listen-client-urls=${clients}`,
    `--advertise-client-urls=${clients}`,
    `--listen-peer-urls=${peers}`,
    `--initial-advertise-peer-urls=${peers}`,
    `--initial-cluster=default=${peers}`,
  ]
}

function apiServerCommand(port: number, store: string): string[] {
  return [
    'kube-apiserver',
    `--etcd-servers=${store}`,
    '--bind-address=127.0.0.1',
    `--secure-port=${port}`,
    // The reconciler refuses to advertise a loopback address.
    '--advertise-address=127.0.0.1',
    '--endpoint-reconciler-type=none',
    '--cert-dir=certificates',
    '--token-auth-file=tokens.csv',
    '--authorization-mode=RBAC',
    '--service-account-issuer=https://issuer.invalid',
    '--service-account-key-file=accounts.pem',
    '--service-account-signing-key-file=accounts.pem',
    '--service-cluster-ip-range=203.0.113.0/24,2001:db8:ffff::/112',
    `--request-timeout=${WAIT_MS}ms`,
  ]
}
