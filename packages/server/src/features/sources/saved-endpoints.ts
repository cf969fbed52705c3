import type { AddedEndpoint } from '@windrose/snapshot'
import type { Log } from '@windrose/system'
import { SourceJournal } from './lists/source-journal.ts'
import { SourceRegistry } from './lists/source-registry.ts'

/** The endpoints of sources that a server has left in its state directory, or has there now. Writes nothing. */
export function readSavedEndpoints(stateDir: string, log: Log): readonly AddedEndpoint[] {
  const registry = new SourceRegistry()
  new SourceJournal(stateDir, registry, log, Date.now).leave()
  return registry.current
}
