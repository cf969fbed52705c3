import type { Server } from '@windrose/core'
import type { History } from '@windrose/history'
import { readLedgerOfHistory } from '@windrose/migrations'
import type { NoticeLedger } from './ledger.ts'
import { readSentNotices, type SentNotices } from './sent-notices.ts'

/**
 * Saves the record of sent notices in `notices.json`, and restores it after a restart. If that file has no entries, it resolves to those in
 * the history.
 */
export async function keepLedger(server: Server, history: History, ledger: NoticeLedger): Promise<SentNotices> {
  const { lifecycle, log } = server
  const file = server.stateFile('notices.json')
  ledger.learn(readSentNotices(file.load(log)?.['told']))
  const save = (): void => {
    // A state directory that cannot be written is a problem of its own.
    if (lifecycle.ownsState.current) file.save(() => ({ told: ledger.current })).catch(() => undefined)
  }
  ledger.follow(save)
  lifecycle.ownsState.follow(save)
  if (Object.keys(ledger.current).length > 0) return {}
  return readSentNotices(
    await readLedgerOfHistory(async (kind) => (await history.files.newest(kind, history.week, 1))[0]),
  )
}
