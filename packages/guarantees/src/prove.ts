import { basename } from 'node:path'
import { type Configuration, type Guarantee, templateOf } from '@windrose/config'
import { allSteps, type ClientMap, type Service } from '@windrose/steering'
import { Clients, type Group } from './clients.ts'
import { measureRoom, type Tightest } from './measure-room.ts'
import { leafPools, shapeOf, treeOf, withFilledPools, withReachedMinimums } from './pools.ts'
import { printBreach, printState } from './print-breach.ts'
import { type GuaranteeProof, type Room, underLoad } from './proof.ts'
import { proveSites } from './prove-sites.ts'
import { proveSurvival } from './prove-survival.ts'
import type { Breach } from './search.ts'
import { type Ground, TooLarge, Trial, UP } from './trial.ts'

/** The most decisions for one guarantee, and for all together. */
const STEPS_MAX = 500_000
const ALL_STEPS_MAX = 2_000_000

export interface ProofOptions {
  /**
   * Of a running server: the cell of each endpoint with only overrides applied. Pools are then taken as they are. Without it the
   * file is proven: nothing is drained, and sources have filled the empty pools.
   */
  readonly cells?: Uint32Array
  /** The most decisions for one guarantee. */
  readonly steps?: number
}

/** Proves each guarantee of a configuration. `maps` are its client maps. Without guarantees it costs nothing. */
export function proveGuarantees(
  configuration: Configuration,
  maps: readonly ClientMap[],
  { cells, steps = STEPS_MAX }: ProofOptions = {},
): readonly GuaranteeProof[] {
  const { guarantees = [], sites, endpoints, services } = configuration
  if (guarantees.length === 0) return []
  let clients: Clients
  try {
    clients = new Clients(configuration, maps)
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
  const allUp = new Uint32Array(endpoints.length + spare).fill(UP)
  const present = allUp.slice()
  present.set(cells?.subarray(0, endpoints.length) ?? [])
  let left = ALL_STEPS_MAX
  return guarantees.map((guarantee) => {
    const allowed = Math.min(steps, left)
    const ground = { sites, cells: present, steps: allowed }
    const proof = proveOne({ guarantee, configuration, clients, ground, allUp, isFile: cells === undefined })
    left -= allowed - Math.max(0, ground.steps)
    return proof
  })
}

interface Task {
  readonly guarantee: Guarantee
  readonly configuration: Configuration
  readonly clients: Clients
  readonly ground: Ground
  readonly allUp: Uint32Array
  readonly isFile: boolean
}

/** What was found for one service. */
interface Finding {
  readonly breach?: Breach | undefined
  readonly doubt?: string | undefined
  readonly tightest?: Tightest
}

function proveOne(task: Task): GuaranteeProof {
  const { guarantee, configuration, ground } = task
  const { name, text, at, claim } = guarantee
  const names = (sites: readonly number[]): string[] => sites.map((site) => ground.sites[site]!.name)
  const services = servicesOf(task)
  const byShape = new Map<string, Finding>()
  const doubts: string[] = []
  const rooms: Room[] = []
  let smallest: { readonly breach: Breach; readonly service: string } | undefined
  for (const service of services) {
    const shape = shapeOf(service, ground.cells)
    const finding = byShape.get(shape) ?? proveService(task, service)
    byShape.set(shape, finding)
    const { breach, doubt, tightest } = finding
    if (doubt !== undefined) doubts.push(`service ${service.name}: ${doubt}`)
    if (breach !== undefined && breach.down.length < (smallest?.breach.down.length ?? Number.POSITIVE_INFINITY)) {
      smallest = { breach, service: service.name }
    }
    if (tightest === undefined || !Number.isFinite(tightest.load)) continue
    const sites = names([...new Set(leafPools(service).map(({ site }) => site))])
    rooms.push({ service: service.name, sites, load: tightest.load, when: printState(names(tightest.down)) })
  }
  rooms.sort((a, b) => a.load - b.load)
  const isWeighed = [...byShape.values()].some(({ tightest }) => tightest?.isWeighed)
  const common = { name, text, at, assumes: listAssumptions(task, services, rooms[0], isWeighed), rooms }
  if (smallest !== undefined) {
    return {
      ...common,
      result: 'broken',
      ...printBreach(smallest.breach, guarantee, smallest.service, configuration.sites),
    }
  }
  const more = doubts.length > 1 ? ` (and ${doubts.length - 1} more)` : ''
  const proof: GuaranteeProof =
    doubts.length === 0 ? { ...common, result: 'proven' } : { ...common, result: 'unproven', message: doubts[0] + more }
  return underLoad(proof, () => (claim.kind === 'survives' ? (claim.load ?? 0) : 0))
}

/** On a running server the copies of a template answer in its place. */
function servicesOf({
  guarantee,
  configuration: { services, templates, hosts, declaredSources },
  isFile,
}: Task): readonly Service[] {
  const named = guarantee.services.map((index) => services[index]!)
  if (isFile) {
    const fed = new Set([...declaredSources.values()].map(({ service, site }) => `${service}/${site}`))
    return named.map((service) => withReachedMinimums(service, fed))
  }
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
  { guarantee, configuration, ground, allUp, isFile }: Task,
  service: Service,
  groups: readonly Group[],
): Finding {
  const { claim, lost } = guarantee
  const filled = withFilledPools(service, configuration.endpoints.length)
  const trial = new Trial(isFile ? filled : service, ground)
  const isMeasured = treeOf(service).some(({ steps }) => allSteps(steps).some(({ kind }) => kind === 'latency'))
  const doubt = isMeasured ? 'it holds while round trips follow distance, but a latency step measures them' : undefined
  if (claim.kind !== 'survives') {
    const found = proveSites(trial, groups, claim, lost)
    return found === 'always' ? {} : found === 'holds' ? { doubt } : { breach: found }
  }
  const breach = proveSurvival(trial, new Trial(filled, { ...ground, cells: allUp }), groups, lost!)
  const units = new Set(trial.sites.flatMap((site) => ground.sites[site]!.capacity?.unit ?? []))
  if (breach !== undefined || units.size === 0) return { breach }
  if (units.size > 1)
    return { doubt: `clients get an answer, but capacities in ${[...units].join(' and ')} do not add up` }
  const tightest = measureRoom(trial, groups, lost!)
  return { tightest, doubt: service.capacity === true ? undefined : doubt }
}

function listAssumptions(
  { guarantee: { clients, claim, lost }, configuration, isFile }: Task,
  services: readonly Service[],
  least: Room | undefined,
  isWeighed: boolean,
): string[] {
  const isPlaced = clients !== undefined || claim.kind === 'within'
  const databases = configuration.geo.databases.map((path) => basename(path)).join(', ')
  const waits = isFile && services.some((service) => leafPools(service).some(({ endpoints }) => endpoints.length === 0))
  const countMinimums = (some: readonly Service[]): number =>
    some.flatMap(leafPools).filter(({ minHealthy }) => minHealthy !== undefined).length
  const grows =
    isFile && countMinimums(services) < countMinimums(services.map(({ index }) => configuration.services[index]!))
  const isOpen = least !== undefined && claim.kind === 'survives' && claim.load === undefined
  return [
    isPlaced && `clients are where the geo databases place them (${databases})`,
    isPlaced && 'a client without a usable subnet is where its resolver is',
    claim.kind === 'within' && 'distances are great circles, and clients without a known place have none',
    lost !== undefined && 'a site is either down as a whole or up',
    waits && 'sources fill the empty pools, in each address family of their service',
    grows && 'pools with sources or aliases reach their min_healthy',
    isOpen && `the load stays below ${Math.round(least.load)}, which ${least.service} holds ${least.when}`,
    isWeighed && 'load is spread over the clients like IPv4 addresses',
  ].filter((text) => text !== false)
}
