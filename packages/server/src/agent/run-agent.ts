import { startProber } from '@windrose/agent'
import { printBuild } from '@windrose/api'
import {
  ROOT_SERVERS,
  readServerAddress,
  readSocketAddress,
  SERVER_EXAMPLE,
  type SocketAddress,
} from '@windrose/config'
import { AGENT_PARTS, Problems } from '@windrose/fleet'
import { BEAT_MS, LivedClock } from '@windrose/health'
import { StartRefused } from '@windrose/snapshot'
import { openRedis, Replicator, storeAccessProblem } from '@windrose/store'
import { isName, nameProblem, readRedisUrl, realMachine, type StoreAccess } from '@windrose/system'
import { followKeys } from '../core/follow-keys.ts'
import type { Logger } from '../host/log/log.ts'
import { watchLoopLag } from '../host/metrics/loop-lag.ts'
import { obtainServerName } from '../host/state-dir/server-name.ts'
import { BUILD, VERSION } from '../version.ts'
import { type AgentEndpoint, type MonitoredAgent, openAgentEndpoint } from './agent-endpoint.ts'
import { AgentLoop } from './agent-loop.ts'
import { findAgentProblems } from './agent-problems.ts'
import { openAgentState } from './agent-state.ts'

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

export interface RunningAgent {
  stop(): Promise<void>
}

/**
 * Runs an agent without a server: it gets its checks from servers through all reachable stores, and sends them the results. While
 * all stores are lost, it keeps probing the last known targets. Throws a StartRefused.
 */
export async function runAgent(options: AgentOptions): Promise<RunningAgent> {
  const { vantage, namespace, localDir, maxRunning } = options
  for (const word of [vantage, namespace, ...(options.name === undefined ? [] : [options.name])])
    if (!isName(word)) throw new StartRefused(nameProblem(word))
  for (const access of options.stores) {
    const problem = storeAccessProblem(realMachine.disk, access)
    if (problem !== undefined) throw new StartRefused(`--store: ${problem}`)
  }
  const control = options.control ?? (options.stores.every(isOnLoopback) ? [] : ROOT_SERVERS)
  const listen = options.metrics === undefined ? undefined : readAddress('--metrics', options.metrics)
  for (const address of control) readAddress('--control', address)
  const resolvers = options.resolvers?.map(checkResolver)
  const keys = followKeys(realMachine, options, options.log)
  const state = openAgentState(options.stateDir, options.name, options.log)
  const name = options.name ?? obtainServerName(state.directory)
  const log = options.log.child({ component: 'agent', agent: name, vantage })

  const stores = options.stores.map((access) => openRedis(realMachine, access, { namespace, name: `agent ${name}` }))
  const lived = new LivedClock(() => performance.now())
  const clock = () => lived.now()
  const problems = new Problems(log, { now: clock, timeMs: Date.now })
  let hasChanged = false
  const prober = startProber({
    name,
    resolvers,
    localDir,
    maxRunning,
    memory: state.saved.prober,
    random: Math.random,
    now: Date.now,
    onStateChange: () => {
      if (!hasChanged) setImmediate(speak)
      hasChanged = true
    },
  })
  const replicator = new Replicator({
    self: { kind: 'agent', vantage, name },
    namespace,
    stores,
    clock: { ...realMachine.clock, monotonicMs: clock },
    startedAt: performance.timeOrigin,
    ...keys,
    remembered: state.saved.exchange,
    onReceived: () => loop.receive(),
    onProblem: ({ event, key, message }) => log[event === 'name_in_use' ? 'error' : 'warn']({ event, key }, message),
    parts: AGENT_PARTS,
  })
  const loop = new AgentLoop({
    replicator,
    stores,
    prober,
    control,
    clock,
    version: VERSION,
    onLists: ({ targets }) =>
      log.info({ event: 'checks_taken', targets: targets.length }, `probing ${targets.length} targets`),
  })
  const speak = () => {
    hasChanged = false
    loop.speak()
  }
  let saved = Promise.resolve()
  /** Starts the next write only after the last one. */
  const save = () => {
    saved = saved.then(() =>
      state.save({ prober: prober.memory(), exchange: replicator.memory(Object.keys(AGENT_PARTS)) }),
    )
    return saved
  }
  const loopLag = watchLoopLag()
  let beats = 0
  const beat = () => {
    void loop.beat()
    const situation = {
      stores,
      isCut: prober.isCut,
      blind: loop.blind,
      hasChecks: loop.lists !== undefined,
      namespace,
      now: clock(),
    }
    for (const [kind, found] of findAgentProblems(situation)) problems.set(kind, found)
    if (++beats % SAVE_BEATS === 0) void save()
  }
  const timer = setInterval(beat, BEAT_MS)
  const stop = async () => {
    clearInterval(timer)
    loopLag.stop()
    await save()
    await prober.stop()
    // `left: true` tells servers that the agent was stopped on purpose, so they do not report it as lost.
    await Promise.all([replicator.stop({ left: true }), endpoint?.close()])
    state.release()
  }
  let endpoint: AgentEndpoint | undefined
  const monitored: MonitoredAgent = {
    name,
    vantage,
    stores,
    loopLag,
    startedAt: Date.now(),
    stats: () => prober.stats(),
    hasChecks: () => loop.lists !== undefined,
    isDisplaced: () => replicator.isDisplaced,
  }
  try {
    if (listen !== undefined) endpoint = await openAgentEndpoint(monitored, listen)
  } catch (error) {
    await stop()
    throw error
  }
  beat()
  if (endpoint !== undefined) log.info({ event: 'metrics_served' }, `metrics at http://${endpoint.address}/metrics`)
  const labels = stores.map(({ label }) => label)
  log.info(
    { event: 'started', ...BUILD, stores: labels },
    `windrose ${printBuild(BUILD)} agent ${vantage}/${name}, stores: ${labels.join(', ')}`,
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

/** A minute. */
const SAVE_BEATS = 30
