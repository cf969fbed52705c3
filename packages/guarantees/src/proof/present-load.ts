import type { Configuration, Site } from '@windrose/config'
import { healthOf, presentResult, Verdict } from '@windrose/steering'
import type { Dependants } from '../loss/dependants.ts'
import type { PredictedConfiguration } from '../loss/dependency-index.ts'
import { findOverloads, findPossibleOverload, type Overload, siteLoadLimits } from '../loss/find-overloads.ts'
import { bestLeft, type Flow, findSiteChoices } from '../loss/flows.ts'
import { formatOverload, formatPossibleOverload } from '../loss/format-overload.ts'
import { NO_LOSS } from '../loss/loss.ts'
import { LossPredictor, type PredictedState } from '../loss/loss-predictor.ts'
import { divideLoads } from '../loss/measured-load.ts'
import { formatLossCondition } from './describe-breach.ts'
import { type GuaranteeProof, type Room, underLoad } from './proof.ts'
import { listLosses } from './search.ts'

/** The most losses times flows that one call tries. It runs on the main thread of a server. */
const STEPS_MAX = 20_000

/** One service of a guarantee. */
interface Claim {
  readonly proof: GuaranteeProof
  readonly room: Room
  /** Its sites that are down now. They are a part of the loss that it must survive. */
  readonly down: readonly string[]
  /** How many more sites may fail. */
  readonly allowed: number
}

/** The proofs, with `survives` held against the load that all services have now. */
export function underPresentLoad(
  proofs: readonly GuaranteeProof[],
  configuration: PredictedConfiguration & Pick<Configuration, 'guarantees'>,
  state: PredictedState,
  steps: number = STEPS_MAX,
): readonly GuaranteeProof[] {
  const predictor = new LossPredictor(configuration, state)
  const guarantees = new Map(configuration.guarantees?.map((guarantee) => [guarantee.name, guarantee]))
  const allDown = findDownSites(configuration, state)
  const claims = proofs.flatMap((proof) =>
    (proof.result === 'broken' ? [] : proof.rooms).map((room): Claim => {
      const down = allDown.filter((site) => room.sites.includes(site))
      return { proof, room, down, allowed: (guarantees.get(proof.name)?.lost ?? -1) - down.length }
    }),
  )
  const { breaches, doubts, tried } = searchOverloads(claims, predictor, configuration.sites, state, steps)
  const untried = new Set(claims.flatMap(({ proof, allowed }) => (allowed > tried ? proof : [])))
  const ownLoads = sumOwnLoads(predictor, state)
  return proofs.map((proof): GuaranteeProof => {
    const message = breaches.get(proof)
    if (message !== undefined) return { ...proof, result: 'broken', message, hint: 'add capacity or a site' }
    // Where the policy sends clients that do not spill, only the proof knows.
    const isOfAll = guarantees.get(proof.name)?.clients === undefined
    const loaded = underLoad(proof, ({ service, spills }) => (isOfAll && !spills ? (ownLoads.get(service) ?? 0) : 0))
    const doubt =
      doubts.get(proof) ??
      (untried.has(proof) && 'too many losses to try with the present load; allow fewer lost sites')
    return loaded.result === 'proven' && doubt ? { ...proof, result: 'unproven', message: doubt } : loaded
  })
}

