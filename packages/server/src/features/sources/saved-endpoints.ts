import { type AddedEndpoint, SourceBook } from '@windrose/fleet'
import type { Log } from '@windrose/system'
import { SourceJournal } from './source-journal.ts'

/** The endpoints of sources that a server has left in its state directory, or has there now. Writes nothing. */
export function readSavedEndpoints(stateDir: string, log: Log): readonly AddedEndpoint[] {
  const book = new SourceBook()
  new SourceJournal(stateDir, book, log, Date.now).leave()
  return book.current
}
