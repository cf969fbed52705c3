import { type Configuration, type Guarantee, templateOf } from '@windrose/config'
import type { ClientMap, HealthTable, Service } from '@windrose/steering'
import { copyRows, createHealthTable, fillHealth, healthOf, packHealth, UP } from '@windrose/steering'
import type { Dependants } from '../loss/dependants.ts'
import { noticesFailure } from '../loss/loss.ts'
import { MODEL } from '../model/model.ts'
import type { ProofCase } from '../model/row.ts'
import { leafPools, serviceShapeKey, serviceTree, withFilledPools, withReachedMinimums } from '../pools.ts'
import { ClientFinder, type GuaranteeGroup } from './clients.ts'
import { describeBreach, formatLossCondition } from './describe-breach.ts'
import { measureRoom, type TightestLoss } from './measure-room.ts'
import { type GuaranteeProof, isTooSmall, type Room, underLoad } from './proof.ts'
import { proveSites } from './prove-sites.ts'
import { dependantsOf, proveSurvival, type Survival } from './prove-survival.ts'
import type { Breach } from './search.ts'
import { type ProofContext, ServiceTrial, TooLarge } from './trial.ts'

/** The most decisions for one guarantee, and for all together. */
const STEPS_MAX = 500_000
const ALL_STEPS_MAX = 2_000_000

/** What a proof may take from a running server, and how much work it may do. */
export interface ProofOptions {
  /**
   * Of a running server: the cell of each endpoint with only overrides applied. Pools are then taken as they are. Without it the
   * file is proven: nothing is drained, and sources have filled the empty pools.
   */
  readonly health?: HealthTable
  /** The most decisions for one guarantee. */
  readonly steps?: number
  /** Is asked about each service that breaks a guarantee. If it returns a reason, that service only leaves the guarantee unproven. */
  readonly excuse?: (guarantee: Guarantee, service: string) => string | undefined
  /** Gives the client finder, so that several proofs of one configuration can share the walk over the addresses. */
  readonly findClients?: () => ClientFinder
}

/** Proves each guarantee of a configuration. `maps` are its client maps. Without guarantees it costs nothing. */
export function proveGuarantees(
  configuration: Configuration,
  maps: readonly ClientMap[],
  { health, steps = STEPS_MAX, excuse, findClients = () => new ClientFinder(configuration, maps) }: ProofOptions = {},
): readonly GuaranteeProof[] {
  const { guarantees = [], sites, endpoints, services } = configuration
  if (guarantees.length === 0) return []
  let clients: ClientFinder
  try {
    clients = findClients()
  } catch (error) {
    const message = `geo databases: ${(error as Error).message}`
    return guarantees.map(({ name, text, at }) => ({
      name,
      text,
      at,
      result: 'unproven',
      message,
      assumes: [],
      rooms: [],
    }))
  }
  const spare = 2 * services.reduce((most, service) => Math.max(most, leafPools(service).length), 0)
  const present = fillHealth(createHealthTable(endpoints.length + spare), UP)
  if (health) copyRows({ table: health, view: 0, row: 0 }, { table: present, view: 0, row: 0 }, endpoints.length)
  // Whether the endpoints that sources will add have a check is a row of the model.
  const isChecked = (row: number): boolean => row >= endpoints.length || noticesFailure(endpoints[row]!.rule)
  let left = ALL_STEPS_MAX
  return guarantees.map((guarantee) => {
    const allowed = Math.min(steps, left)
    const ground = { sites, health: present, steps: allowed }
    const proof = proveOne({
      guarantee,
      configuration,
      clients,
      ground,
      isChecked,
      excuse,
      isFile: health === undefined,
    })
    left -= allowed - Math.max(0, ground.steps)
    return proof
  })
}

interface Task {
  readonly guarantee: Guarantee
  readonly configuration: Configuration
  readonly clients: ClientFinder
  readonly ground: ProofContext
  readonly isChecked: (row: number) => boolean
  readonly isFile: boolean
  readonly excuse: ProofOptions['excuse']
}

/** What the search has found for one service. */
interface Finding extends Survival {
  /** Why the search says nothing. */
  readonly doubt?: string
  readonly restsOnOrder?: boolean
  readonly tightest?: TightestLoss
  /** With `tightest`: the clients of the guarantee. */
  readonly dependants?: readonly Dependants[]
}