/** Tries each loss once for all claims. `tried` is the number of lost sites up to which that is complete. */
function searchOverloads(
  claims: readonly Claim[],
  { index, flows }: LossPredictor,
  sites: readonly Site[],
  { health }: PredictedState,
  steps: number,
): Record<'breaches' | 'doubts', ReadonlyMap<GuaranteeProof, string>> & { readonly tried: number } {
  const breaches = new Map<GuaranteeProof, string>()
  const doubts = new Map<GuaranteeProof, string>()
  const most = claims.reduce((max, { allowed }) => Math.max(max, allowed), -1)
  const limits = siteLoadLimits(sites)
  if (hasAmpleRoom(flows, limits, most)) return { breaches, doubts, tried: most }
  const serving = new Set(flows.flatMap(({ choices }) => choices.flat(2)))
  const largest = [...serving].sort((a, b) => limits[b]! - limits[a]! || a - b)

  /** Whether a service has load at these sites that cannot leave, or clients that can go nowhere else. */
  const catcher = ({ flows: stuck, sites: full }: Overload, lost: readonly number[]): ((room: Room) => boolean) => {
    const loaded = new Set(stuck.flatMap(({ users }) => users.flat()))
    const isCaught = (dependants: Dependants): boolean => {
      const left = bestLeft(findSiteChoices(dependants, health, NO_LOSS), lost)
      return loaded.has(dependants) || (left.length > 0 && left.every((site) => full.includes(sites[site]!.name)))
    }
    return (room) =>
      room.sites.some((site) => full.includes(site)) && index.byService.get(room.service)?.some(isCaught) === true
  }

  /** Whether the proof has already summed the load of these sites: the service does not spill, and no other service has load there. */
  const isSummed = ({ service, spills }: Room, { sites: full }: Overload): boolean =>
    !spills &&
    flows.every(
      ({ users, choices }) =>
        !choices.flat(2).some((site) => full.includes(sites[site]!.name)) ||
        users.flat().every((user) => user.service.name === service),
    )

  let open = claims
  let left = steps
  for (const lost of listLosses(largest, most)) {
    open = open.filter(({ proof, allowed }) => allowed >= lost.length && !breaches.has(proof))
    if (open.length === 0) break
    left -= flows.length
    if (left < 0) return { breaches, doubts, tried: lost.length - 1 }
    const certain = findOverloads(flows, sites, lost)
    const possible = certain.length === 0 ? findPossibleOverload(flows, sites, lost) : undefined
    for (const overload of possible === undefined ? certain : [possible]) {
      const isCaught = catcher(overload, lost)
      const found = overload === possible ? doubts : breaches
      left -= open.length
      for (const { proof, room, down } of open) {
        if (found.has(proof) || !isCaught(room) || (overload === possible && isSummed(room, overload))) continue
        const when = formatLossCondition([...down, ...lost.map((site) => sites[site]!.name)])
        const what = overload === possible ? formatPossibleOverload(overload) : formatOverload(overload)
        found.set(proof, `at the present load of all services, for ${room.service} ${when}: ${what}`)
      }
    }
  }
  return { breaches, doubts, tried: most }
}

/** Whether no loss can cause an overload: each flow has only sites that hold all that can reach them, or enough to spill to. */
function hasAmpleRoom(flows: readonly Flow[], limits: readonly number[], lost: number): boolean {
  const total = flows.reduce((sum, { load }) => sum + load, 0)
  const reaching = limits.map(() => 0)
  for (const { load, choices } of flows) for (const site of new Set(choices.flat(2))) reaching[site]! += load
  const holdsAll = (tier: readonly number[]): boolean => {
    const left = tier
      .map((site) => limits[site]!)
      .sort((a, b) => b - a)
      .slice(lost)
    return left.reduce((sum, limit) => sum + limit, 0) >= total
  }
  return flows.every(
    ({ spillsFreely, choices }) =>
      choices.flat(2).every((site) => reaching[site]! <= limits[site]!) ||
      (spillsFreely && choices.every(([inService]) => holdsAll(inService!))),
  )
}

/** By service: its load at the sites that have a capacity. */
function sumOwnLoads({ index, answers }: LossPredictor, { measured }: PredictedState): ReadonlyMap<string, number> {
  const { sites = [] } = measured ?? {}
  const limited = new Set(sites.map(({ site }) => site))
  const sums = new Map<string, number>()
  for (const { service, site, load } of divideLoads({ sites, answers }, index)) {
    if (limited.has(site)) sums.set(service, (sums.get(service) ?? 0) + load)
  }
  return sums
}

/** The names of the sites at which the checks see every endpoint down. */
function findDownSites({ endpoints, sites }: PredictedConfiguration, { health }: PredictedState): readonly string[] {
  const all = new Set<number>()
  const alive = new Set<number>()
  for (const { endpoint, site } of endpoints) {
    if (endpoint.weight === 0) continue
    const cell = healthOf(health, endpoint.index)
    all.add(site)
    if (presentResult(cell) !== Verdict.down || cell.isForced) alive.add(site)
  }
  return [...all].flatMap((site) => (alive.has(site) ? [] : sites[site]!.name))
}
