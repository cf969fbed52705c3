import { CABLES, HUB_REGIONS, SPURS } from './cable-map.ts'
import { arcKm, type UnitVector, unitVector } from './great-circle.ts'

/** A point on the earth, with the hubs through which packets leave its region: that of its nearest hub. */
export interface AccessPoint {
  readonly at: UnitVector
  readonly region: number
  readonly gates: readonly { readonly hub: number; readonly km: number }[]
}

/** The shortest way between two points along cables. */
export interface CableRoute {
  readonly km: number
  /** The hubs on the way; none inside a region. */
  readonly via: readonly string[]
}

const HUBS = HUB_REGIONS.flatMap((hubs, region) =>
  Object.entries(hubs).map(([name, [latitude, longitude]]) => ({
    name,
    region,
    at: unitVector({ latitude, longitude }),
  })),
)
const HUBS_OF = HUB_REGIONS.map((_, region) =>
  HUBS.keys()
    .filter((hub) => HUBS[hub]!.region === region)
    .toArray(),
)

/** A point with the hubs of its region, which is that of the nearest hub. */
export function toAccessPoint(at: UnitVector): AccessPoint {
  let region = 0
  let best = Number.NEGATIVE_INFINITY
  // This runs for every place of a City database: the scalar product orders like the distance, and is cheaper.
  for (const hub of HUBS) {
    const nearness = at[0] * hub.at[0] + at[1] * hub.at[1] + at[2] * hub.at[2]
    if (nearness <= best) continue
    best = nearness
    region = hub.region
  }
  return { at, region, gates: HUBS_OF[region]!.map((hub) => ({ hub, km: arcKm(at, HUBS[hub]!.at) })) }
}

/** The ways from anywhere to one point, along cables. The great circle from Seoul to Amsterdam crosses Siberia; packets do not. */
export class CableRoutes {
  readonly #to: AccessPoint
  /** By hub: the length of its shortest way, and the next hub on it; -1 for the last one. */
  readonly #km: number[] = HUBS.map(() => Number.POSITIVE_INFINITY)
  readonly #next: number[] = HUBS.map(() => -1)

  /** Dijkstra's algorithm, from the destination. */
  constructor(to: UnitVector) {
    this.#to = toAccessPoint(to)
    for (const { hub, km } of this.#to.gates) this.#km[hub] = km
    const open = new Set(HUBS.keys())
    while (open.size > 0) {
      const hub = open.values().reduce((a, b) => (this.#km[b]! < this.#km[a]! ? b : a))
      open.delete(hub)
      const isTransit = isIsland(hub) && !isIsland(this.#next[hub]! < 0 ? hub : this.#next[hub]!)
      for (const other of open) {
        const km = this.#km[hub]! + arcKm(HUBS[hub]!.at, HUBS[other]!.at)
        if (km >= this.#km[other]! || !areJoined(hub, other) || (isTransit && !isIsland(other))) continue
        this.#km[other] = km
        this.#next[other] = hub
      }
    }
  }

  km(from: AccessPoint): number {
    if (from.region === this.#to.region) return arcKm(from.at, this.#to.at)
    let least = Number.POSITIVE_INFINITY
    for (const { hub, km } of from.gates) least = Math.min(least, km + this.#km[hub]!)
    return least
  }

  route(from: AccessPoint): CableRoute {
    const km = this.km(from)
    const via: string[] = []
    const first =
      from.region === this.#to.region ? undefined : from.gates.find((gate) => gate.km + this.#km[gate.hub]! === km)
    for (let hub = first?.hub ?? -1; hub >= 0; hub = this.#next[hub]!) via.push(HUBS[hub]!.name)
    return { km, via }
  }
}

function isIsland(hub: number): boolean {
  return HUBS[hub]!.name in SPURS
}

function areJoined(a: number, b: number): boolean {
  const hub = HUBS[a]!
  const other = HUBS[b]!
  const leads = (from: string, to: string): boolean => (CABLES[from] ?? SPURS[from])?.includes(to) === true
  return hub.region === other.region || leads(hub.name, other.name) || leads(other.name, hub.name)
}
