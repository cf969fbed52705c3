import { isUpState, type ProbeTarget, TargetState } from '@windrose/health'
import {
  BEAT_MS,
  earlierOf,
  elapsedMs,
  type LivedTime,
  LONG_AGO,
  type Moment,
  NO_END,
  SILENCE_MS,
} from '@windrose/system'
import { isVoting, type Peer } from '../replication/peers.ts'

/**
 * How far a server can trust what it sees. `Fleet.step` computes it for verdicts, pushes, incidents and pages. These readers
 * follow one rule: without evidence, nothing begins and nothing ends.
 */
export interface Contact {
  /**
   *   starting    it has stores, and has run for less than START_MS. The others may be starting too, so votes may be missing
   *   connected   it passes its connectivity test, or hears another place
   *   cut         it does neither, but still sees something up. It answers by its present results, and remembers none of them
   *   blind       it does neither, and sees nothing up. It keeps its last verdicts
   */
  readonly phase: 'starting' | 'connected' | 'cut' | 'blind'
  /** Whether it is starting, and has not yet heard everybody whom the stores know, or `awaitsOwnVotes`. */
  readonly awaitsPeers: boolean
  /**
   * The votes of the process before it still count, and its own first probes are under way. Until they end, it writes no entry: an entry
   * without votes would turn one broken path elsewhere into a tie.
   */
  readonly awaitsOwnVotes: boolean
  /** Whether it keeps the verdicts of a process that has just run, until its own votes and those of all living peers can be here. */
  readonly keepsVerdicts: boolean
  /** Whether its own results count in its verdicts. */
  readonly trustsOwnResults: boolean
  /** Since when it hears another place, although everybody fails the connectivity test. NO_END otherwise. */
  readonly allFailSince: LivedTime
  /** The end of the last start, cut or pause. A jump of the time of day counts as a pause. */
  readonly steadySince: Moment
  /** The last time that it was cut or blind. Cuts that are less than CATCH_UP_MS apart are one. */
  readonly lastCut: { readonly from: LivedTime; readonly to: LivedTime }
  /** Since when each voting process has voted without a break, by its key. This server has the key SELF. */
  readonly votingSince: ReadonlyMap<string, LivedTime>
  readonly vantages: VantageCounts
  readonly at: Moment
}

/** How many vantages a server hears. Its own counts as known, voting and punctual. */
interface VantageCounts {
  readonly known: number
  readonly voting: number
  /** Those whose beats are not late. Vantages that are lost together lose their votes up to a beat apart, but are late before that. */
  readonly punctual: number
  /** The known ones, without its own if nobody there can vote. */
  readonly witnesses: number
}

/** The facts from which `nextContact` computes how well a server is in contact with its fleet. */
export interface ContactFacts extends Moment {
  readonly vantage: string
  readonly sites: readonly { readonly name: string }[]
  readonly hasStores: boolean
  readonly hasReadStores: boolean
  readonly peers: readonly Peer[]
  /** Whether this server fails its connectivity test. */
  readonly failsTest: boolean
  /** The results of its own probes. */
  readonly ownStates: Uint8Array
  /** In the same order. */
  readonly targets: readonly ProbeTarget[]
}

/** The key of this server among the voting processes. */
export const SELF = ''
/** The length of a server's start. Every living peer has been heard by then. */
export const START_MS: number = SILENCE_MS
/** The time after a repair in which a server has read its stores again, and has repeated its connectivity test. */
export const CATCH_UP_MS: number = 2 * SILENCE_MS

/**
 * The longest wait for a server's own first votes. First probes are spread over a second. One that takes much longer will probably fail,
 * and give no vote either.
 */
const OWN_VOTES_MS = 1500

/** The contact of a server before its first step. `currentAt` is that of its saved state, in epoch milliseconds. */
export function firstContact(at: Moment, currentAt: number = Number.NEGATIVE_INFINITY): Contact {
  const lastCut = { from: LONG_AGO, to: LONG_AGO }
  const hasJustRun = Math.abs(at.timeMs - currentAt) < SILENCE_MS
  return {
    phase: 'starting',
    awaitsPeers: true,
    awaitsOwnVotes: hasJustRun,
    keepsVerdicts: hasJustRun,
    trustsOwnResults: true,
    allFailSince: NO_END,
    steadySince: at,
    lastCut,
    votingSince: new Map(),
    vantages: { known: 1, voting: 1, punctual: 1, witnesses: 1 },
    at,
  }
}

