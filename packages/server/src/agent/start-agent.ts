import type { Prober, ProberMemory, ProberStats } from '@windrose/agent'
import type { FollowedKeys, Host, Metric, Monitored } from '@windrose/core'
import {
  AGENT_METRICS,
  type CertificateScan,
  CredentialEnds,
  collectMetrics,
  END_METRICS,
  SCAN_MS,
  STORE_UP,
} from '@windrose/core'
import { Problems } from '@windrose/fleet'
import type { Check } from '@windrose/health'
import { PART_UPGRADES } from '@windrose/migrations'
import { AGENT_PARTS, Replicator, type ReplicatorMemory, type Store } from '@windrose/store'
import type { Log } from '@windrose/system'
import { BEAT_MS, startClocks } from '@windrose/system'
import { AgentLoop } from './agent-loop.ts'
import { findAgentProblems } from './agent-problems.ts'

/** What an agent keeps over a restart. */
export interface SavedAgent {
  readonly prober?: ProberMemory | undefined
  readonly exchange?: ReplicatorMemory | undefined
}

interface AgentSetup {
  readonly host: Pick<Host, 'clock' | 'process'>
  readonly self: { readonly vantage: string; readonly name: string }
  readonly namespace: string
  readonly stores: readonly Store[]
  readonly keys: FollowedKeys
  /** External DNS servers that show whether this agent is cut off. */
  readonly control: readonly string[]
  readonly startProber: (memory: ProberMemory | undefined, onStateChange: () => void) => Prober
  /** Reads the certificates of its stores, and those of these checks. Left out where there is no TLS. */
  readonly scanCertificates?: ((checks: readonly Check[]) => Promise<CertificateScan>) | undefined
  readonly saved: SavedAgent
  /** Never rejects. */
  readonly save: (state: () => SavedAgent) => Promise<void>
  readonly log: Log
}

/** A probe agent that runs without a server. */
export interface Agent extends Monitored {
  /** Begins to exchange entries with the stores. */
  run(): void
  stop(): Promise<void>
}

/**
 * An agent without a server: it gets its checks from servers through all reachable stores, and sends them the results. While all
 * stores are lost, it keeps probing the last known targets.
 */
export function startAgent(setup: AgentSetup): Agent {
  const { host, self, namespace, stores, saved, log } = setup
  const lived = startClocks(host.clock)
  const clock = { ...host.clock, monotonicMs: () => lived.now() }
  const problems = new Problems(log, lived)
  let isPublishDue = false
  // Many states change at once when a site fails: they travel together.
  const prober = setup.startProber(saved.prober, () => {
    if (isPublishDue) return
    isPublishDue = true
    clock.after(0, () => {
      isPublishDue = false
      loop.publish()
    })
  })
  const replicator = new Replicator({
    self: { kind: 'agent', ...self },
    namespace,
    stores,
    clock,
    startedAt: host.process.startedAt,
    ...setup.keys,
    remembered: saved.exchange,
    onReceived: () => loop.receive(),
    onProblem: ({ event, key, message }) => log[event === 'name_in_use' ? 'error' : 'warn']({ event, key }, message),
    parts: AGENT_PARTS,
    upgrades: PART_UPGRADES,
  })
  const ends = new CredentialEnds(log)
  const loop = new AgentLoop({
    vantage: self.vantage,
    replicator,
    stores,
    prober,
    control: setup.control,
    clock,
    build: host.process,
    ends,
    onLists: ({ targets }) =>
      log.info({ event: 'checks_taken', targets: targets.length }, `probing ${targets.length} targets`),
  })
  const save = (): Promise<void> =>
    setup.save(() => ({ prober: prober.memory(), exchange: replicator.memory(Object.keys(AGENT_PARTS)) }))
  let beats = 0
  const beat = (): void => {
    void loop.beat()
    const { blind, lists } = loop
    const now = clock.monotonicMs()
    problems.setAll(
      findAgentProblems({
        stores,
        isCut: prober.isCut,
        blind,
        behind: prober.stats().behind,
        starved: prober.stats().starvedPercent,
        hasChecks: lists !== undefined,
        namespace,
        now,
      }),
    )
    if (beats % SCAN_BEATS === 0)
      void setup.scanCertificates?.(loop.checks).then((found) => ends.set(found.ends, clock.wallMs()))
    if (++beats % SAVE_BEATS === 0) void save()
  }
  let stopBeating = (): void => undefined

  return {
    run: () => {
      stopBeating = clock.every(BEAT_MS, beat)
      beat()
    },
    readiness: () => {
      const reasons = stores.map(({ label, link }) => `${label}: ${link.reason}`)
      return [
        ...(stores.some(({ link }) => link.up) ? [] : [`a store: ${reasons.join('; ')}`]),
        ...(loop.lists === undefined ? ['checks: no server has published any'] : []),
        ...(prober.stats().isCut ? ['cut off: the connectivity test fails'] : []),
        ...(replicator.isDisplaced ? ['name: in use by another process, choose another --name'] : []),
      ]
    },
    metrics: () => collectMetrics(STANDALONE_AGENT_METRICS, { ...self, stores, ends, stats: () => prober.stats() }),
    stop: async () => {
      stopBeating()
      await save()
      await prober.stop()
      // `left: true` tells servers that the agent was stopped on purpose, so they do not miss it for a day.
      await replicator.stop({ left: true })
    },
  }
}

/** How often an agent saves what it remembers. */
export const AGENT_SAVE_MS = 60_000
const SCAN_BEATS = SCAN_MS / BEAT_MS
const SAVE_BEATS = AGENT_SAVE_MS / BEAT_MS

/** The source of the metrics of an agent that runs without a server. */
interface StandaloneAgent {
  readonly name: string
  readonly vantage: string
  readonly stores: readonly Pick<Store, 'label' | 'link'>[]
  readonly ends: CredentialEnds
  readonly stats: () => ProberStats
}

/** The metrics of an agent that runs without a server, besides those of its process (docs/metrics.md). */
export const STANDALONE_AGENT_METRICS: readonly Metric<StandaloneAgent>[] = [
  {
    name: 'windrose_agent_info',
    type: 'gauge',
    labelNames: ['agent', 'vantage'],
    help: 'Always 1; labelled with the name and the vantage of the agent. Only agents have it.',
    collect: ({ name, vantage }) => [{ labels: { agent: name, vantage }, value: 1 }],
  },
  ...AGENT_METRICS.map(ofStandaloneAgent),
  STORE_UP,
  ...END_METRICS,
]

function ofStandaloneAgent({ collect, ...metric }: Metric<ProberStats>): Metric<StandaloneAgent> {
  return { ...metric, collect: ({ stats }) => collect(stats()) }
}
