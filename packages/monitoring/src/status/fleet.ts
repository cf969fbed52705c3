import type { KnownAgentBody, KnownServerBody, StatusBody } from '@windrose/api'
import { hasSameSettings } from '@windrose/config'
import { findDiffering, formatTime, peerState, type Server } from '@windrose/core'
import {
  findGaps,
  lossPredictionInputs,
  type Peer,
  predictLosses,
  predictLossOfStores,
  stateBeforeLoss,
} from '@windrose/fleet'
import { LossPredictor } from '@windrose/guarantees'
import { isUpState, TargetState } from '@windrose/health'
import { Memo } from '@windrose/system'
import { type Dashboards, openDashboardUrl } from './dashboard-url.ts'

/** Predicts what users would miss without each site, and without all stores, when servers use only their own checks. */
export function lossBodies(server: Server): StatusBody['losses'] {
  return predictOnce(server, LOSSES, (predictor) => listLosses(server, predictor))
}

/** Lists why users would notice the loss of each site, with the names of all services. */
export function listGaps(server: Server): ReturnType<typeof findGaps> {
  return predictOnce(server, GAPS, (predictor) => findGaps(server.fleet, predictor, server.self))
}

/** Gives the last result of a prediction of losses, until the state that it was made from changes. */
function predictOnce<Result>(
  { fleet, served }: Server,
  last: Memo<Result>,
  predict: (predictor: LossPredictor) => Result,
): Result {
  const { configuration, geography } = served.current.compiled
  const state = stateBeforeLoss(fleet, geography.maps)
  const inputs = [configuration, ...lossPredictionInputs(fleet, state)]
  return last.of(fleet.endpointIndex, inputs, () => predict(new LossPredictor(configuration, state)))
}

const GAPS = new Memo<ReturnType<typeof findGaps>>()
const LOSSES = new Memo<StatusBody['losses']>()

function listLosses({ fleet, self }: Server, predictor: LossPredictor): StatusBody['losses'] {
  const sites = predictLosses(fleet, predictor, self).map(({ site, ...loss }) => ({ of: site, ...loss }))
  if (!fleet.replication.replicator.reachesStore) return sites
  const hasOthers = fleet.peers.some(({ kind, isAlive }) => kind === 'server' && isAlive)
  return [
    ...sites,
    { of: 'all stores', ...predictLossOfStores(fleet, predictor) },
    ...(hasOthers ? [] : [{ of: 'this server', missing: ['no other name server shares its stores'] }]),
  ]
}

/** The stores as the status shows them. */
export function storeBodies({ stores }: Pick<Server, 'stores'>): StatusBody['stores'] {
  return stores.map(({ label, link }) => ({
    store: label,
    up: link.up,
    since: formatTime(link.since),
    reason: link.reason,
  }))
}

/** The servers as the status shows them: this one first, then the others by name. */
export function serverBodies(
  { host, fleet, self, served, queryRates, loader }: Server,
  dashboards: Dashboards,
): readonly KnownServerBody[] {
  const { configuration } = fleet.endpointIndex
  const { version, commit } = host.process
  const differing = new Set(findDiffering(fleet))
  const own: KnownServerBody = {
    ...self,
    state: fleet.prober.isCut ? 'cut off' : 'voting',
    version,
    commit,
    heardSecondsAgo: null,
    ...findDissent(fleet, fleet.prober.states(fleet.endpointIndex.list)),
    revision: configuration.revision,
    sameConfig: true,
    reload: loader.loadStatus.reload,
    heartbeat: null,
    answersAlike: true,
    queriesPerSecond: queryRates.read(),
    dashboard: openDashboardUrl(served.current.compiled.configuration.control),
  }
  const others = byName(fleet.roster.members, 'server').map((peer) => ({
    ...peerBody(fleet, peer),
    revision: peer.body.revision,
    sameConfig: peer.isAlive ? hasSameSettings(peer.body, configuration) : null,
    reload: peer.isAlive ? peer.body.reload : undefined,
    heartbeat: peer.isAlive ? peer.body.lived : null,
    answersAlike: peer.isAlive ? !differing.has(peer) : null,
    queriesPerSecond: (peer.isAlive ? peer.body.queries : undefined) ?? null,
    dashboard: dashboards.of(peer.key)?.url ?? null,
  }))
  return [own, ...others]
}

/** The agents as the status shows them. */
export function agentBodies({ fleet }: Pick<Server, 'fleet'>): readonly KnownAgentBody[] {
  return byName(fleet.roster.members, 'agent').map((peer) => ({
    ...peerBody(fleet, peer),
    targets: countKnown(peer.states),
    skipped: peer.body.skipped ?? null,
  }))
}

/** A row of states is replaced, never changed. */
function countKnown(states: Uint8Array): number {
  return KNOWN.of(states, [], () => states.reduce((sum, state) => sum + (state === TargetState.none ? 0 : 1), 0))
}

const KNOWN = new Memo<number>()

function byName(peers: readonly Peer[], kind: Peer['kind']): readonly Peer[] {
  return peers.filter((peer) => peer.kind === kind).sort((a, b) => (a.key < b.key ? -1 : 1))
}

function peerBody(fleet: Server['fleet'], peer: Peer): Omit<KnownAgentBody, 'targets' | 'skipped'> {
  const { vantage, name, body, ageMs, states } = peer
  const heardSecondsAgo = Number.isFinite(ageMs) ? Math.round(ageMs / 100) / 10 : null
  const state = peerState(peer)
  const dissent = findDissent(fleet, state === 'voting' ? states : NO_STATES)
  return { vantage, name, state, version: body.version, commit: body.commit, heardSecondsAgo, ...dissent }
}

const NO_STATES = new Uint8Array()

/** The endpoints with a check whose result differs from the common one. */
function findDissent(
  { endpointIndex: { endpoints, endpointsOf }, votes }: Server['fleet'],
  states: Uint8Array,
): Pick<KnownAgentBody, 'disagreesOn' | 'disagreesOnMore'> {
  const { global } = votes
  const rows = new Set<number>()
  for (let i = 0; i < states.length; i++) {
    if (states[i] === TargetState.none || isUpState(states[i]!) === isUpState(global[i]!)) continue
    for (const { index } of endpointsOf[i]!) rows.add(index)
  }
  const disagreesOn = [...rows].slice(0, DISSENT_SHOWN).map((row) => endpoints[row]!.id)
  return { disagreesOn, disagreesOnMore: rows.size - disagreesOn.length }
}

const DISSENT_SHOWN = 5
