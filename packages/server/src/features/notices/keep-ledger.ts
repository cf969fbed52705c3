import { isDeepStrictEqual } from 'node:util'
import type { Server } from '../../core/server.ts'
import type { HistoryLine } from '../history/history-files.ts'
import type { History } from '../history/recorder.ts'
import type { Ledger } from './ledger.ts'
import { readSentNotices, type SentNotices } from './sent-notices.ts'

type SentLine = HistoryLine & { readonly kind: 'told'; readonly told: unknown }

/**
 * Carries the ledger over a restart, in `notices.json`. Version 0.4.0 keeps its entries in the history, so these are written there
 * too, for the way back. Resolves to the entries that the history had.
 */
export async function keepLedger(server: Server, history: History, ledger: Ledger): Promise<SentNotices> {
  const { host, lifecycle, log } = server
  const file = server.stateFile('notices.json')
  ledger.learn(readSentNotices(file.load(log)?.['told']))
  let told = ledger.oldEntries
  const record = (): void => {
    if (Object.keys(told).length > 0)
      history.files.add({ kind: 'told', at: host.clock.wallMs(), told } satisfies SentLine)
  }
  const save = (): void => {
    // A state directory that cannot be written is a problem of its own.
    if (lifecycle.ownsState.current) file.save(() => ({ told: ledger.current })).catch(() => undefined)
  }
  ledger.follow(() => {
    save()
    const before = told
    told = ledger.oldEntries
    if (!isDeepStrictEqual(before, told)) record()
  })
  lifecycle.ownsState.follow(save)
  // The history keeps a week, and an outage may last longer.
  history.onNewDay(record)
  const [line] = await history.files.newest<SentLine>('told', history.week, 1)
  return readSentNotices(line?.told)
}