function proveOne(task: Task): GuaranteeProof {
  const { guarantee, configuration } = task
  const { name, text, at, claim } = guarantee
  const load = claim.kind === 'survives' ? (claim.load ?? 0) : 0
  const byShape = new Map<string, Finding>()
  const doubts: string[] = []
  const rooms: Room[] = []
  const assumed = new Set<string | false>()
  let smallest: { readonly breach: Breach; readonly service: string } | undefined
  for (const service of servicesOf(task)) {
    const { breach, doubt, room, proof } = judgeService(task, service, byShape)
    const isBroken = breach !== undefined || (room !== undefined && isTooSmall(room, load))
    const excuse = isBroken ? task.excuse?.(guarantee, service.name) : undefined
    if (excuse !== undefined) {
      doubts.push(`service ${service.name}: ${excuse}`)
      continue
    }
    if (room !== undefined) rooms.push(room)
    if (breach !== undefined && breach.down.length < (smallest?.breach.down.length ?? Number.POSITIVE_INFINITY)) {
      smallest = { breach, service: service.name }
    }
    if (doubt) doubts.push(`service ${service.name}: ${doubt}`)
    for (const row of MODEL) for (const text of row.assumes?.(proof) ?? []) assumed.add(text)
  }
  rooms.sort((a, b) => a.load - b.load)
  const [least] = rooms.map((room) => ({ ...room, ...room.sure })).sort((a, b) => a.load - b.load)
  if (least !== undefined && claim.kind === 'survives' && claim.load === undefined) {
    assumed.add(
      `the load stays below ${Math.round(least.load)}, the most that ${least.service} can carry ${least.when}`,
    )
  }
  const common = { name, text, at, assumes: [...assumed].filter((assumption) => assumption !== false), rooms }
  if (smallest !== undefined) {
    return {
      ...common,
      result: 'broken',
      ...describeBreach(smallest.breach, guarantee, smallest.service, configuration.sites),
    }
  }
  const more = doubts.length > 1 ? ` (and ${doubts.length - 1} more)` : ''
  const proof: GuaranteeProof =
    doubts.length === 0 ? { ...common, result: 'proven' } : { ...common, result: 'unproven', message: doubts[0] + more }
  return underLoad(proof, () => load)
}

/** What the search finds for a service, and what the model makes of that. Services that are alike share a search. */
function judgeService(
  task: Task,
  service: Service,
  byShape: Map<string, Finding>,
): { breach: Breach | undefined; doubt: string | false | undefined; room: Room | undefined; proof: ProofCase } {
  const { configuration, ground, isFile, isChecked } = task
  const tree = serviceTree(service)
  const endpoints = tree.flatMap(({ pools }) => pools.flatMap((pool) => pool.endpoints))
  const tried = isFile
    ? withFilledPools(withReachedMinimums(service, configuration), configuration.endpoints.length)
    : service
  const shape =
    serviceShapeKey(tried, (row) => packHealth(healthOf(ground.health, row))) +
    endpoints.map(({ index }) => Number(isChecked(index))).join('')
  const finding = byShape.getOrInsertComputed(shape, () => proveService(task, tried))
  const { breach, tightest, restsOnOrder = false, unnoticed, dependants = [] } = finding
  const sites = [...new Set(dependants.flatMap(({ pools }) => pools.map(({ pool }) => pool.site)))]
  const names = (some: readonly number[]): string[] => some.map((site) => ground.sites[site]!.name)
  const figureOf = ({ load, down }: TightestLoss): Pick<Room, 'load' | 'when'> => ({
    load,
    when: formatLossCondition(names(down)),
  })
  const room = Number.isFinite((tightest?.sure ?? tightest)?.load)
    ? {
        ...tightest!,
        ...figureOf(tightest!),
        sure: tightest!.sure && figureOf(tightest!.sure),
        service: service.name,
        sites: names(sites),
      }
    : undefined
  const spills = tightest?.spills === true
  const proof = { ...task, service, tree, endpoints, restsOnOrder, room, unnoticed, spills, breach, dependants }
  const voiding = MODEL.find((row) => row.voids?.(proof))
  if (voiding !== undefined) return { breach: undefined, doubt: voiding.doubt!(proof), room: undefined, proof }
  return { breach, doubt: finding.doubt ?? MODEL.map((row) => row.doubt?.(proof)).find(Boolean), room, proof }
}

/** The services that a guarantee is about. On a running server the copies of a template answer in its place. */
function servicesOf({ guarantee, configuration, isFile }: Task): readonly Service[] {
  const { services, templates, hosts } = configuration
  const named = guarantee.services.map((index) => services[index]!)
  if (isFile) return named
  const copies = services.slice(services.length - hosts.length)
  return [
    ...named.filter(({ index }) => !templates.some(({ service }) => service === index)),
    ...copies.filter(({ name }) => guarantee.services.includes(templateOf(templates, name)!.service)),
  ]
}

function proveService(task: Task, service: Service): Finding {
  const groups = task.clients.groups(task.guarantee.clients, service.clientMap)
  if (groups.length === 0) return { doubt: 'the geo databases have no client in this area' }
  try {
    return tryLosses(task, service, groups)
  } catch (error) {
    if (!(error instanceof TooLarge)) throw error
    return { doubt: 'too many cases to try; allow fewer lost sites, or write one guarantee for each service' }
  }
}

function tryLosses(
  { guarantee: { claim, lost }, ground, isChecked }: Task,
  service: Service,
  groups: readonly GuaranteeGroup[],
): Finding {
  const trial = new ServiceTrial(service, ground)
  if (claim.kind !== 'survives') {
    const found = proveSites(trial, groups, claim, lost)
    return typeof found === 'string' ? { restsOnOrder: found === 'holds' } : { breach: found }
  }
  const state = { health: trial.health, isChecked, spend: (steps: number) => trial.spend(steps) }
  const survival = proveSurvival(service, groups, state, lost!)
  const units = new Set(trial.sites.flatMap((site) => ground.sites[site]!.capacity?.unit ?? []))
  if (survival.breach !== undefined || units.size === 0) return survival
  if (units.size > 1)
    return { doubt: `clients get an answer, but capacities in ${[...units].join(' and ')} do not add up` }
  const tightest = measureRoom(trial, groups, lost!)
  return {
    ...survival,
    tightest,
    dependants: dependantsOf(service, groups),
    restsOnOrder: Number.isFinite((tightest.sure ?? tightest).load) || claim.load !== undefined,
  }
}
