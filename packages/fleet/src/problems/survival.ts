import { formatOverload, formatPossibleOverload, type LossPredictor, type PredictedState } from '@windrose/guarantees'
import { countVotes, isUpState, TargetState, type Vote } from '@windrose/health'
import type { EndpointHealth } from '@windrose/steering'
import {
  type ClientMap,
  healthOf,
  isDisputed,
  isDrained,
  isHealthy,
  presentResult,
  someHealth,
  Verdict,
} from '@windrose/steering'
import { formatFirst } from '@windrose/text'
import type { Peer } from '../replication/peers.ts'
import { stateOn } from '../table/endpoint-index.ts'
import type { FleetView } from '../verdicts/fleet-view.ts'
import type { Problems } from './problems.ts'

/** The prediction of what users would miss if a site were lost with everything in it. */
export interface SiteLoss {
  readonly site: string
  /** What users would miss, in sentences; empty if they would not notice the loss. */
  readonly missing: readonly string[]
  /** Why it is unknown whether users would notice the loss, and what to configure; absent if it can. */
  readonly unknown?: string
}

type ServerIdentity = Pick<Peer, 'vantage' | 'name'>

/** One reason why users would, or might, notice the loss of a site. */
interface Gap {
  /** With a name, it identifies the gap over time, while the numbers in a text change. */
  readonly cause: string
  readonly text: string
  /** The services or endpoints that end the sentence, if it lists any. */
  readonly names?: readonly string[]
}

interface SiteGaps {
  readonly site: string
  readonly missing: readonly Gap[]
  /** The most important first. */
  readonly doubts: readonly Gap[]
}

type Fleet = FleetView & { readonly problems: Problems }

/** Predicts what the loss of each site would cost the present fleet, in a few sentences for each. */
export function predictLosses(fleet: Fleet, predictor: LossPredictor, self: ServerIdentity): readonly SiteLoss[] {
  return describeLosses(findGaps(fleet, predictor, self))
}

/** Puts the gaps of each site into a few sentences. */
export function describeLosses(gaps: readonly SiteGaps[]): readonly SiteLoss[] {
  return gaps.map(({ site, missing, doubts }) => {
    if (missing.length === 0) return { site, missing: [], ...(doubts[0] && { unknown: formatGap(doubts[0]) }) }
    const ofEndpoints = doubts.filter(({ cause }) => !['cut_off', 'unplaced_server', 'name_server'].includes(cause))
    return { site, missing: [...missing, ...ofEndpoints.slice(0, 1)].map(formatGap) }
  })
}

/**
 * Finds every reason why users would notice the loss of each site. A server stands at the site that has the name of its vantage, else
 * outside all sites.
 */
export function findGaps(fleet: Fleet, predictor: LossPredictor, self: ServerIdentity): readonly SiteGaps[] {
  const { peers } = fleet
  const { configuration } = fleet.endpointIndex
  const servers: readonly ServerIdentity[] = [
    self,
    ...peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive),
  ]
  const siteNames = new Set(configuration.sites.map(({ name }) => name))
  // Without `health.vantage` the vantage is the server's name, which does not show where it stands.
  const unplaced = servers.filter(({ vantage, name }) => vantage === name && !siteNames.has(name))
  const placed = servers.filter((server) => !unplaced.includes(server))
  return configuration.sites.map(({ name }, site) => {
    const isServed = placed.some(({ vantage }) => vantage !== name)
    const { missing, doubts } = findMissing(fleet, predictor, site)
    if (!isServed && unplaced.length === 0 && !fleet.replication.replicator.reachesStore)
      doubts.push({
        cause: 'name_server',
        text: 'this server has no store, so it cannot see the other name servers',
      })
    else if (!isServed && unplaced.length === 0)
      missing.push({ cause: 'name_server', text: 'no other site has a name server' })
    else if (!isServed) {
      const text =
        servers.length === 1
          ? 'the only name server may run there; add a second one at another site'
          : `set health.vantage to the site of each name server; it is missing on ${formatNames(unplaced)}`
      doubts.unshift({ cause: 'unplaced_server', text })
    }
    if (fleet.prober.isCut) doubts.unshift({ cause: 'cut_off', text: 'this server is cut off: ask another one' })
    return { site: name, missing, doubts }
  })
}

