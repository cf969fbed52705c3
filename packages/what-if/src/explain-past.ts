import { statSync } from 'node:fs'
import { basename } from 'node:path'
import type { ExplanationBody } from '@windrose/api'
import type { FileContents } from '@windrose/config'
import { formatName } from '@windrose/dns'
import { asServedIn } from '@windrose/migrations'
import {
  buildSnapshot,
  type Compiled,
  type CompileRefusal,
  compileEverything,
  Geographies,
  outsideNames,
  withAliases,
} from '@windrose/snapshot'
import {
  createSiteShares,
  type HealthTable,
  healthOf,
  isShownFlapping,
  type Service,
  type SiteShares,
  type Step,
  type Verdict,
  WHOLE_SHARE,
} from '@windrose/steering'
import { realMachine } from '@windrose/system'
import type { PresentState, WhatIfRefusal } from './compare-states.ts'
import { type ClientQuestion, DatabaseReaders, explainQuestion } from './explain.ts'
import { allUp, carryOver, underOverrides, withVerdicts } from './verdict-tables.ts'

/** What is known of a server at an earlier time. */
export interface PastState {
  /** The present state, but with the time, the overrides and the endpoints of sources of that earlier time. */
  readonly present: PresentState
  /** The verdicts of then that differ from the present ones, by endpoint id. */
  readonly verdicts: ReadonlyMap<string, Verdict>
  /** The shares of clients that full sites kept and took, 0 to 1. */
  readonly shares: readonly (readonly [site: string, keeps: number, takes: number])[]
  /** The files of the configuration of then, the main one first; undefined: it and its endpoints are the present ones. */
  readonly files: FileContents | undefined
  /** The format in which the server stored those files. It says which defaults they had. */
  readonly filesFormat: number
  /** Notes on what could not be restored to that time. */
  readonly notes: readonly string[]
}

/** Explains an earlier answer, with the verdicts, overrides and configuration of then. */
export async function explainPast(
  { present, verdicts, shares, files, filesFormat, notes }: PastState,
  question: ClientQuestion,
): Promise<ExplanationBody | WhatIfRefusal> {
  const { nowMs, aliases, compiled: now, overrides } = present
  const then = await compileThen(present, files)
  if ('refusal' in then) return then
  const services = then.compiled.configuration.services.map((service) => asServedIn(filesFormat, service))
  const configuration = { ...then.compiled.configuration, services }
  const compiled = { ...then.compiled, configuration }
  const known = present.health === undefined ? allUp(now.configuration) : { ...now, health: present.health }
  const checked = withVerdicts(carryOver(known, configuration), verdicts)
  const table = {
    health: underOverrides(checked, overrides, nowMs),
    epochs: new Int32Array(configuration.services.length),
    shares: sharesOf(configuration.sites, shares),
  }
  const snapshot = buildSnapshot(compiled, table, aliases)
  const explanation = explainQuestion(question, { ...compiled, snapshot }, new DatabaseReaders(), nowMs)
  if (explanation === undefined) return { problem: 'this question does not fit into a DNS message' }
  const unknown = [...notes, ...then.problems, ...notKept(explanation, compiled, checked.health, nowMs)]
  return { ...explanation, past: { at: new Date(nowMs).toISOString(), notes: unknown } }
}

interface PastConfiguration {
  readonly compiled: PresentState['compiled']
  readonly problems: readonly string[]
}

/** Compiles the configuration of then, with the entries of `geo.networks` that had not ended. */
async function compileThen(
  { compiled: present, nowMs, aliases, added = [] }: PresentState,
  files: FileContents | undefined,
): Promise<PastConfiguration | CompileRefusal> {
  const geographies = new Geographies(realMachine, nowMs)
  geographies.know(present.geography)
  const problems: string[] = []
  if (files !== undefined) {
    const [file = ''] = files.keys()
    const compiled: Compiled | CompileRefusal = await compileEverything(
      realMachine,
      { file, contents: files, added, toleratesMistakes: true },
      geographies,
    )
    if (!('refusal' in compiled)) return { compiled: withAliases(compiled, aliases, added), problems }
    problems.push(`the configuration of that time can no longer be used: ${compiled.refusal}; using the current one`)
  }
  const geography = geographies.compile(present.configuration.geo)
  return 'refusal' in geography ? geography : { compiled: { ...present, geography }, problems }
}

function sharesOf(sites: readonly { readonly name: string }[], known: PastState['shares']): SiteShares {
  const shares = createSiteShares(sites.length)
  for (const [name, keeps, takes] of known) {
    const site = sites.findIndex((candidate) => candidate.name === name)
    if (site < 0) continue
    shares.keeps[site] = Math.round(keeps * WHOLE_SHARE)
    shares.takes[site] = Math.round(takes * WHOLE_SHARE)
  }
  return shares
}

/**
 * Notes on what may have decided on an earlier answer, but is not in the history: the results of flapping endpoints, round
 * trips, addresses of aliases, and geo databases that were replaced after `nowMs`, the time of the answer in epoch milliseconds.
 */
function notKept(
  { names }: Pick<ExplanationBody, 'names'>,
  { configuration, zones, geography }: Pick<PresentState['compiled'], 'configuration' | 'zones' | 'geography'>,
  health: HealthTable,
  nowMs: number,
): readonly string[] {
  const decided = names.flatMap((name) => [name, ...(name.hints ?? [])])
  const asked = new Set(decided.map(({ service }) => service))
  const services = configuration.services.filter(({ name }) => asked.has(name))
  // An alias without addresses counts as down, so it matters even if it is not in the answer.
  const aliases = configuration.endpoints.flatMap(({ endpoint: { isAlias, target }, servedBy }) =>
    isAlias === true && services.some(({ index }) => servedBy.includes(index))
      ? outsideNames(zones, configuration.services, target).map((name) => formatName(name).replace(/\.$/, ''))
      : [],
  )
  const flapping = configuration.endpoints.filter(
    ({ endpoint, servedBy }) =>
      isShownFlapping(healthOf(health, endpoint.index)) && services.some(({ index }) => servedBy.includes(index)),
  )
  const isByClient = decided.some(({ decision }) => decision?.dependsOnClient)
  const replaced = isByClient ? geography.databases.filter((database) => changedAt(database) > nowMs) : []
  return [
    ...(flapping.length === 0
      ? []
      : [`${flapping[0]!.endpoint.id} was flapping: the history does not show whether it was up`]),
    ...services
      .filter(readsRoundTrips)
      .map(({ name }) => `the round trips for the service ${name} are the current ones`),
    ...[...new Set(aliases)].map((name) => `the addresses of the alias ${name} are the current ones`),
    ...replaced.map(({ file }) => `the geo database ${basename(file)} has been replaced since: using the current one`),
  ]
}

function readsRoundTrips({ steps, pools }: Pick<Service, 'steps' | 'pools'>): boolean {
  return hasLatency(steps) || pools.some(({ nested }) => nested !== undefined && readsRoundTrips(nested.service))
}

function hasLatency(steps: readonly Step[]): boolean {
  return steps.some(
    (step) =>
      step.kind === 'latency' || (step.kind === 'geo' && step.areas.some((area) => hasLatency(area.steps ?? []))),
  )
}

/** When a database was installed, or built if that is later. */
function changedAt({ file, builtAt }: PresentState['compiled']['geography']['databases'][number]): number {
  return Math.max(builtAt, statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0)
}
