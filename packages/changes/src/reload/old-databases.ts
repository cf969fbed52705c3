import { formatTime } from '@windrose/core'
import { type FoundNote, THIS_SERVER } from '@windrose/fleet'
import type { DatabaseSummary } from '@windrose/snapshot'

/**
 * One note for each geo database that is old. Networks are sold and moved, so an old database sends some clients to a far site. A geofeed
 * is true until its owner edits it.
 */
export function noteOldDatabases(databases: readonly DatabaseSummary[], nowMs: number): readonly FoundNote[] {
  return databases.flatMap(({ file, type, builtAt }) => {
    if (type === 'geofeed' || nowMs - builtAt <= YEAR_MS) return []
    const message = `geo database ${file} was built on ${formatTime(builtAt).slice(0, 10)}, over a year ago: replace it, or run "windrose geo update"`
    return { subject: file, about: THIS_SERVER, message }
  })
}

const YEAR_MS = 365 * 86_400_000
