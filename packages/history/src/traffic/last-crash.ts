import type { Server } from '@windrose/core'
import { isAmount } from './report.ts'

/**
 * Notices when a process has ended without saving its last queries. The file of the week is too large to be written at each start,
 * so a small one says whether a process is counting. Returns a reader of the time at which this server last started after a
 * crash, in epoch milliseconds.
 */
export function watchCrashes({ stateFile, lifecycle, log }: Server): () => number | undefined {
  const file = stateFile('traffic-run.json')
  let restartedAt: number | undefined
  let isCounting = false
  // A state directory that cannot be written is a problem of its own.
  const save = (): Promise<void> => file.save(() => ({ isCounting, restartedAt })).catch(() => undefined)
  lifecycle.onRunning(() => {
    const saved = file.load(log) ?? {}
    const earlier = isAmount(saved['restartedAt']) ? saved['restartedAt'] : undefined
    restartedAt = saved['isCounting'] === true ? lifecycle.startedAt : earlier
    isCounting = true
    void save()
  })
  const finish = async (): Promise<void> => {
    if (!isCounting) return
    isCounting = false
    await save()
  }
  lifecycle.onLeave(finish)
  lifecycle.onStop(finish)
  return () => restartedAt
}
