import type { KnownAgentBody, KnownServerBody, StatusBody } from '@windrose/api'
import { foreseeLosses, type Witness } from '@windrose/fleet'
import { isUpWord, Word } from '@windrose/health'
import { BUILD } from '../../process/version.ts'
import type { RunningParts } from '../../running-parts.ts'
import { dashboardOf, openDashboardUrl } from '../dashboard-url.ts'
import { printTime } from './print-values.ts'

export function problemBodies({ fleet }: Pick<RunningParts, 'fleet'>): StatusBody['problems'] {
  return fleet.problems.all.map((problem) => ({ ...problem, since: printTime(problem.since) }))
}

/** What users would miss without each site, and without all stores, when servers use only their own checks. */
export function lossBodies({
  fleet,
  self,
  stores,
}: Pick<RunningParts, 'fleet' | 'self' | 'stores'>): StatusBody['losses'] {
  const { watched, witnesses } = fleet
  const sites = foreseeLosses(fleet, self).map(({ site, ...loss }) => ({ of: site, ...loss }))
  if (stores.length === 0) return sites
  const hasOthers = witnesses.some(({ kind, isAlive }) => kind === 'server' && isAlive)
  const canSee = watched.targets.length === 0 || fleet.prober.eyes(watched.list).some(isUpWord)
  return [
    ...sites,
    { of: 'all stores', missing: canSee ? [] : ['this server sees no endpoint up with its own checks'] },
    ...(hasOthers ? [] : [{ of: 'this server', missing: ['no other name server shares its stores'] }]),
  ]
}

export function storeBodies({ stores }: Pick<RunningParts, 'stores'>): StatusBody['stores'] {
  return stores.map(({ label, link }) => ({
    store: label,
    up: link.up,
    since: printTime(link.since),
    reason: link.reason,
  }))
}

/** This server first, then the others by name. */
export function serverBodies({
  fleet,
  self,
  served,
  queryRates,
}: Pick<RunningParts, 'fleet' | 'self' | 'served' | 'queryRates'>): readonly KnownServerBody[] {
  const { revision } = fleet.watched.configuration
  // Hashing all verdicts takes time: do it only if there is another server.
  let digest: string | undefined
  const answersAlike = ({ body }: Witness): boolean => {
    if (body.revision !== revision) return false
    digest ??= fleet.digest
    return body.digest === digest
  }
  const own: KnownServerBody = {
    ...self,
    state: fleet.prober.isCut ? 'cut off' : 'voting',
    ...BUILD,
    heardSecondsAgo: null,
    ...findDissent(fleet, fleet.prober.eyes(fleet.watched.list)),
    revision,
    answersAlike: true,
    queriesPerSecond: queryRates.read(),
    dashboard: openDashboardUrl(served.current.compiled.configuration.control),
  }
  const others = byName(fleet.witnesses, 'server').map((witness) => ({
    ...witnessBody(fleet, witness),
    revision: witness.body.revision,
    answersAlike: witness.isAlive ? answersAlike(witness) : null,
    queriesPerSecond: (witness.isAlive ? witness.body.queries : undefined) ?? null,
    dashboard: dashboardOf(fleet, witness.key),
  }))
  return [own, ...others]
}

export function agentBodies({ fleet }: Pick<RunningParts, 'fleet'>): readonly KnownAgentBody[] {
  return byName(fleet.witnesses, 'agent').map((witness) => ({
    ...witnessBody(fleet, witness),
    targets: witness.words.reduce((sum, word) => sum + (word === Word.none ? 0 : 1), 0),
    skipped: witness.body.skipped ?? null,
  }))
}

export function witnessState({ isAlive, body }: Witness): KnownAgentBody['state'] {
  if (!isAlive) return 'silent'
  return body.cut ? 'cut off' : 'voting'
}

function byName(witnesses: readonly Witness[], kind: Witness['kind']): readonly Witness[] {
  return witnesses.filter((witness) => witness.kind === kind).sort((a, b) => (a.key < b.key ? -1 : 1))
}

function witnessBody(fleet: RunningParts['fleet'], witness: Witness): Omit<KnownAgentBody, 'targets' | 'skipped'> {
  const { vantage, name, body, ageMs, words } = witness
  const heardSecondsAgo = Number.isFinite(ageMs) ? Math.round(ageMs / 100) / 10 : null
  const state = witnessState(witness)
  const dissent = findDissent(fleet, state === 'voting' ? words : NO_WORDS)
  return { vantage, name, state, version: body.version, commit: body.commit, heardSecondsAgo, ...dissent }
}

const NO_WORDS = new Uint8Array()

/** The endpoints with a check whose result differs from the common one. */
function findDissent(
  { watched: { endpointsOf }, votes }: RunningParts['fleet'],
  words: Uint8Array,
): Pick<KnownAgentBody, 'disagreesOn' | 'disagreesOnMore'> {
  const endpoints = new Set<string>()
  for (const [i, word] of words.entries()) {
    if (word === Word.none || isUpWord(word) === isUpWord(votes.global[i]!)) continue
    for (const { id } of endpointsOf[i]!) endpoints.add(id)
  }
  const disagreesOn = [...endpoints].slice(0, DISSENT_SHOWN)
  return { disagreesOn, disagreesOnMore: endpoints.size - disagreesOn.length }
}

const DISSENT_SHOWN = 5
