import type { ProblemKind } from '@windrose/api'
import { hasSameSettings } from '@windrose/config'
import type { VoteTally } from '@windrose/health'
import type { PeerEntry, Store } from '@windrose/store'
import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { formatAge, formatSpan } from '@windrose/text'
import type { ServerBody } from '../replication/entries/server-body.ts'
import { sourcesDiffer } from '../replication/keyed/source-digest.ts'
import type { Peer } from '../replication/peers.ts'
import type { SiteUse } from '../verdicts/capacity/load-sharing.ts'
import { findDeniedAgents } from './denied-agents.ts'
import { type FoundProblem, THIS_SERVER } from './problems.ts'

/** The state of the stores and of the other processes, as `findFleetProblems` reads it. */
export interface FleetSituation {
  readonly stores: readonly Pick<Store, 'label' | 'link'>[]
  readonly namespace: string
  readonly isCut: boolean
  readonly isDisplaced: boolean
  /** The servers of other fleets in the same namespace. */
  readonly strangers: readonly Pick<PeerEntry, 'vantage' | 'name' | 'receivedAt'>[]
  readonly peers: readonly Peer[]
  /** For how long a peer is known to be silent, including the time before this process started. */
  readonly silentMs: (key: string) => number
  /** Whether a peer's silence is its own, and not that of the stores. */
  readonly isMissed: (peer: Peer) => boolean
  readonly basis: VoteTally['basis']
  /** The time in milliseconds of `LivedClock`. */
  readonly now: number
}

/** Finds problems of stores, servers and agents. */
export function findFleetProblems(situation: FleetSituation): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { isCut, peers, namespace } = situation
  const cut =
    'this server is cut off: the connectivity test fails; not voting, using the results of other servers and agents if it has any'
  return new Map<ProblemKind, readonly FoundProblem[]>([
    ['stores_lost', lostStores(situation)],
    ['store_refuses', [...faultyStores(situation), ...findDeniedAgents(peers, namespace)]],
    ['cut_off', isCut ? [{ level: 'warn', subject: '', about: THIS_SERVER, message: cut }] : []],
    ['name_in_use', sharedNames(situation)],
    ['witness_lost', lostPeers(situation)],
  ])
}

/** Finds out whether the name of this server, or that of its namespace, is also another's. */
function sharedNames({ isDisplaced, strangers, namespace, now }: FleetSituation): readonly FoundProblem[] {
  // The entry of a server that has moved to another namespace stays for a day.
  const living = strangers.filter(({ receivedAt }) => now - receivedAt < SILENCE_MS)
  const found = living.map(({ vantage, name }): FoundProblem => {
    const subject = `${vantage}/${name}`
    const message = `server ${subject} uses namespace ${namespace} too, but shares no zone with this one, so they take none of each other's overrides: give each fleet its own health.namespace`
    return { level: 'warn', subject, about: { machine: subject }, message, afterMs: SILENCE_MS }
  })
  const message =
    'another server with this name started earlier, so others ignore this one: set health.name, or health.namespace if it is of another fleet'
  return isDisplaced ? [{ level: 'error', subject: '', about: THIS_SERVER, message }, ...found] : found
}

function lostStores({ stores, basis, now }: FleetSituation): readonly FoundProblem[] {
  const lost = stores.filter(({ link }) => !link.up)
  // Connections take a moment to open.
  if (now < SILENCE_MS) return []
  const left = stores.length - lost.length
  const whatNow = left > 0 ? `${left} of ${stores.length} stores left` : `no store left, ${BASIS[basis]}`
  return lost.map(({ label, link }) => ({
    level: left === 0 ? 'error' : 'warn',
    subject: label,
    about: { machine: label },
    message: `store ${label} lost, ${whatNow}: ${link.reason}`,
  }))
}

/** Stores that can be reached, but do not work fully. */
function faultyStores({ stores }: FleetSituation): readonly FoundProblem[] {
  return stores.flatMap(({ label, link }): FoundProblem[] =>
    link.up && link.reason !== ''
      ? [{ level: 'warn', subject: label, about: { machine: label }, message: `store ${label}: ${link.reason}` }]
      : [],
  )
}

const BASIS: Readonly<Record<VoteTally['basis'], string>> = {
  witnesses: "using this server's own checks",
  own: "using this server's own checks",
  nobody: 'keeping the last verdicts',
}

function lostPeers({ peers, silentMs, isMissed }: FleetSituation): readonly FoundProblem[] {
  return peers.flatMap((peer): FoundProblem[] => {
    const { key, kind, vantage, name, isAlive, ageMs, knownMs, body } = peer
    const subject = `${vantage}/${name}`
    const warn = (text: string): FoundProblem[] => [
      { level: 'warn', subject, about: { machine: subject }, message: `${kind} ${subject} ${text}` },
    ]
    // It may have been lost before this process started.
    const isSilent = !isAlive && (Number.isFinite(ageMs) || knownMs >= SILENCE_MS + BEAT_MS)
    if (isSilent && isMissed(peer)) {
      const last = Number.isFinite(ageMs) ? formatSpan(ageMs) : `over ${formatAge(Math.max(knownMs, silentMs(key)))}`
      return warn(`lost: last heartbeat ${last} ago`)
    }
    return body.cut && Number.isFinite(ageMs) ? warn('is cut off: its connectivity test fails; not voting') : []
  })
}

/**
 * Finds sites that stay above their limit. Load that can move does so within two minutes, so this is reported later.
 */
export function findFullSites(sites: readonly SiteUse[]): readonly FoundProblem[] {
  return sites.flatMap(({ site, load = 0, limit, unit, excess }): FoundProblem[] => {
    if (excess <= limit * TOLERANCE) return []
    const message = `site ${site} is over capacity: ${Math.round(load)} of ${Math.round(limit)} ${unit}`
    return [{ level: 'error', subject: site, about: { site }, message, afterMs: SPREAD_MS }]
  })
}

const TOLERANCE = 0.05
const SPREAD_MS = 180_000

/** Finds servers that answer differently from this one; `own` is this server's body. */
export function findDifferences(own: ServerBody, peers: readonly Peer[]): readonly FoundProblem[] {
  return peers.flatMap(({ kind, vantage, name, isAlive, body }): FoundProblem[] => {
    const isAlike = body.digest === own.digest && !sourcesDiffer(own.sources, body.sources)
    if (kind !== 'server' || !isAlive || (hasSameSettings(body, own) && isAlike)) return []
    const subject = `${vantage}/${name}`
    if (!hasSameSettings(body, own)) {
      const message = `server ${subject} has configuration ${body.revision}, this one ${own.revision}: reload the older one`
      return [
        { level: 'warn', subject, about: { machine: subject }, message, afterMs: ROLLOUT_MS, cause: 'configuration' },
      ]
    }
    const message = `server ${subject} answers differently with the same configuration: compare "windrose status" on both`
    return [{ level: 'warn', subject, about: { machine: subject }, message, afterMs: AGREE_MS }]
  })
}

/** For how long servers may have different revisions. A new configuration is rolled out to one server after the other. */
const ROLLOUT_MS = 600_000
/**
 * For how long servers may answer differently. Servers with a common store agree after 12 s; with a flapping endpoint it may take longer.
 */
const AGREE_MS = 60_000
