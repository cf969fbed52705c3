import type { SimulatedSideBody } from '@windrose/api'
import { type Configuration, chooseHosts } from '@windrose/config'
import { followOverrides } from '@windrose/fleet'
import type { MeasuredLoads } from '@windrose/guarantees'
import type { Snapshot } from '@windrose/nameserver'
import type { Override } from '@windrose/overrides'
import type { AddedEndpoint } from '@windrose/snapshot'
import {
  buildSnapshot,
  type Compiled,
  type CompileRefusal,
  type ConfigurationFiles,
  compileEverything,
  type DatabaseSummary,
  type Geographies,
  withAliases,
} from '@windrose/snapshot'
import { createSiteShares, type HealthTable, type SiteShares } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { formatFirst } from '@windrose/text'
import type { Referrers } from './orphans.ts'
import type { Side } from './side.ts'
import { newTargets } from './trials/try-checks.ts'
import { changedSources } from './trials/try-sources.ts'
import { NO_CHANGES, type RequestedChanges, readChanges, type TriedChanges } from './tried-changes.ts'
import { allUp, assume, type CheckedEndpoints, carryOver, forcedAmong, underOverrides } from './verdict-tables.ts'

type ServedParts = Omit<Compiled, 'warnings' | 'contents' | 'kept' | 'copies'>

/** The recent queries of services, by name, then by class number. Services with too few are left out. */
export type RecentByService = ReadonlyMap<string, Float64Array>

/** The present state that a comparison starts from. It can be sent to another thread. */
export interface PresentState {
  readonly compiled: ServedParts
  /** The verdicts of the checks, without overrides; absent: everything is up. */
  readonly health?: HealthTable
  readonly overrides: readonly Override[]
  /** The shares of clients that full sites keep and take; absent: no site is full. */
  readonly shares?: SiteShares
  /** The measured load; absent without a running server. */
  readonly measured?: MeasuredLoads
  /** The recent queries of each service; absent without a running server. */
  readonly recent?: RecentByService
  /** The addresses that aliases were resolved to. */
  readonly aliases?: Snapshot['aliases']
  /** The endpoints of sources, to add to another configuration. `compiled` has them already. */
  readonly added?: readonly AddedEndpoint[]
  /** Who would make the assumed drains, because a team's drain gives way first; absent: the platform. */
  readonly author?: string
  /** The tokens and other state that name parts of the configuration, for a plan. Absent without a running server. */
  readonly referrers?: Referrers
  /** The time, in epoch milliseconds. */
  readonly nowMs: number
}

/** The present state and the state after the change. */
export interface ComparedStates {
  readonly before: Side
  readonly after: Side
  /** Makes both states as they will be when the present drains have ended. Undefined if there are none. */
  readonly undrained: () => readonly [before: Side, after: Side] | undefined
  /** The changes, in words. */
  readonly changes: readonly string[]
  /** Sentences about what the comparison does not show. */
  readonly notes: readonly string[]
  /** The warnings of the candidate. */
  readonly warnings: readonly Problem[]
  /** What the candidate was compiled to, without the endpoints of sources. */
  readonly compiled: ServedParts & Partial<Pick<Compiled, 'kept'>>
  /** The geo databases of each state. Empty for a state that locates no clients. */
  readonly databases: readonly [before: readonly DatabaseSummary[], after: readonly DatabaseSummary[]]
}

/** How a plan learns what only the candidate has. */
export interface Trials {
  /** The endpoints of all sources after the change. */
  readonly sources: (candidate: Configuration) => Promise<readonly AddedEndpoint[]>
  readonly checks: (candidate: Configuration, carried: CheckedEndpoints) => Promise<CheckedEndpoints>
}

/** Why nothing can be compared: the question is wrong (`problem`), or a configuration or database has errors. */
export type WhatIfRefusal = { readonly problem: string } | CompileRefusal

/** The state of a configuration with every endpoint up. */
export async function presentFromFile(
  file: string,
  geographies: Geographies,
  nowMs: number,
  allowsFleetFile = false,
): Promise<PresentState | CompileRefusal> {
  const compiled = await compileEverything(realMachine, { file, isBaseline: true, allowsFleetFile }, geographies)
  return 'refusal' in compiled ? compiled : { compiled, overrides: [], nowMs }
}

/**
 * Creates the two states: the present one, and one with the requested changes, in the candidate's configuration if there is one.
 * Endpoints keep their overrides, also under new names, and their verdicts unless `trials` replace them.
 */
