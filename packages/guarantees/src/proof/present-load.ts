import type { Guarantee } from '@windrose/config'
import { cellVerdict, FORCED, Verdict } from '@windrose/steering'
import { findOverloads, ownerOf, printOverload } from '../loss/find-overloads.ts'
import { LossPredictor, type PredictedConfiguration, type PredictedState } from '../loss/loss-predictor.ts'
import { divideLoads } from '../loss/measured-load.ts'
import { printState } from './print-breach.ts'
import { type GuaranteeProof, type Room, underLoad } from './proof.ts'
import { listLosses } from './search.ts'

/** The most losses that are tried for one guarantee, those of the fewest and largest sites first. */
const LOSSES_MAX = 500

/** The proofs, with `survives` held against the load that all services have now. */
export function underPresentLoad(
  proofs: readonly GuaranteeProof[],
  configuration: PredictedConfiguration & { readonly guarantees?: readonly Guarantee[] },
  state: PredictedState,
): readonly GuaranteeProof[] {
  const { flows } = new LossPredictor(configuration, state)
  const { sites, services, guarantees = [] } = configuration
  const indexes = new Map(services.map(({ name, index }) => [name, index]))
  const serving = new Set(flows.flatMap(({ choices }) => choices.flat(2)))
  const sizeOf = (site: number): number => sites[site]!.capacity?.value ?? Number.MAX_VALUE
  const largest = [...serving].sort((a, b) => sizeOf(b) - sizeOf(a) || a - b)
  const down = findDownSites(configuration, state)
  const loads = sumLoads(configuration, state)

  return proofs.map((proof) => {
    const guarantee = guarantees.find(({ name }) => name === proof.name)
    if (guarantee === undefined || proof.result === 'broken' || proof.rooms.length === 0) return proof
    let tried = 0
    // What is down now is a part of the loss.
    for (const lost of listLosses(largest, guarantee.lost! - down.length)) {
      if (tried++ === LOSSES_MAX) break
      for (const overload of findOverloads(flows, sites, lost)) {
        const isCaught = (room: Room): boolean =>
          overload.services.has(indexes.get(room.service)!) && overload.sites.some((site) => room.sites.includes(site))
        const service = proof.rooms.find(isCaught)?.service
        if (service === undefined) continue
        const when = printState([...down, ...lost].map((site) => sites[site]!.name))
        const message = `at the present load of all services, ${service} has no room ${when}: ${printOverload(overload)}`
        return { ...proof, result: 'broken', message, hint: 'add capacity or a site' }
      }
    }
    if (guarantee.clients !== undefined) return proof
    // Where the policy sends clients that do not spill, only the proof knows.
    return underLoad(proof, ({ service, spills }) => (spills ? 0 : (loads.get(service) ?? 0)))
  })
}

/** Sites at which the checks see every endpoint down. */
function findDownSites({ endpoints }: PredictedConfiguration, { health }: PredictedState): readonly number[] {
  const [all, alive] = [new Set<number>(), new Set<number>()]
  for (const { endpoint, site } of endpoints) {
    if (endpoint.weight === 0) continue
    const cell = health.cells[endpoint.index]!
    all.add(site)
    if (cellVerdict(cell) !== Verdict.down || (cell & FORCED) !== 0) alive.add(site)
  }
  return [...all].filter((site) => !alive.has(site))
}

/** By service: the load of its own pools, at the sites that have a capacity. */
function sumLoads({ services, sites }: PredictedConfiguration, { measured }: PredictedState): Map<string, number> {
  const pools = services.flatMap(({ name, pools: own }) =>
    own.flatMap((pool) =>
      ownerOf(pool) === name && sites[pool.site]?.capacity !== undefined ? { service: name, site: pool.siteName } : [],
    ),
  )
  const sums = new Map<string, number>()
  for (const { service, load } of measured === undefined ? [] : divideLoads(measured, pools)) {
    sums.set(service, (sums.get(service) ?? 0) + load)
  }
  return sums
}
