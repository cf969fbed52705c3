import type { Fleet } from '@windrose/fleet'
import { FAMILIES, leafPools } from '@windrose/guarantees'
import { isUpState } from '@windrose/health'
import {
  cellResult,
  type Endpoint,
  type Family,
  FORCED,
  isAbsentCell,
  isCandidate,
  type Service,
  Verdict,
} from '@windrose/steering'
import { groupBy } from '@windrose/system'

/** A site had a healthy address of a family, and has none now. */
export interface LostAddress {
  /** Milliseconds of LivedClock. */
  readonly at: number
  /** An operator has forced it down. */
  readonly isByOperator: boolean
}

/** Remembers when each site of one service lost its last healthy address. That tells which site has left clients without any. */
export class LastAddresses {
  /** All by site and family. */
  #healthy: ReadonlySet<string> = new Set()
  #listed: ReadonlySet<string> = new Set()
  readonly #lost = new Map<string, LostAddress>()
  /** It was empty for so long that its next endpoints are a new start, and no replacement. */
  readonly #retired = new Set<string>()
  /** The sites that have served, and now have only addresses of a family that have never worked. */
  replaced: ReadonlySet<string> = new Set()

  /** Call it whenever the answers of the service may have changed. */
  see(service: Service, { endpointIndex, verdicts, clock }: Fleet): void {
    const { cells } = endpointIndex.table.health
    const [healthy, listed, replaced] = [new Set<string>(), new Set<string>(), new Set<string>()]
    const isForcedDown = ({ index, id }: Endpoint): boolean =>
      (cells[index]! & FORCED) !== 0 && isUpState(verdicts.memoryOf(id).verdict)
    for (const [site, pools] of groupBy(leafPools(service), ({ siteName }) => siteName)) {
      for (const family of FAMILIES) {
        const key = `${site} ${family}`
        const candidates = pools.flatMap(({ endpoints }) => endpoints.filter((one) => isCandidate(one, family)))
        if (candidates.length > 0) listed.add(key)
        if (candidates.some(({ index }) => cellResult(cells[index]!) === Verdict.up)) {
          healthy.add(key)
          this.#lost.delete(key)
          this.#retired.delete(key)
          continue
        }
        if (this.#healthy.has(key))
          this.#lost.set(key, { at: clock.now(), isByOperator: candidates.some(isForcedDown) })
        const lost = this.#lost.get(key)
        if (lost === undefined || candidates.length === 0) continue
        if (!this.#listed.has(key) && clock.now() - lost.at > REPLACING_MS) this.#retired.add(key)
        if (!this.#retired.has(key) && candidates.every(({ index }) => isNeverUp(cells[index]!))) replaced.add(site)
      }
    }
    this.#healthy = healthy
    this.#listed = listed
    this.replaced = replaced
  }

  /** Undefined if the site is healthy, or if this process has never seen it so. */
  lostAt(site: string, family: Family): LostAddress | undefined {
    return this.#lost.get(`${site} ${family}`)
  }
}

/** Whether an endpoint has failed every probe. */
export function isNeverUp(cell: number): boolean {
  return cellResult(cell) === Verdict.unknown && isAbsentCell(cell)
}

const REPLACING_MS = 300_000