/** The contact of a server after one more step. */
export function nextContact(before: Contact, facts: ContactFacts): Contact {
  const { now, timeMs, peers, failsTest } = facts
  const at = { now, timeMs }
  const voting = peers.filter(isVoting)
  const hearsVotes = voting.some(
    ({ vantage, states }) => vantage !== facts.vantage && states.some((state) => state !== TargetState.none),
  )
  const allFail =
    failsTest && !hearsVotes && peers.some((peer) => peer.isAlive && peer.body.cut && isElsewhere(peer, facts))
  const allFailSince = allFail ? earlierOf(before.allFailSince, now) : NO_END
  // The beginning and the end of a real cut can look the same for a moment. If it lasts, the test itself is blocked.
  const isTestBlocked = elapsedMs(allFailSince, now) >= CATCH_UP_MS
  const hasContact = !failsTest || hearsVotes || isTestBlocked
  const phase = phaseOf(facts, hasContact)
  const hasPaused = Math.abs(elapsedMs(before.at.timeMs, timeMs)) > SILENCE_MS
  const { from, to } = before.lastCut
  const keys = [...(failsTest ? [] : [SELF]), ...voting.map(({ key }) => key)]
  // If all its probes fail, they may be blocked too. Then its verdicts grow stale, which is paged.
  const trustsOwnResults = !failsTest || (isTestBlocked && facts.ownStates.some(isUpState))
  const lacksVote = ({ check }: ProbeTarget, i: number): boolean =>
    check.type !== 'push' && facts.ownStates[i] === TargetState.none
  // The entry also needs the lists of the other servers, to vote in them.
  const awaitsOwnVotes =
    before.awaitsOwnVotes &&
    facts.hasStores &&
    now < OWN_VOTES_MS &&
    (!facts.hasReadStores || facts.targets.some(lacksVote))
  const awaitsPeers = phase === 'starting' && (awaitsOwnVotes || !facts.hasReadStores || peers.some(isUnheard))
  return {
    phase,
    awaitsPeers,
    awaitsOwnVotes,
    keepsVerdicts: before.keepsVerdicts && awaitsPeers && now < LATE_MS,
    trustsOwnResults,
    allFailSince,
    steadySince: hasContact && !hasPaused ? before.steadySince : at,
    lastCut: hasContact ? before.lastCut : { from: elapsedMs(to, now) < CATCH_UP_MS ? from : now, to: now },
    votingSince: new Map(keys.map((key) => [key, before.votingSince.get(key) ?? now])),
    vantages: {
      known: countVantages([facts, ...peers]),
      voting: countVantages([facts, ...voting]),
      punctual: countVantages([facts, ...peers.filter(({ ageMs }) => ageMs < LATE_MS)]),
      witnesses: countVantages(trustsOwnResults ? [facts, ...peers] : peers),
    },
    at,
  }
}

const LATE_MS = 2.5 * BEAT_MS

/** Whether a peer's beat, or a part of its votes, has not arrived. */
function isUnheard({ isAlive, isBehind, lacksList }: Peer): boolean {
  return !isAlive || isBehind === true || lacksList === true
}

/** The number of distinct vantages among some processes. */
export function countVantages(processes: readonly { readonly vantage: string }[]): number {
  return new Set(processes.map(({ vantage }) => vantage)).size
}

/**
 * Whether a peer stands at another place than this server. By default each machine is a vantage of its own, even in one building. A vantage
 * that names a site was set on purpose.
 */
function isElsewhere(peer: Peer, { vantage, sites }: ContactFacts): boolean {
  return peer.vantage !== vantage && sites.some(({ name }) => name === vantage || name === peer.vantage)
}

function phaseOf({ now, hasStores, ownStates }: ContactFacts, hasContact: boolean): Contact['phase'] {
  if (!hasContact) return ownStates.some(isUpState) ? 'cut' : 'blind'
  return hasStores && now < START_MS ? 'starting' : 'connected'
}

/** Whether a server is cut off, and hears nobody. Then its verdicts are no evidence about the sites. */
export function lacksContact({ phase }: Pick<Contact, 'phase'>): boolean {
  return phase === 'cut' || phase === 'blind'
}

/** Whether more than half of the known vantages vote. */
export function hearsMost({ vantages }: Contact): boolean {
  return 2 * vantages.voting > vantages.known
}

/** Whether a server hears fewer than half of the known vantages (A6). Exactly half is neither this nor `hearsMost`. */
export function isInMinority({ vantages }: Contact): boolean {
  return 2 * vantages.punctual < vantages.known
}

/** Whether these vantages are enough to speak for the fleet. */
export function areMostWitnesses(names: readonly string[], { vantages }: Contact): boolean {
  return 2 * names.length > vantages.witnesses
}

/** For how many milliseconds a server has run without a pause or a cut. */
export function steadyMs({ at, steadySince }: Contact): number {
  return Math.round(elapsedMs(steadySince.now, at.now))
}

/** For how many milliseconds a process has voted without a break. */
export function votingMs({ at, votingSince }: Contact, key: string): number {
  return elapsedMs(votingSince.get(key) ?? at.now, at.now)
}
