import type { OrphanBody, PlanBody, PlannedShiftBody } from '@windrose/api'
import { type Configuration, filesOfTeam, isBlankTeam } from '@windrose/config'
import { followOverrides } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import {
  type AddedEndpoint,
  type ChainRisk,
  type ConfigurationFiles,
  findChainRisks,
  findSecretLeak,
  Geographies,
} from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { formatPlainCount } from '@windrose/text'
import type { Clock } from '../clock.ts'
import {
  type ComparedStates,
  compareStates,
  describeSides,
  type PresentState,
  presentFromFile,
  type WhatIfRefusal,
} from '../compare-states.ts'
import { noteMovedOverrides } from '../moved-overrides.ts'
import { findIneffective, findOrphans, type Referrers } from '../orphans.ts'
import { openCensus, orRefusal } from '../simulate/open-census.ts'
import { type CheckTrial, type ProbeTargets, proberOf, tryChecks } from '../trials/try-checks.ts'
import { type ReadSource, type TriedSources, trySources } from '../trials/try-sources.ts'
import { doubtMoves } from './plan-doubts.ts'
import { planLoads } from './plan-loads.ts'
import { Fallbacks, joinLosses } from './plan-losses.ts'
import { planMoves, type ServiceMovement } from './plan-moves.ts'
import { pairNames, planNames, type SteeredPair } from './plan-names.ts'
import { planRecords } from './plan-records.ts'
import { planRemovals } from './plan-removals.ts'
import { comparesMachine, planSettings } from './plan-settings.ts'
import { planShifts } from './plan-shifts.ts'
import { planUndone } from './plan-undone.ts'

/** A plan before the parents of zones are asked. Its warnings still have their text, which not every caller may see. */
export type ComputedPlan = Omit<PlanBody, 'warnings' | 'chains'> & {
  readonly warnings: readonly Problem[]
  readonly chainRisks: readonly ChainRisk[]
  /** What the candidate takes back of the latest change. Left out unless the files before that change are given. */
  readonly undone?: readonly string[]
}

/** The most names, record sets, orphans and settings that a plan lists, of each. */
export const LISTED_MAX = 1000

/**
 * Finds what a candidate changes, compared with the present state of a server, or with another configuration file with every
 * endpoint up. Unless `trial` forbids it, this probes endpoints and reads sources. `earlier` are the files before the latest change.
 */
export async function runPlan(
  from: PresentState | string,
  candidate: ConfigurationFiles,
  trial: CheckTrial,
  clock: Clock,
  probeTargets?: ProbeTargets,
  readSource?: ReadSource,
  earlier?: ConfigurationFiles,
): Promise<ComputedPlan | WhatIfRefusal> {
  const startedAt = clock.seconds()
  const geographies = new Geographies(realMachine)
  const present =
    typeof from === 'string' ? await presentFromFile(from, geographies, clock.now(), candidate.allowsFleetFile) : from
  if ('refusal' in present) return present
  const { configuration } = present.compiled
  let checks: PlanBody['checks'] = []
  let sources: TriedSources['sources'] = []
  const isTrusted = trial.whyNotRun === undefined
  const states = await compareStates(present, { holdsGuarantees: true, ...candidate }, undefined, geographies, {
    sources: async (other) => {
      const served = comparesMachine(configuration, other, candidate, isTrusted)
        ? other
        : { ...other, server: configuration.server }
      const tried = await trySources(
        configuration,
        served,
        present.added ?? [],
        trial.whyNotRun ?? readSource ?? NO_READER,
      )
      sources = tried.sources
      return tried.added
    },
    checks: async (other, carried) => {
      const tried = await tryChecks(
        configuration,
        other,
        carried,
        trial,
        probeTargets ?? proberOf(configuration, clock),
      )
      checks = tried.checks
      return tried.checked
    },
  })
  if (!('before' in states)) return states
  const undone = earlier && (await planUndone(earlier, present, states))
  return orRefusal(() => {
    const pairs = pairNames(states.before, states.after)
    const { settings, uncompared } = planSettings(states, candidate, isTrusted)
    const census = openCensus(configuration, geographies)
    const moved = planMoves(states.before, states.after, pairs, census, present.recent)
    const shifts = planShifts(states.before, states.after, pairs, census)
    const overrides = present.referrers?.overrides ?? []
    const followed = followOverrides(overrides, states.before.configuration, states.after.configuration)
    const differences = compare(states, present, pairs, { moved, shifts, settings, followed })
    const tried = { checks, sources, changed: differences.changed || checks.length + sources.length > 0 }
    const doubts = doubtMoves(states, present, pairs, moved, { ...differences, ...tried })
    return {
      ...describeSides(states, present.health === undefined),
      ...differences,
      ...tried,
      ...(undone && { undone: undone.slice(0, LISTED_MAX) }),
      comparedAll: uncompared.length === 0,
      knowsMoves: doubts.length === 0,
      failingChecks: checks.flatMap(({ failures }) => failures).filter(({ isDownNow }) => !isDownNow).length,
      warnings: states.warnings,
      chainRisks: findChainRisks(present.compiled, states.compiled),
      notes: [
        ...doubts,
        ...uncompared,
        ...noteMovedOverrides(overrides, followed),
        ...noteSecretLeaks(states.compiled.configuration, present.added ?? []),
        ...noteRemovedTeams(states.compiled.configuration, configuration, candidate),
      ],
      seconds: clock.seconds() - startedAt,
    }
  })
}