function isInService({ endpointIndex }: Fleet, index: number): boolean {
  return isHealthy(healthOf(endpointIndex.table.health, index))
}

/** Whether an endpoint is down by its checks alone. */
function isDown(cell: EndpointHealth): boolean {
  return presentResult(cell) === Verdict.down && !isDrained(cell) && !cell.isForced
}

/** Whether votes keep an endpoint in the answers. One that is down but disputed is answered if its service has nothing better. */
function needsVotes(cell: EndpointHealth): boolean {
  return isHealthy(cell) ? !cell.isForced : isDown(cell) && isDisputed(cell)
}

/** Says which clients would get no healthy endpoint without a site, and without its votes. */
function findMissing(fleet: Fleet, predictor: LossPredictor, site: number): Record<'missing' | 'doubts', Gap[]> {
  const { configuration, endpoints } = fleet.endpointIndex
  const siteOf = (index: number): number => configuration.endpoints[index]!.site
  const left = fleet.voters().filter(({ vantage }) => vantage !== configuration.sites[site]!.name)
  const { lost, kept } = withVotesOf(fleet, left)
  const loss = { how: 'failure', sites: [site] } as const
  const { unserved, following, unnoticed, overloads, possibleOverload } = predictor.predict(loss)
  const rows = new Set(lost.values().filter((row) => siteOf(row) !== site && isInService(fleet, row)))
  const unconfirmed = rows.size === 0 ? [] : predictor.predict({ ...loss, rows }).unserved
  const named = new Set(unserved.map(({ name }) => name))
  const stuck = [...kept].filter((row) => siteOf(row) === site && isInService(fleet, row))
  const missing = [
    ...gapOf('unserved', 'no other site has healthy endpoints for', unserved),
    ...gapOf('alias', 'a cname or alias leads there, so the result is unknown for', following),
    ...gapOf(
      'unconfirmed',
      'no other vantage confirms the remaining endpoints of',
      unconfirmed.filter(({ name }) => !named.has(name)),
    ),
    ...gapOf(
      'unnoticed',
      'no other vantage would notice the loss of',
      stuck.map((row) => ({ name: endpoints[row]!.id })),
    ),
    ...overloads.map((overload) => ({ cause: `full:${overload.sites}`, text: formatOverload(overload) })),
  ]
  const unchecked = [...new Set(unnoticed.map(({ endpoint }) => endpoint.id))].map((name) => ({ name }))
  const doubts = gapOf('unchecked', 'endpoints without a check would stay in the answers:', unchecked)
  if (possibleOverload)
    doubts.push({ cause: `maybe_full:${possibleOverload.sites}`, text: formatPossibleOverload(possibleOverload) })
  return { missing, doubts }
}

function gapOf(cause: string, text: string, some: readonly { readonly name: string }[]): Gap[] {
  return some.length === 0 ? [] : [{ cause, text, names: some.map(({ name }) => name) }]
}

function formatGap({ text, names }: Gap): string {
  return names === undefined ? text : `${text} ${formatFirst(names, NAMED)}`
}

/** Predicts what users would miss without any store. Each server then has only its own checks, and its own readings of sources. */
export function predictLossOfStores(fleet: Fleet, predictor: LossPredictor): Omit<SiteLoss, 'site'> {
  const { targets, list, endpoints, table } = fleet.endpointIndex
  if (targets.length > 0 && !fleet.prober.states(list).some(isUpState))
    return { missing: ['this server sees no endpoint up with its own checks'] }
  const agents = new Set<string | undefined>(fleet.peers.flatMap(({ kind, key }) => (kind === 'agent' ? key : [])))
  const servers = fleet.voters().filter(({ key }) => !agents.has(key))
  const missing = servers.flatMap((voter) => {
    const rows = withVotesOf(fleet, [voter]).lost
    // Such as one that only its own site reaches.
    const revived = endpoints.filter(
      (endpoint, row) => isDown(healthOf(table.health, row)) && isUpState(stateOn(endpoint, voter.states)),
    )
    const who = voter.key === undefined ? 'this server' : `${voter.vantage}/${voter.name}`
    return [
      ...describe(
        `the checks of ${who} confirm no healthy endpoint of`,
        predictor.predict({ how: 'failure', sites: [], rows }).unserved,
      ),
      ...describe(
        `the checks of ${who} would bring back an endpoint that is down, for`,
        predictor.servicesOf(new Set(revived.map(({ index }) => index))),
      ),
    ]
  })
  const hasOthers = fleet.peers.some(({ kind, isAlive }) => kind === 'server' && isAlive)
  if (!hasOthers || missing.length > 0) return { missing }
  const unknown = hasFailingSource(fleet) ? SOURCE_FAILS : describePushed(fleet, predictor)
  return { missing, ...(unknown && { unknown }) }
}

