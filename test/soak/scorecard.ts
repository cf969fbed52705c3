import { setTimeout as pause } from 'node:timers/promises'

/** The judges that count faults, with the titles of their figures. */
const JUDGES = {
  answers: 'wrong or lost answers',
  signatures: 'answers that did not validate',
  forgotten: 'faults left in place that were no longer reported',
  untold: 'credentials that ended without a ticket',
  noise: 'messages and lasting problems of the healthy fleet',
} as const
type Judge = keyof typeof JUDGES

export interface Figure {
  readonly title: string
  readonly value: number
  readonly max: number
}

/** Collects what the judges find, so that one fault does not hide the rest of the year. */
export class Scorecard {
  readonly #found = new Map(Object.keys(JUDGES).map((judge) => [judge, new Set<string>()]))
  readonly #print: (line: string) => void
  readonly #patienceMs: number

  constructor(print: (line: string) => void, patienceMs = 120_000) {
    this.#print = print
    this.#patienceMs = patienceMs
  }

  /** The same text counts once. */
  add(judge: Judge, faults: readonly string[]): void {
    const known = this.#found.get(judge)!
    for (const fault of faults) {
      if (!known.has(fault)) this.#print(`FAULT ${fault}`)
      known.add(fault)
    }
  }

  /** Looks until there is no new fault, because a busy machine is late. What outlasts the patience counts. */
  async addLasting(judge: Judge, look: () => readonly string[] | Promise<readonly string[]>): Promise<void> {
    for (const end = performance.now() + this.#patienceMs; ; await pause(250)) {
      const faults = (await look()).filter((fault) => !this.#found.get(judge)!.has(fault))
      if (faults.length === 0 || performance.now() >= end) return this.add(judge, faults)
    }
  }

  get figures(): Figure[] {
    return Object.entries(JUDGES).map(([judge, title]) => ({ title, value: this.#found.get(judge)!.size, max: 0 }))
  }
}

/** A figure that could not be measured is NaN, and fails. */
export function passes({ value, max }: Figure): boolean {
  return value <= max
}
