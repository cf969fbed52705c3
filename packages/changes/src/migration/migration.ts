import type { Configuration } from '@windrose/config'
import type { Server } from '@windrose/core'
import { THIS_SERVER } from '@windrose/fleet'
import type { History } from '@windrose/history'
import { type AuditEntry, Migration } from '@windrose/migrations'

type Health = Pick<Configuration['health'], 'stores' | 'namespace' | 'keysFile'>

/** Puts in force the overrides that the state directory and the stores have in other files and keys than today's. */
export function startMigration(server: Server, history: History): void {
  const { lifecycle, served } = server
  const { health } = served.current.compiled.configuration
  const run = (): Promise<unknown> => migrate(server, history, health)
  // It needs the state directory. A drain in a store must hold from the first answer on.
  if (lifecycle.ownsState.current) lifecycle.beforeFirstAnswer(run)
  else lifecycle.onRunning(run)
}

/** Takes over what an earlier format has left on the disk and in the stores. Resolves when each of these was read, or has failed once. */
export function migrate(server: Server, history: History, health: Health): Promise<unknown> {
  const { host, lifecycle, fleet, stateDir, stateFile, log } = server
  return new Migration({
    disk: host.disk,
    clock: host.clock,
    stateDir,
    stateFile,
    log,
    namespace: health.namespace,
    isSigned: health.keysFile !== undefined,
    stores: health.stores.map((access, i) => ({
      label: server.stores[i]!.label,
      visit: (visitor) => host.visitStore(access, visitor),
    })),
    onStop: (close) => lifecycle.onStop(close),
    overrides: () => fleet.overrides.set,
    changeOverrides: (change) => fleet.change(fleet.overrides, change),
    changeRevocations: (change) => fleet.change(fleet.revoked, change),
    save: () => fleet.save(),
    isSaved: () => !fleet.problems.all.some(({ kind }) => kind === 'state_not_saved'),
    addToHistory: (audit) => addToHistory(history, audit),
    flushHistory: () => history.flush(),
    report: (failures) =>
      fleet.problems.set(
        'migration_failed',
        failures.map(({ subject, message }) => ({ level: 'error', subject, about: THIS_SERVER, message })),
      ),
  }).tried
}

function addToHistory({ files, week }: History, audit: readonly AuditEntry[]): void {
  for (const { at, override, clearing } of audit.toReversed()) {
    if (at < week.from) continue
    const time = Math.min(at, week.to)
    files.add({ kind: 'override', at: time, override })
    if (clearing !== undefined) files.add({ kind: 'clearing', at: time, clearing })
  }
}
