import {
  createReporter,
  type EndpointIndex,
  Fleet,
  type FleetOptions,
  type RestoredFleet,
  readSavedFleet,
  type VerdictChange,
} from '@windrose/fleet'
import { openStateFile, readFirstVerdicts } from '@windrose/migrations'
import type { Store } from '@windrose/store'
import type { Disk, StateFile } from '@windrose/system'
import { BEAT_MS, NOT_BEFORE_MS } from '@windrose/system'
import { followKeys } from './follow-keys.ts'
import type { ServerBase, ServerOptions } from './server.ts'
import { type TransitionLog, VERDICT_WORDS } from './transition-log.ts'

/** Joins the fleet: opens the stores, starts this server's prober, and loads the saved state. Throws a StartRefused. */
export function openFleet(
  base: ServerBase,
  { self, compiled, inherited }: Pick<ServerOptions, 'self' | 'compiled' | 'inherited'>,
  endpointIndex: EndpointIndex,
  transitions: TransitionLog,
  counts: Pick<FleetOptions, 'counted' | 'queryRates' | 'reload'>,
): { readonly fleet: Fleet; readonly stores: readonly Store[] } {
  const { host, lifecycle, log } = base
  const {
    health,
    control,
    server: { resolvers, tcp },
  } = compiled.configuration
  const { version, commit, startedAt } = host.process
  const { name } = self
  const { ownsState } = lifecycle
  const stores = host.openStores(health, `server ${name}`)
  const file = base.stateFile(STATE_FILE)
  const beside = { tcpConnections: tcp.maxConnections, listeners: control.listen.length + 1 }
  const fleet: Fleet = new Fleet(
    {
      self,
      version,
      commit,
      startedAt,
      namespace: health.namespace,
      stores,
      ...followKeys(host, health, log),
      startProber: (memory, onStateChange) =>
        host.startProber({ ...self, resolvers, localDir: health.localDir, beside, memory, onStateChange, log }),
      clock: host.clock,
      notBefore: NOT_BEFORE_MS,
      saved: inherited ?? loadState(base) ?? readFirstVerdicts(host.disk, base.stateDir, endpointIndex.endpoints),
      mayWrite: () => lifecycle.ownsEntry,
      save: async (state) => {
        if (ownsState.current) await file.save(() => state)
      },
      log,
      ...counts,
      onVerdictChanges: (changes) => logVerdictChanges(fleet, changes, base, transitions),
      onStoreProblem: ({ event, key, message }) =>
        log[event === 'name_in_use' ? 'error' : 'warn']({ event, key }, message),
    },
    endpointIndex,
  )
  host.clock.every(BEAT_MS, () => fleet.beat())
  let stopped: Promise<void> | undefined
  const stop = (): Promise<void> => {
    stopped ??= fleet.stop(!ownsState.current)
    return stopped
  }
  lifecycle.onStop(stop)
  // The process that takes over has the same name in the stores.
  ownsState.follow(() => ownsState.current || stop())
  return { fleet, stores }
}

/** Writes each change of a verdict to the log of the server and to that of the API. */
function logVerdictChanges(
  fleet: Fleet,
  changes: readonly VerdictChange[],
  { log, host }: ServerBase,
  transitions: TransitionLog,
): void {
  const report = createReporter(fleet)
  for (const change of changes) {
    const { wasPassive, isPassive } = change
    const roles = { ...(wasPassive && { wasPassive }), ...(isPassive && { isPassive }) }
    const { id: endpoint } = change.endpoint
    const { reason } = report(change.endpoint)
    const from = VERDICT_WORDS[change.from]!
    const to = VERDICT_WORDS[change.to]!
    transitions.add({ endpoint, from, to, ...roles, at: host.clock.wallMs(), reason })
    const word = isPassive ? 'passive' : to
    log.info({ event: `endpoint_${word}`, endpoint, from, to, reason }, `endpoint ${word}: ${endpoint}: ${reason}`)
  }
}

/** Reads the saved state of the fleet; undefined if there is none, or it is damaged. */
export function loadState({ stateFile, log }: ServerBase): RestoredFleet | undefined {
  const content = stateFile(STATE_FILE).load(log, { level: 'error' })
  return content && readSavedFleet(content)
}

/** The file with the verdicts and the overrides, for callers without a server. */
export function openFleetState(disk: Disk, stateDir: string): StateFile {
  return openStateFile(disk, stateDir, STATE_FILE)
}

/** The name of the file with the verdicts and the overrides. */
export const STATE_FILE = 'state.json'