/** A server knows only where the last push of an endpoint went, and not whether the others get pushes too. */
function describePushed({ endpointIndex }: Fleet, predictor: LossPredictor): string | undefined {
  const { pushing, endpointsOf } = endpointIndex
  const rows = new Set(pushing.flatMap(({ position }) => endpointsOf[position]!.map(({ index }) => index)))
  if (rows.size === 0) return undefined
  const { unserved } = predictor.predict({ how: 'failure', sites: [], rows })
  return describe('without stores a push may reach only one server, and only pushes show the health of', unserved)[0]
}

function hasFailingSource({ problems }: Fleet): boolean {
  return problems.all.some(({ kind }) => kind === 'source_failing')
}

/** All that the predictions of this file read besides the endpoint index, as the inputs of a `Memo`. */
export function lossPredictionInputs(fleet: Fleet, { health, maps, measured }: PredictedState): readonly unknown[] {
  const { prober, peers, endpointIndex } = fleet
  const inputs: unknown[] = [health.cells, health.roundTrips, maps, hasFailingSource(fleet)]
  inputs.push(prober.isCut, fleet.replication.replicator.reachesStore, prober.states(endpointIndex.list))
  for (const { key, isAlive, body, states } of peers) inputs.push(key, isAlive, body.cut, states)
  // The failed probe of a named vantage becomes a vote by time alone.
  for (const { states } of fleet.voters()) inputs.push(states)
  for (const { load } of measured?.sites ?? []) inputs.push(load)
  for (const { service, site, answers } of measured?.answers ?? []) inputs.push(service, site, answers)
  return inputs
}

const SOURCE_FAILS = 'a source is failing, and without stores each server would follow its own reading: repair it first'

/** The state that predictions of losses start from. `maps` are the client maps of the configuration. */
export function stateBeforeLoss(
  { endpointIndex, capacity }: Pick<FleetView, 'endpointIndex' | 'capacity'>,
  maps: readonly ClientMap[],
): PredictedState {
  return { health: endpointIndex.table.health, maps, measured: capacity.measured(endpointIndex) }
}

function describe(text: string, some: readonly { readonly name: string }[]): readonly string[] {
  return some.length === 0 ? [] : [`${text} ${formatNames(some)}`]
}

/**
 * Counts the votes that would be `left`. Of the endpoints that are in service or disputed, `lost` ones would no longer be confirmed,
 * and `kept` ones would keep their last verdict.
 */
function withVotesOf(fleet: Fleet, left: readonly Vote[]): Readonly<Record<'lost' | 'kept', ReadonlySet<number>>> {
  const { endpointsOf, targets, pushing, table } = fleet.endpointIndex
  const lost = new Set<number>()
  const kept = new Set<number>()
  // Without any voter there is no name server either.
  if (left.length === 0 || !someHealth(table.health, needsVotes)) return { lost, kept }
  const states = countVotes(left, new Uint8Array(targets.length)).global.slice()
  for (const { position } of pushing) states[position] = TargetState.up
  for (let i = 0; i < states.length; i++) {
    if (isUpState(states[i]!)) continue
    for (const endpoint of endpointsOf[i]!) {
      const { index } = endpoint
      if (!needsVotes(healthOf(table.health, index)) || isUpState(stateOn(endpoint, states))) continue
      if (states[i] === TargetState.none && targets[i]!.check.withoutData === 'keep') kept.add(index)
      else lost.add(index)
    }
  }
  return { lost, kept }
}

function formatNames(all: readonly { readonly name: string }[]): string {
  const names = all.map(({ name }) => name)
  return formatFirst(names, NAMED)
}

const NAMED = 5
