import { type ListedEndpoint, SOURCE_LIMITS } from '../lists/source-list.ts'
import type { GivenEndpoint } from '../read-endpoints.ts'

/** The endpoints of a source. Those of an SRV name come with their targets, by the keys of `SrvLookup`. */
export interface TargetReading {
  readonly endpoints: readonly GivenEndpoint[]
  readonly targets?: readonly { readonly key: string; readonly address: string }[]
  /** The targets whose lookup failed. `isStandby`: none of them has the first priority. */
  readonly unresolved?:
    | { readonly keys: ReadonlySet<string>; readonly isStandby: boolean; readonly problem: string }
    | undefined
}

/** Remembers which SRV targets led to each address, so a target that fails keeps its endpoints while the others come and go. */
export class KnownTargets {
  #byAddress = new Map<string, readonly string[]>()

  /** The endpoints of a reading, and the listed ones that may belong to its unresolved targets. */
  complete(
    { endpoints, targets = [], unresolved }: TargetReading,
    listed: readonly ListedEndpoint[],
  ): readonly GivenEndpoint[] {
    const known = new Map<string, readonly string[]>()
    for (const { address } of listed) {
      const failing = this.#byAddress.get(address)?.filter((key) => unresolved?.keys.has(key))
      if (failing !== undefined) known.set(address, failing)
    }
    for (const { key, address } of targets) known.set(address, [...(known.get(address) ?? []), key])
    this.#byAddress = known
    if (unresolved === undefined) return endpoints
    const read = new Set(endpoints.map(({ address }) => address))
    // An address that this process has never resolved, as after a restart, may belong to any target of its rank.
    const mayBelong = ({ address, standby }: ListedEndpoint): boolean =>
      known.has(address) ? known.get(address)!.length > 0 : standby === true || !unresolved.isStandby
    const kept = listed.filter((endpoint) => !read.has(endpoint.address) && mayBelong(endpoint))
    // In a full list, standby endpoints give up their room.
    return [...endpoints, ...kept]
      .sort((a, b) => Number(a.standby ?? 0) - Number(b.standby ?? 0))
      .filter(({ standby }, i) => !standby || i < SOURCE_LIMITS.endpoints)
  }
}
