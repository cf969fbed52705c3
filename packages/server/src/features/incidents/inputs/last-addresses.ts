import type { Fleet } from '@windrose/fleet'
import { FAMILIES, leafPools } from '@windrose/guarantees'
import { isUpState } from '@windrose/health'
import {
  cellResult,
  DRAINED,
  type Endpoint,
  type Family,
  FORCED,
  isCandidate,
  isHeldCell,
  type Service,
  Verdict,
} from '@windrose/steering'

/** A site had a healthy address of a family, and has none now. */
export interface LostAddress {
  readonly site: string
  /** Milliseconds of LivedClock. */
  readonly at: number
  /** An operator has forced it down, or had drained it before. */
  readonly isByOperator: boolean
}

/** Remembers when each site of one service lost its last healthy address. That tells which site has left clients without any. */
export class LastAddresses {
  /** Both by site and family. The value of `#healthy`: an operator has drained all that is up. */
  #healthy: ReadonlyMap<string, boolean> = new Map()
  readonly #lost = new Map<string, LostAddress>()

  /** Call it whenever the answers of the service may have changed. */
  see(service: Service, { endpointIndex, verdicts, clock }: Fleet): void {
    const { cells } = endpointIndex.table.health
    const pools = leafPools(service)
    const healthy = new Map<string, boolean>()
    for (const { siteName, endpoints } of pools) {
      for (const family of FAMILIES) {
        const up = endpoints.filter((one) => isCandidate(one, family) && cellResult(cells[one.index]!) === Verdict.up)
        const isDrained = up.every(({ index }) => (cells[index]! & DRAINED) !== 0 && !isHeldCell(cells[index]!))
        if (up.length > 0) healthy.set(`${siteName} ${family}`, isDrained)
      }
    }
    const isForcedDown = ({ index, id }: Endpoint): boolean =>
      (cells[index]! & FORCED) !== 0 && isUpState(verdicts.memoryOf(id).verdict)
    for (const [key, wasDrained] of this.#healthy) {
      if (healthy.has(key)) continue
      const site = key.split(' ')[0]!
      const isForced = pools.some(({ siteName, endpoints }) => siteName === site && endpoints.some(isForcedDown))
      this.#lost.set(key, { site, at: clock.now(), isByOperator: wasDrained || isForced })
    }
    for (const key of healthy.keys()) this.#lost.delete(key)
    this.#healthy = healthy
  }

  /** Undefined if the site is healthy, or if this process has never seen it so. */
  lostAt(site: string, family: Family): LostAddress | undefined {
    return this.#lost.get(`${site} ${family}`)
  }
}
