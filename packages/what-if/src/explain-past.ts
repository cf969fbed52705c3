import type { ExplanationBody } from '@windrose/api'
import type { FileContents } from '@windrose/config'
import {
  buildSnapshot,
  type Compiled,
  type CompileRefusal,
  compileEverything,
  Geographies,
  withAliases,
} from '@windrose/snapshot'
import { createSiteShares, type SiteShares, type Verdict, WHOLE } from '@windrose/steering'
import type { PresentState, WhatIfRefusal } from './compare-states.ts'
import { type ClientQuestion, DatabaseReaders, explainQuestion } from './explain.ts'
import { notKept } from './not-kept.ts'
import { allUp, carryOver, underOverrides, withVerdicts } from './verdict-tables.ts'

/** What is known of a server at an earlier time. */
export interface PastState {
  /** The present state, with the time, the overrides and the endpoints of sources of then. */
  readonly present: PresentState
  /** The verdicts of then that differ from the present ones, by endpoint id. */
  readonly verdicts: ReadonlyMap<string, Verdict>
  /** The shares of clients that full sites kept and took, 0 to 1. */
  readonly shares: readonly (readonly [site: string, keeps: number, takes: number])[]
  /** The files of the configuration of then, the main one first; undefined: it and its endpoints are the present ones. */
  readonly files: FileContents | undefined
  /** What is not as it was then. */
  readonly notes: readonly string[]
}

/** Explains an earlier answer, with the verdicts, overrides and configuration of then. */
export async function explainPast(
  { present, verdicts, shares, files, notes }: PastState,
  question: ClientQuestion,
): Promise<ExplanationBody | WhatIfRefusal> {
  const { nowMs, aliases, compiled: now, overrides } = present
  const then = await compileThen(present, files)
  if ('refusal' in then) return then
  const { compiled, problems } = then
  const { configuration } = compiled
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
  const unknown = [...notes, ...problems, ...notKept(explanation, compiled, nowMs)]
  return { ...explanation, past: { at: new Date(nowMs).toISOString(), notes: unknown } }
}

interface Then {
  readonly compiled: PresentState['compiled']
  readonly problems: readonly string[]
}

/** Compiles the configuration of then, with the entries of `geo.networks` that had not ended. */
async function compileThen(
  { compiled: present, nowMs, aliases, added = [] }: PresentState,
  files: FileContents | undefined,
): Promise<Then | CompileRefusal> {
  const geographies = new Geographies(nowMs)
  geographies.know(present.configuration.geo, present.geography.maps)
  const problems: string[] = []
  if (files !== undefined) {
    const [file = ''] = files.keys()
    const compiled: Compiled | CompileRefusal = await compileEverything({ file, contents: files, added }, geographies)
    if (!('refusal' in compiled)) return { compiled: withAliases(compiled, aliases, added), problems }
    problems.push(`the configuration of that time can no longer be used: ${compiled.refusal}; using the current one`)
  }
  const geography = geographies.compile(present.configuration.geo)
  return 'refusal' in geography ? geography : { compiled: { ...present, geography }, problems }
}

function sharesOf(sites: readonly { readonly name: string }[], known: PastState['shares']): SiteShares {
  const shares = createSiteShares(sites.length)
  for (const [name, keeps, takes] of known) {
    const site = sites.findIndex((one) => one.name === name)
    if (site < 0) continue
    shares.keeps[site] = Math.round(keeps * WHOLE)
    shares.takes[site] = Math.round(takes * WHOLE)
  }
  return shares
}