export async function compareStates(
  present: PresentState,
  candidate: ConfigurationFiles | undefined,
  requested: RequestedChanges | undefined,
  geographies: Geographies,
  trials?: Trials,
): Promise<ComparedStates | WhatIfRefusal> {
  const { compiled, overrides, added, nowMs } = present
  geographies.know(compiled.geography)
  const read =
    candidate === undefined
      ? compiled
      : await compileEverything(
          realMachine,
          { ...candidate, ...(added && { added, hosts: hostsOf(compiled.configuration, added) }) },
          geographies,
        )
  if ('refusal' in read) return read
  const listed = (await trials?.sources(read.configuration)) ?? added
  const other = candidate === undefined ? read : withAliases(read, present.aliases, listed)
  const tried = requested === undefined ? NO_CHANGES : readChanges(requested, other.configuration, present.author)
  if ('problem' in tried) return tried
  const known = checkedOf(present)
  const carried = other === compiled ? { ...known, unknown: [] } : carryOver(known, other.configuration)
  const evaluated = (await trials?.checks(other.configuration, carried)) ?? carried
  const changed = assume(evaluated, tried.assumed)
  const sidesUnder = (some: readonly Override[]): readonly [Side, Side] => [
    sideOf(present, compiled, underOverrides(known, some, nowMs)),
    sideOf(
      present,
      other,
      underOverrides(
        changed,
        [...followOverrides(some, compiled.configuration, other.configuration), ...tried.drains],
        nowMs,
      ),
    ),
  ]
  const [before, after] = sidesUnder(overrides)
  const forced = overrides.filter(({ action }) => action !== 'drain')
  return {
    before,
    after,
    undrained: () => (forced.length < overrides.length ? sidesUnder(forced) : undefined),
    compiled: read,
    databases: [compiled.geography.databases, other.geography.databases],
    changes: [...(candidate === undefined ? [] : [`configuration ${candidate.file}`]), ...tried.changes],
    notes: [
      ...tried.warnings,
      ...noteOn(carried.unknown, UNKNOWN),
      ...noteOn(forcedBy(tried, after), FORCED),
      ...noteOn(changedChecks(before, after), NOT_RUN),
      ...noteOn(
        changedSources(before.configuration, after.configuration).map(({ source }) => `source ${source}`),
        NOT_RUN,
      ),
    ],
    warnings: candidate !== undefined && 'warnings' in read ? (read.warnings as readonly Problem[]) : [],
  }
}

/**
 * The hosts of templates to compile the candidate with. A server compiles the hosts of templates some time after sources list them. What it
 * has yet to do is no change of a candidate.
 */
function hostsOf(served: Configuration, added: readonly AddedEndpoint[]): readonly string[] {
  const listed = added.map(({ service }) => service)
  const due = new Set(chooseHosts(served, listed))
  return [...served.hosts, ...listed.filter((name) => !due.has(name))]
}

const UNKNOWN = 'not in the current configuration: assumed up'
const NOT_RUN = 'new or changed, and not run here: use "windrose plan" to try it'
const FORCED = 'forced by an override: not changed here'

/** The checks that the candidate runs in another way, or on an endpoint that did not have them. */
function changedChecks({ configuration: before }: Side, { configuration: after }: Side): readonly string[] {
  if (before === after) return []
  const known = new Set(before.endpoints.map(({ endpoint }) => endpoint.id))
  const kept = new Set(after.endpoints.flatMap(({ endpoint, targets }) => (known.has(endpoint.id) ? targets : [])))
  const changed = newTargets(before, after).filter((targets) => targets.some(({ id }) => kept.has(id)))
  return changed.map(([first]) => `check ${first!.check.name}`)
}

function checkedOf({ compiled: { configuration }, health }: PresentState): CheckedEndpoints {
  return health === undefined ? allUp(configuration) : { configuration, health }
}

/** Builds one side of a comparison. Both states use the present shares of full sites, if they have the same sites. */
function sideOf(
  { shares, aliases, compiled: present }: PresentState,
  compiled: ServedParts,
  health: HealthTable,
): Side {
  const { configuration } = compiled
  const epochs = new Int32Array(configuration.services.length)
  const namesOf = ({ configuration: { sites } }: ServedParts): string => sites.map(({ name }) => name).join()
  const isSame = shares !== undefined && namesOf(present) === namesOf(compiled)
  const table = { health, epochs, shares: isSame ? shares : createSiteShares(configuration.sites.length) }
  return { configuration, snapshot: buildSnapshot(compiled, table, aliases) }
}

function forcedBy({ assumed, drains }: TriedChanges, { configuration, snapshot }: Side): readonly string[] {
  const targets = [...assumed, ...drains].map(({ target }) => target)
  return forcedAmong(configuration, snapshot.health, targets)
}

/** Returns a note about endpoints or services, if there are any. */
function noteOn(ids: readonly string[], what: string): string[] {
  return ids.length === 0 ? [] : [`${formatFirst(ids, IDS_SHOWN)}: ${what}`]
}

const IDS_SHOWN = 5

/** Which configurations were compared, and with which verdicts. */
export function describeSides(
  { before, after }: Pick<ComparedStates, 'before' | 'after'>,
  isAllUp: boolean,
): { readonly before: SimulatedSideBody; readonly after: SimulatedSideBody } {
  const describe = ({ configuration: { file, revision } }: Side): SimulatedSideBody => ({
    file,
    revision,
    verdicts: isAllUp ? 'all up' : 'present',
  })
  return { before: describe(before), after: describe(after) }
}
