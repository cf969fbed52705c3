import type { OrphanBody, PlanBody } from '@windrose/api'
import { type Configuration, hasSameSettings } from '@windrose/config'
import type { Problem } from '@windrose/dns'
import { type ConfigurationFiles, ConfigurationRefused, Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { Clock } from '../clock.ts'
import {
  type ComparedStates,
  compareStates,
  describeSides,
  type PresentState,
  presentFromFile,
  type WhatIfRefusal,
} from '../compare-states.ts'
import { findIneffective, findOrphans, type Referrers } from '../orphans.ts'
import { type ClientSpace, clientSpace } from '../simulate/client-space.ts'
import { planLoads } from './plan-loads.ts'
import { Fallbacks } from './plan-losses.ts'
import { planMoves } from './plan-moves.ts'
import { pairNames, planNames } from './plan-names.ts'
import { planRecords } from './plan-records.ts'
import { planSettings } from './plan-settings.ts'
import { type CheckTrial, type ProbeTargets, TRIAL_LIMITS, tryChecks } from './try-checks.ts'

/** A plan whose warnings still have their text, which not every caller may see. */
export type ComputedPlan = Omit<PlanBody, 'warnings'> & { readonly warnings: readonly Problem[] }

/** The most names, record sets, orphans and settings that a plan lists, of each. */
export const LISTED_MAX = 1000

/**
 * Finds what a candidate changes, compared with the present state of a server, or with another configuration file with every
 * endpoint up. Unless `trial` forbids it, this probes endpoints.
 */
export async function runPlan(
  from: PresentState | string,
  candidate: ConfigurationFiles,
  trial: CheckTrial,
  clock: Clock,
  probeTargets?: ProbeTargets,
): Promise<ComputedPlan | WhatIfRefusal> {
  const startedAt = clock.seconds()
  const geographies = new Geographies(realMachine)
  const present =
    typeof from === 'string' ? await presentFromFile(from, geographies, clock.now(), candidate.allowsFleetFile) : from
  if ('refusal' in present) return present
  const { configuration } = present.compiled
  let checks: PlanBody['checks'] = []
  const proven = { ...candidate, holdsGuarantees: true }
  const states = await compareStates(present, proven, undefined, geographies, async (other, carried) => {
    const tried = await tryChecks(configuration, other, carried, trial, probeTargets ?? proberOf(configuration, clock))
    checks = tried.checks
    return tried.checked
  })
  if (!('before' in states)) return states
  try {
    const differences = compare(states, present, () => openSpace(configuration, geographies), candidate)
    const notRun = checks.reduce((sum, check) => sum + check.notRun, 0)
    return {
      ...describeSides(states, present.health === undefined),
      ...differences,
      changed: differences.changed || checks.length > 0,
      failingChecks: checks.flatMap(({ failures }) => failures).filter(({ isDownNow }) => !isDownNow).length,
      checks,
      warnings: states.warnings,
      notes: [...(notRun > 0 ? [NOT_RUN] : []), ...(candidate.sandbox === undefined ? [] : [SENT])],
      seconds: clock.seconds() - startedAt,
    }
  } catch (error) {
    if (error instanceof ConfigurationRefused) return { refusal: error.message, problems: error.problems }
    throw error
  }
}

const NOT_RUN = 'where a check was not run, endpoints keep their health, and new ones count as up'
const SENT = 'the candidate was sent as text: DNSSEC, geo databases and the settings of the machine were not compared'

function compare(
  { before, after }: ComparedStates,
  { recent, measured, referrers }: PresentState,
  space: () => ClientSpace,
  candidate: ConfigurationFiles,
): Pick<
  PlanBody,
  'changed' | 'moved' | 'names' | 'moves' | 'loads' | 'losses' | 'orphans' | 'records' | 'settings' | 'leftOut'
> {
  const pairs = pairNames(before, after)
  const fallbacks = new Fallbacks(before, after)
  const names = planNames(pairs, (was, is) => fallbacks.unserved(was, is))
  const moved = planMoves(before, after, pairs, space, recent)
  const loads = planLoads(measured, before.configuration, after.configuration, moved)
  const { records, leftOut } = planRecords(before.snapshot.zones, after.snapshot.zones, LISTED_MAX)
  const settings = [...planSettings(before, after, candidate.sandbox !== undefined)]
  const orphans = referrers === undefined ? [] : planOrphans(before.configuration, after.configuration, referrers)
  const isListed = [names, moved, records, settings].some(({ length }) => length > 0)
  if (!isListed && !hasSameSettings(before.configuration, after.configuration)) settings.push('other settings changed')
  const isLost =
    pairs.some((pair) => pair.before !== undefined && pair.after === undefined) ||
    names.some(({ change, service, clients }) => change === 'unserved' && service !== null && clients.length === 0)
  const beyond = ({ length }: readonly unknown[]): number => Math.max(0, length - LISTED_MAX)
  return {
    changed: isListed || settings.length > 0,
    moved: isLost ? 1 : (moved[0]?.body.moved ?? 0),
    names: names.slice(0, LISTED_MAX),
    moves: moved.map(({ body }) => body),
    loads: loads.filter(({ isChanged }) => isChanged).map(({ body }) => body),
    losses: fallbacks.losses(
      pairs,
      loads.map(({ body }) => body),
    ),
    orphans: orphans.slice(0, LISTED_MAX),
    records,
    settings: settings.slice(0, LISTED_MAX),
    leftOut: { names: beyond(names), orphans: beyond(orphans), records: leftOut, settings: beyond(settings) },
  }
}

/** Only what this change orphans. An override that had no endpoint before counts if it now loses what it names, too. */
function planOrphans(before: Configuration, after: Configuration, referrers: Referrers): readonly OrphanBody[] {
  const keyOf = ({ kind, name, message }: OrphanBody): string => (kind === 'token' ? message : `${kind} ${name}`)
  const were = new Set(findOrphans(before, referrers).map(keyOf))
  const warned = new Set(findIneffective(before, referrers).map(({ message }) => message))
  return findIneffective(after, referrers)
    .filter((orphan) => !were.has(keyOf(orphan)) && !warned.has(orphan.message))
    .map(({ kind, name, message }) => ({ kind, name, message }))
}

/** The folder of secrets and the resolvers are those of the running server, whatever the candidate says. */
function proberOf({ health: { localDir }, server: { resolvers } }: Configuration, { now }: Clock): ProbeTargets {
  return async (targets) => {
    const { probeOnce } = await import('@windrose/agent')
    return probeOnce(targets, { localDir, resolvers, now }, AbortSignal.timeout(TRIAL_LIMITS.seconds * 1000))
  }
}

function openSpace({ geo }: Configuration, geographies: Geographies): ClientSpace {
  const places = geographies.places(geo.databases, geo.mapSpecs)
  if ('refusal' in places) throw new ConfigurationRefused(places.problems, places.refusal)
  return clientSpace(places.map, undefined)
}