/** The endpoints that the servers ignore after the change, because a check would send them a secret. */
function noteSecretLeaks(after: Configuration, added: readonly AddedEndpoint[]): readonly string[] {
  const leaks = added.flatMap((endpoint) => {
    const why = findSecretLeak(after, endpoint)
    return why === undefined ? [] : { service: endpoint.service, why }
  })
  return [...Map.groupBy(leaks, ({ service }) => service)]
    .slice(0, LISTED_MAX)
    .map(
      ([service, all]) =>
        `${service} would ignore ${formatPlainCount(all.length, 'endpoint')} of sources: ${all[0]!.why}`,
    )
}

/** Notes on the teams that the change removes. `apply` refuses to remove a team that has files, unless it is overruled. */
function noteRemovedTeams(
  after: Configuration,
  before: Configuration,
  { revision }: ConfigurationFiles,
): readonly string[] {
  return (before.teams ?? []).flatMap(({ name }) => {
    const isRemoved =
      !after.teams?.some((team) => team.name === name) && !isBlankTeam(filesOfTeam(revision?.teams, name))
    return isRemoved
      ? `team ${name} would lose all its services and names; apply needs --overrule ${name} for that`
      : []
  })
}

const NO_READER = 'needs a running server'

interface Found {
  readonly moved: readonly ServiceMovement[]
  readonly shifts: readonly PlannedShiftBody[]
  readonly settings: readonly string[]
  /** The overrides as they stand after the change. */
  readonly followed: readonly Override[]
}

/** The lists that end at `LISTED_MAX`. */
type Listed = keyof PlanBody['leftOut']

function compare(
  { before, after, undrained }: ComparedStates,
  { measured, referrers }: PresentState,
  pairs: readonly SteeredPair[],
  { moved, shifts, settings, followed }: Found,
): Pick<PlanBody, Listed | 'changed' | 'moved' | 'moves' | 'loads' | 'losses' | 'zonesGone' | 'leftOut'> {
  const fallbacks = new Fallbacks(before, after, measured)
  // A site is drained before it is removed, and that must not hide the redundancy that goes with it.
  const later = undrained()
  const lossesLater = later === undefined ? [] : new Fallbacks(...later, measured).losses(pairNames(...later))
  const names = planNames(pairs, (was, is) => fallbacks.unserved(was, is))
  const loads = planLoads(measured, before, after, moved)
  const { records, leftOut } = planRecords(before.snapshot.zones, after.snapshot.zones, LISTED_MAX)
  const { namesGone, zonesGone } = planRemovals(before.snapshot.zones, after.snapshot.zones)
  const orphans =
    referrers === undefined ? [] : planOrphans(before.configuration, after.configuration, referrers, followed)
  const isLost =
    pairs.some((pair) => pair.before !== undefined && pair.after === undefined) ||
    names.some(({ change, service, clients }) => change === 'unserved' && service !== null && clients.length === 0)
  const beyond = ({ length }: readonly unknown[]): number => Math.max(0, length - LISTED_MAX)
  return {
    changed: [names, moved, shifts, records, settings].some(({ length }) => length > 0),
    moved: isLost ? 1 : (moved[0]?.body.moved ?? 0),
    names: names.slice(0, LISTED_MAX),
    namesGone: namesGone.slice(0, LISTED_MAX),
    zonesGone,
    moves: moved.map(({ body }) => body),
    shifts: shifts.slice(0, LISTED_MAX),
    loads: loads.filter(({ isChanged }) => isChanged).map(({ body }) => body),
    losses: joinLosses([...fallbacks.losses(pairs), ...lossesLater]),
    orphans: orphans.slice(0, LISTED_MAX),
    records,
    settings: settings.slice(0, LISTED_MAX),
    leftOut: {
      names: beyond(names),
      namesGone: beyond(namesGone),
      shifts: beyond(shifts),
      orphans: beyond(orphans),
      records: leftOut,
      settings: beyond(settings),
    },
  }
}

/** The orphans that this change makes. An override that had no endpoint before counts if it now loses what it names, too. */
function planOrphans(
  before: Configuration,
  after: Configuration,
  referrers: Referrers,
  followed: readonly Override[],
): readonly OrphanBody[] {
  const orphanKey = ({ kind, name, message }: OrphanBody): string => (kind === 'token' ? message : `${kind} ${name}`)
  const were = new Set(findOrphans(before, referrers).map(orphanKey))
  const warned = new Set(findIneffective(before, referrers).map(({ message }) => message))
  return findIneffective(after, { ...referrers, overrides: followed })
    .filter((orphan) => !were.has(orphanKey(orphan)) && !warned.has(orphan.message))
    .map(({ kind, name, message }) => ({ kind, name, message }))
}
