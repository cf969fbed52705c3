import type { StatusBody } from '@windrose/api'
import type { EndpointIndex } from '@windrose/fleet'
import { clientClassesOf, FAMILIES, leafPools } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import {
  copyGlobalView,
  type Decision,
  decide,
  type HealthTable,
  healthOf,
  isSameState,
  type Service,
  setHealth,
} from '@windrose/steering'
import { type Clock, TimeSlice } from '@windrose/system'

type Move = NonNullable<StatusBody['views']>['moved'][number]

interface Compared extends Pick<EndpointIndex, 'maps'> {
  readonly epochs: Int32Array
  readonly epoch: number
  readonly moves: readonly Move[]
}

/** Finds the clients that a view keeps from a site that others see up. It reads only the services that have changed. */
export class ViewMoves {
  readonly #clock: Clock
  readonly #compared = new WeakMap<Service, Compared>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Undefined without views. It lets other work run, because it may need decisions for thousands of client classes. */
  async list(endpointIndex: EndpointIndex): Promise<StatusBody['views']> {
    const { configuration, table, maps } = endpointIndex
    const { epochs, health } = table
    if (health.vantages.length === 0) return undefined
    const slice = new TimeSlice(this.#clock)
    const end = this.#clock.monotonicMs() + COMPARING_MS
    let scratch: HealthTable | undefined
    const found: (readonly Move[])[] = []
    for (const service of configuration.services) {
      const epoch = epochs[service.index]!
      let known = this.#compared.get(service)
      if (known?.epoch !== epoch || known.epochs !== epochs || known.maps !== maps) {
        if (this.#clock.monotonicMs() >= end) continue
        // A table of one view serves all clients. The round trips stay, because a choice by latency is no move.
        scratch ??= copyGlobalView(health)
        known = { epoch, epochs, maps, moves: await findMoves(service, endpointIndex, scratch, slice) }
        this.#compared.set(service, known)
      }
      found.push(known.moves)
    }
    return { moved: found.flat(), servicesLeftOut: configuration.services.length - found.length }
  }
}

/** The status must come quickly when much has changed: that is when people need it. */
const COMPARING_MS = 1000

async function findMoves(
  service: Service,
  { table, maps }: EndpointIndex,
  undisturbed: HealthTable,
  slice: TimeSlice,
): Promise<readonly Move[]> {
  const { health, shares } = table
  const siteByRow = new Map(
    leafPools(service).flatMap(({ endpoints, siteName }) => endpoints.map(({ index }) => [index, siteName])),
  )
  const rows = [...siteByRow.keys()]
  const sitesOf = ({ variants }: Decision): readonly string[] => [
    ...new Set(variants.flatMap(({ endpoints }) => endpoints.flatMap(({ index }) => siteByRow.get(index) ?? []))),
  ]
  const moves: Move[] = []
  for (const [i, vantage] of health.vantages.entries()) {
    if (slice.isOver) await slice.next()
    for (const row of rows) setHealth(undisturbed, row, undisturbedCell(health, i + 1, row))
    if (rows.every((row) => isSameState(healthOf(undisturbed, row), healthOf(health, row, i + 1)))) continue
    const from = new Set<string>()
    const to = new Set<string>()
    for (const client of clientClassesOf(service, maps).filter(({ view }) => view === i + 1)) {
      if (slice.isOver) await slice.next()
      for (const family of FAMILIES) {
        const usual = sitesOf(decide(service, family, client, undisturbed, shares))
        addMove(from, to, usual, sitesOf(decide(service, family, client, health, shares)))
      }
    }
    if (from.size > 0) moves.push({ service: service.name, vantage, from: [...from].sort(), to: [...to].sort() })
  }
  return moves
}

/** The cell that a view would have if it reached all that others reach. A view that alone keeps a site in use has moved nobody. */
function undisturbedCell(health: HealthTable, view: number, row: number): EndpointHealth {
  const isUp = (candidate: number): boolean => healthOf(health, row, candidate).state === 'up'
  if (isUp(0)) return healthOf(health, row)
  const other = isUp(view) ? -1 : health.vantages.findIndex((_, i) => isUp(i + 1))
  return healthOf(health, row, other < 0 ? view : other + 1)
}

/** Where sites share the clients, those of a site that drops out go to the rest, and a site that joins takes from all. */
function addMove(from: Set<string>, to: Set<string>, usual: readonly string[], present: readonly string[]): void {
  const left = usual.filter((site) => !present.includes(site))
  const joined = present.filter((site) => !usual.includes(site))
  if (left.length + joined.length === 0 || usual.length === 0 || present.length === 0) return
  for (const site of left.length > 0 ? left : usual) from.add(site)
  for (const site of joined.length > 0 ? joined : present) to.add(site)
}
