import type { FleetSet } from '@windrose/fleet'
import type { Challenge } from '@windrose/overrides'
import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'

/** An ACME challenge that was set, on any server. */
export interface ChallengeLine extends HistoryLine {
  readonly kind: 'challenge'
  readonly id: string
  readonly name: string
  readonly by: string
}

/** Who has set which ACME challenge. It has files of its own, so that a busy client cannot push out other events. */
export class ChallengeHistory {
  readonly files: HistoryFiles
  readonly #challenges: Pick<FleetSet<Challenge>, 'set'>
  /** Empty at the start, because the last process may have ended before it had written all lines. */
  #recorded: ReadonlyMap<string, Challenge> = new Map()
  #polling: Promise<void> = Promise.resolve()

  constructor(files: HistoryFiles, challenges: Pick<FleetSet<Challenge>, 'set'>) {
    this.files = files
    this.#challenges = challenges
  }

  /** Records the challenges that are new since the last call, however old they seem. `week` ends now. Never rejects. */
  poll(week: TimeRange): Promise<void> {
    const { made } = this.#challenges.set
    this.#polling = this.#polling.then(() => this.#record(made, week))
    return this.#polling
  }

  async #record(made: ReadonlyMap<string, Challenge>, week: TimeRange): Promise<void> {
    if (made === this.#recorded) return
    const added = new Map(made.entries().filter(([id]) => !this.#recorded.has(id)))
    const isFirst = this.#recorded.size === 0
    this.#recorded = made
    const from = added.values().reduce((first, { createdAt }) => Math.min(first, createdAt), week.from)
    if (isFirst && added.size > 0)
      for await (const { id } of this.files.read<ChallengeLine>('challenge', { from, to: week.to })) added.delete(id)
    for (const { id, name, author: by, createdAt } of added.values())
      this.files.add({ kind: 'challenge', at: Math.min(createdAt, week.to), id, name, by } satisfies ChallengeLine)
  }
}
