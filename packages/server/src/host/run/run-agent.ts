import { startProber } from '@windrose/agent'
import { descriptorLimit, descriptorsForProbes } from '@windrose/answering'
import { formatBuild } from '@windrose/api'
import { ROOT_SERVERS } from '@windrose/config'
import { CertificateWatch, filesOfChecks, filesOfStores, followKeys } from '@windrose/core'
import { readServerAddress, readSocketAddress, SERVER_EXAMPLE, type SocketAddress } from '@windrose/ip'
import { StartRefused } from '@windrose/snapshot'
import { storeAccessProblem } from '@windrose/store'
import { guardDisk, isMemberName, nameProblem, readRedisUrl, realMachine, type StoreAccess } from '@windrose/system'
import type { Logger } from 'pino'
import { startAgent } from '../../agent/start-agent.ts'
import { BUILD } from '../../version.ts'
import { openMetricsEndpoint } from '../http/metrics-endpoint.ts'
import { openStore } from '../open-store.ts'
import { THIS_PROCESS } from '../process/process-identity.ts'
import { openAgentState } from '../state-dir/agent-state.ts'
import { obtainServerName } from '../state-dir/server-name.ts'

/** The options of `windrose agent`. */
export interface AgentOptions {
  /** The place that its results speak for. */
  readonly vantage: string
  /** Must be unique within the vantage. Default: the host name and a random part that is kept. */
  readonly name?: string | undefined
  readonly stores: readonly StoreAccess[]
  readonly namespace: string
  /** fleet.yaml. If given, only servers in it are trusted. */
  readonly keysFile?: string | undefined
  readonly signingKeyFile?: string | undefined
  /** Directory with the secrets, certificates and commands that checks use. */
  readonly localDir?: string | undefined
  readonly stateDir?: string | undefined
  /** External DNS servers that show whether this agent is cut off, `ADDRESS:PORT`. Default: the root name servers. */
  readonly control?: readonly string[] | undefined
  /** Resolvers for the host names of targets, `ADDRESS` or `ADDRESS:PORT`. Default: those of the machine. */
  readonly resolvers?: readonly string[] | undefined
  /** Maximum number of concurrent probes. */
  readonly maxRunning?: number | undefined
  /** `ADDRESS:PORT` for /metrics, /livez and /readyz. Default: no endpoint. */
  readonly metrics?: string | undefined
  readonly log: Logger
}

/** A started agent. */
export interface RunningAgent {
  stop(): Promise<void>
}

/** Runs an agent in this process. Throws a StartRefused. */
export async function runAgent(options: AgentOptions): Promise<RunningAgent> {
  const { vantage, namespace, localDir, maxRunning } = options
  for (const word of [vantage, namespace, ...(options.name === undefined ? [] : [options.name])])
    if (!isMemberName(word)) throw new StartRefused(nameProblem(word))
  for (const access of options.stores) {
    const problem = await storeAccessProblem(realMachine.disk, access)
    if (problem !== undefined) throw new StartRefused(`--store: ${problem}`)
  }
  const control = options.control ?? (options.stores.every(isOnLoopback) ? [] : ROOT_SERVERS)
  const listen = options.metrics === undefined ? undefined : readAddress('--metrics', options.metrics)
  for (const address of control) readAddress('--control', address)
  const resolvers = options.resolvers?.map(checkResolver)
  const machine = { ...realMachine, disk: guardDisk(realMachine.disk, realMachine.clock) }
  const keys = followKeys(machine, options, options.log)
  const state = await openAgentState(machine.disk, options.stateDir, options.name, options.log)
  const name = options.name ?? obtainServerName(state.directory)
  const log = options.log.child({ component: 'agent', agent: name, vantage })

  const stores = options.stores.map((access) => openStore(machine, access, { namespace, name: `agent ${name}` }))
  const { clock, chance } = realMachine
  const certificates = new CertificateWatch(machine, stores, localDir)
  const agent = startAgent({
    host: { clock, process: THIS_PROCESS },
    self: { vantage, name },
    namespace,
    stores,
    keys,
    control,
    startProber: (memory, onStateChange) =>
      startProber({
        name,
        vantage,
        resolvers,
        localDir,
        descriptors: descriptorsForProbes(descriptorLimit(), 0, 1),
        maxRunning,
        memory,
        random: chance.fraction,
        now: clock.wallMs,
        onStateChange,
      }),
    scanCertificates: (checks) => certificates.scan([...filesOfStores(options.stores), ...filesOfChecks(checks)]),
    saved: state.saved,
    save: state.save,
    log,
  })
  // An agent may have no open socket, and the timers of a clock do not keep a process alive.
  const keepAlive = setInterval(() => undefined, HOUR_MS)
  let endpoint: Awaited<ReturnType<typeof openMetricsEndpoint>> | undefined
  const stop = async (): Promise<void> => {
    await Promise.all([agent.stop(), endpoint?.close()])
    state.release()
    clearInterval(keepAlive)
  }
  try {
    if (listen !== undefined) endpoint = await openMetricsEndpoint(agent, listen)
  } catch (error) {
    await stop()
    throw error
  }
  agent.run()
  if (endpoint !== undefined) log.info({ event: 'metrics_served' }, `metrics at http://${endpoint.address}/metrics`)
  const labels = stores.map(({ label }) => label)
  log.info(
    { event: 'started', ...BUILD, stores: labels },
    `windrose ${formatBuild(BUILD)} agent ${vantage}/${name}, stores: ${labels.join(', ')}`,
  )
  return { stop }
}

function isOnLoopback({ url }: StoreAccess): boolean {
  const at = readRedisUrl(url)
  return !('problem' in at) && at.hosts.every(({ host }) => /^(localhost$|127\.|::1$)/.test(host))
}

function readAddress(option: string, text: string): SocketAddress {
  const read = readSocketAddress(text)
  if (!('problem' in read)) return read
  throw new StartRefused(`${option}: ${read.problem}${read.hint === undefined ? '' : `: ${read.hint}`}`)
}

function checkResolver(text: string): string {
  if (readServerAddress(text) !== undefined) return text
  throw new StartRefused(`--resolver: invalid address "${text}": write ${SERVER_EXAMPLE}`)
}

const HOUR_MS = 3_600_000
