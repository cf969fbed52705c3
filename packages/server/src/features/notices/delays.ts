import { KINDS, type Kind } from '@windrose/api'

/** Something that must last before people are told. */
export interface Waiting {
  readonly kind: Kind
  readonly subject: string
}

interface Wait {
  /** Milliseconds of LivedClock. */
  readonly since: number
  isDue: boolean
}

/** Applies `delayMs` and `togetherMs` of the table of kinds. */
export class Delays {
  #waits: ReadonlyMap<string, Wait> = new Map()

  /** Call it at every beat with all that is present. Returns what is due. */
  step(present: readonly Waiting[], now: number): ReadonlySet<Waiting> {
    const all = present.map((one) => {
      const name = `${one.kind} ${one.subject}`
      const wait = this.#waits.get(name) ?? { since: now, isDue: false }
      return { one, name, wait, leftMs: wait.since + KINDS[one.kind].delayMs - now }
    })
    this.#waits = new Map(all.map(({ name, wait }) => [name, wait]))
    const sent = new Set(all.flatMap(({ one, wait, leftMs }) => (!wait.isDue && leftMs <= 0 ? one.kind : [])))
    for (const { one, wait, leftMs } of all)
      wait.isDue ||= sent.has(one.kind) && leftMs <= (KINDS[one.kind].togetherMs ?? 0)
    return new Set(all.flatMap(({ one, wait }) => (wait.isDue ? one : [])))
  }
}
