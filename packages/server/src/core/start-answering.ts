import type { Answering, AnsweringEvent, AnswerUpdate } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import type { Value } from '@windrose/system'
import type { Logger } from 'pino'
import { FIRST_ANSWER_WAIT_MS } from './lifecycle.ts'
import type { Server } from './server.ts'

interface AnswerOptions {
  /** Set when queries are answered. */
  readonly answering: Value<Answering | undefined>
  readonly onUpdate: AnswerUpdate
  readonly isStopping: () => boolean
}

/** Waits for what the first answers must know, then starts to answer queries. */
export async function startAnswering(
  server: Server,
  { listen, server: { udpThreads, tcp } }: Configuration,
  { answering, onUpdate, isStopping }: AnswerOptions,
): Promise<void> {
  const { host, lifecycle, served, readiness, log } = server
  readiness.waitFor('answering', () => 'DNS: not answering queries yet')
  // After a takeover the verdicts of the previous process are used, so there is no wait for them.
  await Promise.all([lifecycle.ownsState.current && firstVerdicts(server, isStopping), lifecycle.prepareFirstAnswer()])
  await served.joined()
  if (isStopping()) return
  const { snapshot } = served.current
  const onEvent = (event: AnsweringEvent): void => logEvent(log, event)
  const started = await host.startAnswering({ listen, snapshot, udpThreads, tcp, onEvent, onUpdate })
  lifecycle.onStop(() => started.stop())
  answering.set(started)
  readiness.done('answering')
}

/** Short enough not to delay the first answer. */
const POLL_MS = 10
const BEAT_POLLS = 10

/** First probes are spread over a second at most; in addition, each may take its whole timeout. */
const FIRST_SPREAD_MS = 1250

function firstVerdictsMs(probeTargets: Fleet['endpointIndex']['targets']): number {
  return Math.max(
    FIRST_ANSWER_WAIT_MS,
    probeTargets.reduce((max, { check }) => Math.max(max, check.timeoutMs + FIRST_SPREAD_MS), 0),
  )
}

/**
 * Resolves when every target has a result and the stores were read, after a time limit, or when `isOver` returns true. Without its
 * disk, a server knows drains only from the stores. If another server disagrees with its checks, it also waits to hear that one.
 */
async function firstVerdicts({ fleet, host: { clock } }: Server, isOver: () => boolean): Promise<void> {
  const end = clock.monotonicMs() + firstVerdictsMs(fleet.endpointIndex.targets)
  const isWaiting = (): boolean => fleet.countUnseen() > 0 || !fleet.replicator.hasReadStores
  for (let i = 1; ((clock.monotonicMs() < end && isWaiting()) || fleet.awaitsPeers) && !isOver(); i++) {
    // The first beat came before the connections to the stores.
    if (i % BEAT_POLLS === 0 && (!fleet.replicator.hasReadStores || fleet.awaitsPeers)) void fleet.beat()
    await clock.sleep(POLL_MS)
  }
  // The first answers must know everything that has arrived.
  fleet.step()
}

function logEvent(log: Logger, { kind, thread, message }: AnsweringEvent): void {
  const level = kind === 'thread_failed' ? 'error' : kind === 'zone_sent' ? 'info' : 'warn'
  log[level]({ component: 'answering', thread, event: kind }, message)
}
