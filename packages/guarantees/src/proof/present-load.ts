import type { Guarantee } from '@windrose/config'
import { cellVerdict, FORCED, Verdict } from '@windrose/steering'
import type { Dependants } from '../loss/dependants.ts'
import type { PredictedConfiguration } from '../loss/dependency-index.ts'
import { bestLeft, choicesOf, findOverloads, type Overload, printOverload } from '../loss/find-overloads.ts'
import { NO_LOSS } from '../loss/loss.ts'
import { LossPredictor, type PredictedState } from '../loss/loss-predictor.ts'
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
  const { index, flows, loads } = new LossPredictor(configuration, state)
  const { sites, guarantees = [] } = configuration
  const down = findDownSites(configuration, state)
  const sizeOf = (site: number): number => sites[site]!.capacity?.value ?? Number.MAX_VALUE
  const largest = [...sites.keys()]
    .filter((site) => index.bySite[site]!.length > 0 && !down.includes(site))
    .sort((a, b) => sizeOf(b) - sizeOf(a) || a - b)

  /** The first service that has load at these sites which cannot leave, or clients that can go nowhere else. */
  const findCaught = (rooms: readonly Room[], overload: Overload, lost: readonly number[]): string | undefined => {
    const loaded = new Set(overload.flows.flatMap(({ users }) => users.flat()))
    const isCaught = (dependants: Dependants): boolean => {
      const left = bestLeft(choicesOf(dependants, state.health, NO_LOSS), lost)
      return (
        loaded.has(dependants) || (left.length > 0 && left.every((site) => overload.sites.includes(sites[site]!.name)))
      )
    }
    return rooms.find(
      (room) =>
        room.sites.some((site) => overload.sites.includes(site)) && index.byService.get(room.service)?.some(isCaught),
    )?.service
  }
  const limited = new Set(sites.flatMap(({ name, capacity }) => (capacity === undefined ? [] : name)))
  const ownLoads = new Map<string, number>()
  for (const { service, site, load } of loads) {
    if (limited.has(site)) ownLoads.set(service, (ownLoads.get(service) ?? 0) + load)
  }

  return proofs.map((proof) => {
    const guarantee = guarantees.find(({ name }) => name === proof.name)
    if (guarantee === undefined || proof.result === 'broken' || proof.rooms.length === 0) return proof
    let tried = 0
    // What is down now is a part of the loss.
    for (const lost of listLosses(largest, guarantee.lost! - down.length)) {
      if (tried++ === LOSSES_MAX) break
      for (const overload of findOverloads(flows, sites, lost)) {
        const service = findCaught(proof.rooms, overload, lost)
        if (service === undefined) continue
        const when = printState([...down, ...lost].map((site) => sites[site]!.name))
        const message = `at the present load of all services, ${service} has no room ${when}: ${printOverload(overload)}`
        return { ...proof, result: 'broken', message, hint: 'add capacity or a site' }
      }
    }
    if (guarantee.clients !== undefined) return proof
    // Where the policy sends clients that do not spill, only the proof knows.
    return underLoad(proof, ({ service, spills }) => (spills ? 0 : (ownLoads.get(service) ?? 0)))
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
