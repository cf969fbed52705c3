import { join } from 'node:path'
import { readEarlierVerdicts } from '@windrose/compat'
import type { Configuration } from '@windrose/config'
import {
  createReporter,
  type EndpointIndex,
  Fleet,
  type FleetOptions,
  type RestoredFleet,
  readSavedFleet,
  type SavedFleet,
  type VerdictChange,
} from '@windrose/fleet'
import { BEAT_MS, evaluateRule, LivedClock, NO_MEMORY, NOT_BEFORE_MS, saveMemory, TargetState } from '@windrose/health'
import { openRedis, type Store } from '@windrose/store'
import type { Logger } from '../host/log/log.ts'
import { startProberThread } from '../host/prober/prober-thread.ts'
import { readCheckedFile, writeCheckedFile } from '../state/checked-file.ts'
import { obtainServerName } from '../state/server-name.ts'
import { SpareInstructions } from '../state/spare-instructions.ts'
import { COMMIT, VERSION } from '../version.ts'
import { followKeys } from './follow-keys.ts'
import { type TransitionLog, VERDICT_WORDS } from './transition-log.ts'

export interface OpenedFleet {
  readonly fleet: Fleet
  readonly stores: readonly Store[]
  readonly self: { readonly vantage: string; readonly name: string }
  /** Lets this process save its state, after a takeover. Until then the state file belongs to the process that it replaces. */
  own(): void
  /**
   * Returns the last state for the process that takes over. After that this process no longer writes, reads or saves anything.
   */
  leave(): SavedFleet
  stop(): Promise<void>
}

/**
 * Joins the fleet: opens the stores, starts this server's prober, and loads the saved state. `saved` is the state of the process
 * that this one replaces; by default it is read from the state directory. Throws a StartRefused.
 */
export function openFleet(
  { stateDir, health, server: { resolvers } }: Configuration,
  saved: SavedFleet | undefined,
  endpointIndex: EndpointIndex,
  log: Logger,
  counts: Pick<FleetOptions, 'counted' | 'queryRates' | 'sources'>,
  transitions: TransitionLog,
): OpenedFleet {
  const name = health.name ?? obtainServerName(stateDir)
  const self = { vantage: health.vantage ?? name, name }
  const stores = health.stores.map((access) =>
    openRedis(access, { namespace: health.namespace, name: `server ${name}` }),
  )
  const clock = new LivedClock(() => performance.now())
  const file = join(stateDir, STATE_FILE)
  const spare = new SpareInstructions(stateDir)
  let isOwn = saved === undefined
  const fleet: Fleet = new Fleet(
    {
      self,
      version: VERSION,
      commit: COMMIT,
      startedAt: performance.timeOrigin,
      namespace: health.namespace,
      stores,
      ...followKeys(health, log),
      startProber: (memory, onStateChange) =>
        startProberThread({ name, resolvers, localDir: health.localDir, memory, onStateChange, log }),
      clock,
      timeMs: Date.now,
      notBefore: NOT_BEFORE_MS,
      saved: saved ?? readState(file, log) ?? earlierState(stateDir, endpointIndex),
      save: async (state) => {
        if (isOwn) await writeCheckedFile(file, STATE_FORMAT, state)
        if (isOwn) await spare.save(state)
      },
      log,
      ...counts,
      onVerdictChanges: (changes) => logVerdictChanges(fleet, changes, log, transitions),
      onStoreProblem: ({ event, key, message }) =>
        log[event === 'name_in_use' ? 'error' : 'warn']({ event, key }, message),
    },
    endpointIndex,
  )
  spare.restore(fleet, log)
  const timer = setInterval(() => void fleet.beat(), BEAT_MS).unref()
  void fleet.beat()
  let stopped: Promise<void> | undefined
  const stop = (): Promise<void> => {
    clearInterval(timer)
    stopped ??= fleet.stop()
    return stopped
  }
  return {
    fleet,
    stores,
    self,
    own: () => {
      isOwn = true
    },
    leave: () => {
      const { state } = fleet
      isOwn = false
      void stop()
      return state
    },
    stop,
  }
}

/** Writes each change of a verdict to the log of the server and to that of the API. */
export function logVerdictChanges(
  fleet: Fleet,
  changes: readonly VerdictChange[],
  log: Pick<Logger, 'info'>,
  transitions: TransitionLog,
): void {
  const report = createReporter(fleet)
  for (const change of changes) {
    const { id: endpoint } = change.endpoint
    const { reason } = report(change.endpoint)
    const [from, to] = [VERDICT_WORDS[change.from]!, VERDICT_WORDS[change.to]!]
    transitions.add({ endpoint, from, to, at: Date.now(), reason })
    log.info({ event: `endpoint_${to}`, endpoint, from, to, reason }, `endpoint ${to}: ${endpoint}: ${reason}`)
  }
}

function readState(file: string, log: Logger): RestoredFleet | undefined {
  const read = readCheckedFile(file, STATE_FORMAT)
  if (read === undefined) return undefined
  if ('problem' in read) {
    log.error(
      { event: 'state_unreadable', file },
      `state file ${file} ignored: ${read.problem}; overrides in it are lost unless a store has them`,
    )
    return undefined
  }
  return readSavedFleet(read.content)
}

/** The verdicts that release 8ff3baa saved, for the first start without a state file. */
export function earlierState(stateDir: string, { endpoints }: EndpointIndex): RestoredFleet | undefined {
  const words = readEarlierVerdicts(stateDir)
  if (words.size === 0) return undefined
  const memories = endpoints.map(({ id, rule }) => {
    const verdict = evaluateRule(rule, ({ target }) => words.get(target) ?? TargetState.none)
    return [id, saveMemory({ ...NO_MEMORY, verdict }, 0)] as const
  })
  return { verdicts: { '': Object.fromEntries(memories) } }
}

export const STATE_FILE = 'state.json'
const STATE_FORMAT = 1
