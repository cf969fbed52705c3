import type { TimelineEvent } from './changes.ts'

/** An event with the earlier ones that are like it. */
export interface FoldedChange extends TimelineEvent {
  readonly similar: readonly TimelineEvent[]
}

/** A pause of this length ends a run of similar events, such as those of a rolling deploy. */
const PAUSE_MS = 120_000

/** Makes one line of each run of events that have the same `series`. Takes and returns the newest first. */
export function foldChanges(changes: readonly TimelineEvent[]): readonly FoldedChange[] {
  const lines: FoldedChange[] = []
  const runs = new Map<string | undefined, TimelineEvent & { similar: TimelineEvent[] }>()
  for (const change of changes) {
    const run = runs.get(change.series)
    if (run !== undefined && (run.similar.at(-1) ?? run).at - change.at < PAUSE_MS) run.similar.push(change)
    else {
      const line = { ...change, similar: [] }
      lines.push(line)
      if (change.series !== undefined) runs.set(change.series, line)
    }
  }
  return lines
}
