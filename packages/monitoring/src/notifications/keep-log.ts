import type { Server } from '@windrose/core'
import type { History } from '@windrose/history'
import { readLedgerOfHistory } from '@windrose/migrations'
import { type LogEntries, readLogEntries } from './log-entries.ts'
import type { NotificationLog } from './notification-log.ts'

/**
 * Saves the notification log in `notices.json`, and restores it after a restart. If that file has no entries, it resolves to those in
 * the history.
 */
export async function keepLog(server: Server, history: History, sent: NotificationLog): Promise<LogEntries> {
  const { lifecycle, log } = server
  const file = server.stateFile('notices.json')
  sent.learn(readLogEntries(file.load(log)?.['told']))
  const save = (): void => {
    // A state directory that cannot be written is a problem of its own.
    if (lifecycle.ownsState.current) file.save(() => ({ told: sent.current })).catch(() => undefined)
  }
  sent.follow(save)
  lifecycle.ownsState.follow(save)
  if (Object.keys(sent.current).length > 0) return {}
  return readLogEntries(
    await readLedgerOfHistory(async (kind) => (await history.files.newest(kind, history.week, 1))[0]),
  )
}
