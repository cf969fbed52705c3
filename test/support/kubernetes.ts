import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import {
  apiServerCommand,
  askCluster,
  type ClusterAccess,
  etcdCommand,
  writeCredentials,
} from '../../bench/src/peers/kubernetes-programs.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running } from './processes.ts'

/**
 * A real API server of Kubernetes with its etcd, on loopback. It has no nodes and no controllers: no pod runs, and a test sets
 * the status of objects itself. Services get addresses of both families.
 */
export interface TestCluster extends ClusterAccess {
  /** A temporary folder, where clients run. */
  readonly folder: string
  /**
   * Runs a client, such as kubectl, helm or a shell, that knows no other cluster. Resolves with its output. If it fails, rejects
   * with its error output.
   */
  run(program: string, args: readonly string[], input?: string): Promise<string>
  /** Ends the API server without warning. etcd keeps the objects. */
  killApiServer(): Promise<void>
  /** Starts it again at the same address. */
  startApiServer(): Promise<void>
  /** Ends both programs and deletes the folder. */
  stop(): Promise<void>
}

/** Resolves when the cluster is ready. `npm run test:peers` installs the programs and puts them on the PATH. */
export async function startCluster(): Promise<TestCluster> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-cluster-'))
  const loopback = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`
  const port = await freePort()
  const store = await loopback()
  const peers = await loopback()
  const access = writeCredentials(folder, port)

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

  const startApiServer = (): Promise<void> =>
    start(apiServerCommand(port, store), async () => {
      await run('kubectl', ['get', '--raw', '/readyz'])
      // The server makes this namespace in the background.
      await run('kubectl', ['get', '--raw', '/api/v1/namespaces/default'])
    })
  const killApiServer = async (): Promise<void> => void (await programs.at(-1)!.stop('SIGKILL'))

  try {
    await start(etcdCommand(store, peers), async () => (await fetch(`${store}/version`)).text())
    await startApiServer()
  } catch (error) {
    await stop()
    throw error
  }
  return { ...access, folder, run, killApiServer, startApiServer, stop }
}

/** The start takes some seconds on an idle machine, and a request less than one. */
const WAIT_MS = 600_000
const LIFETIME_MS = 3_600_000

/** Defines the kinds of the Gateway API, without their schemas and defaults. */
export async function installGatewayApi(cluster: TestCluster) {
  const group = 'gateway.networking.k8s.io'
  for (const kind of ['Gateway', 'ListenerSet', 'HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute']) {
    const plural = `${kind.toLowerCase()}s`
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const versions = [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {} } }]
    await askCluster(cluster, 'POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved, a test' } },
      spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
    })
  }
  await cluster.run('kubectl', ['wait', '--for=condition=Established', '--timeout=5m', 'crd', '--all'])
}
