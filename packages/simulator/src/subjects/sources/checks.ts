import type { SourceMoment } from '../../evidence/connectivity.ts'
import type { SourcedPool } from './pool.ts'

type Checked = Pick<SourcedPool, 'isChecked' | 'living' | 'dead' | 'fixed'>

/** When a probe of an endpoint could last have failed. */
interface Doubt {
  readonly at: number
  readonly isRepeated: boolean
  /** It has recovered since, while votes were missing. */
  readonly mayFlap: boolean
}

/** Which endpoints of a pool every server must take for up. What follows from a failed probe is for the judges of health. */
export class Checks {
  readonly #pool: Checked
  readonly #doubts = new Map<string, Doubt>()

  constructor(pool: Checked) {
    this.#pool = pool
  }

  observe({ world: { machines, network, layout }, now }: SourceMoment): void {
    const { isChecked, living, fixed } = this.#pool
    if (!isChecked || network.faults.length === 0) return
    const probers = machines.filter(({ process }) => process?.isAlive)
    const isStarved = probers.some(({ name }) => network.has('starved', name))
    const isApart = machines.some(
      ({ member, process }) => !process?.isAlive || !layout.stores.some((store) => network.reachesStore(member, store)),
    )
    for (const address of fixed === undefined ? living : [...living, fixed]) {
      const last = this.#doubts.get(address)
      if (isStarved || probers.some(({ member }) => network.probe(member, address) !== 'success')) {
        const isRepeated = last !== undefined && (last.isRepeated || now - last.at > 1000)
        this.#doubts.set(address, { at: now, isRepeated, mayFlap: false })
      } else if (isApart && last !== undefined && now < last.at + RISE_MS) {
        // EH5: an endpoint that recovers while votes are missing may flap when they return.
        this.#doubts.set(address, { ...last, mayFlap: true })
      }
    }
  }

  /** Since when it has surely been up; that may lie ahead. EH5: others are preferred to an endpoint that fails repeatedly. */
  upSince(address: string): number {
    if (!this.#pool.isChecked) return 0
    const doubt = this.#doubts.get(address)
    if (this.#pool.dead.includes(address) || doubt?.isRepeated) return Number.POSITIVE_INFINITY
    return doubt === undefined ? 0 : doubt.at + RISE_MS + (doubt.mayFlap ? FLAP_MS : 0)
  }
}

/** Four good probes, and the votes of the others. */
const RISE_MS = 20_000
const FLAP_MS = 15_000
