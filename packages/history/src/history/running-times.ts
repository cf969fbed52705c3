import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'

/** The server has run without a break from `since` until `at`. */
type RunningLine = HistoryLine & { readonly kind: 'running'; readonly since: number }

/** Records when this server runs. Its history says nothing about other times. All are in epoch milliseconds. */
export class RunningTimes {
  readonly #files: HistoryFiles
  #since: number
  #seenAt: number
  #writtenAt = 0

  constructor(files: HistoryFiles, at: number) {
    this.#files = files
    this.#since = at
    this.#seenAt = at
    this.write(at)
  }

  /** Notes that the server runs. Call it every few seconds. */
  poll(at: number): void {
    if (Math.abs(at - this.#seenAt) > WRITE_MS) {
      // The machine was suspended, or its clock was set.
      this.write(this.#seenAt)
      this.#since = at
    }
    this.#seenAt = at
    if (Math.abs(at - this.#writtenAt) >= WRITE_MS) this.write(at)
  }

  write(at: number): void {
    this.#writtenAt = at
    this.#files.add({ kind: 'running', at, since: this.#since } satisfies RunningLine)
  }

  /** The times between two runs, oldest first. After a crash, a gap begins up to a minute too early. */
  async gaps(range: TimeRange): Promise<readonly TimeRange[]> {
    const runs = new Map([[this.#since, range.to]])
    for await (const { at, since } of this.#files.read<RunningLine>('running', range))
      if (!runs.has(since)) runs.set(since, at)
    const gaps: TimeRange[] = []
    let until: number | undefined
    for (const [since, at] of [...runs].sort(([a], [b]) => a - b)) {
      if (until !== undefined && since > until) gaps.push({ from: until, to: since })
      until = Math.max(until ?? at, at)
    }
    return gaps
  }
}

const WRITE_MS = 60_000
