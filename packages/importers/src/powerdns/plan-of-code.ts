import type { Word } from '@windrose/dns'
import { valueKey } from '../draft.ts'
import type { AnswerPlan } from '../plan.ts'
import { type FindingSubject, planByArea } from '../plan-by-area.ts'
import { compileLua } from './lua/compile-lua.ts'
import { LuaFault, type LuaValue } from './lua/values.ts'
import { type AreaLevel, areaLevelOf, type ClientAreas, SampleClient } from './lua-client.ts'
import { ClientProperty, PowerdnsHost, type RecordLookup, type RecordRuns } from './lua-functions.ts'
import { type PickContext, planOfValue } from './picks.ts'

/** The code of a LUA record, with its context. */
export interface CodeToRun extends PickContext {
  readonly code: string
  /** Returns the code of the LUA records that others include, by name. */
  readonly included: (name: string) => readonly string[]
  readonly lookUp?: RecordLookup
}

/** Thrown when a record answers with the address of the client. */
export class ShownClient extends LuaFault {}

/**
 * Finds the plan of a record by running its code for one client of each area that it tests, and for one outside all of them.
 * Throws a LuaFault for unsupported code.
 */
export function planOfCode(source: CodeToRun): AnswerPlan | undefined {
  const { draft, position, name, type } = source
  if (!['A', 'AAAA', 'CNAME'].includes(type)) {
    if (type === 'TXT' && showsClient(source)) throw new ShownClient(SHOWN)
    throw new LuaFault(`only A, AAAA and CNAME records are steered, not ${type}`)
  }
  if (showsClient(source)) throw new ShownClient(SHOWN)
  const runs = new Runs(source)
  const answers = new Map<string, AnswerPlan | undefined>()
  for (const area of runs.wanted) {
    const areas = { ...NOWHERE, [areaLevelOf(area)]: area }
    const { plan, asked } = runs.answer(areas)
    const ofIpv6 = asked.has('family') ? runs.answer({ ...areas, isIpv6: true }).plan : undefined
    if (plan !== undefined && ofIpv6 !== undefined && valueKey(plan) !== valueKey(ofIpv6)) {
      const what = 'clients with IPv6 addresses get the answers of those with IPv4'
      draft.change(position, `${name}: ${what}`, 'add their networks to the areas of the service')
    }
    if (runs.differsWithin(areas, plan, asked)) {
      const what = `clients in ${area} always get the answer for it, even where the code tests their country first`
      draft.change(position, `${name}: ${what}`)
    }
    answers.set(area, plan ?? ofIpv6)
  }
  return planByArea(source, answers)
}

const SHOWN = 'the answer is the address of the client, which only the service "whoami" gives'
const NOWHERE: ClientAreas = { network: 'default', asn: 'default', place: 'default', isIpv6: false }

/** Whether the code answers with the client's address, and does not steer by area. */
function showsClient(source: CodeToRun): boolean {
  const runs = new Runs(source)
  try {
    const values = [false, true].map((isIpv6) => runs.run({ ...NOWHERE, isIpv6 }).value)
    const isShown = values.some((value) => value instanceof ClientProperty && value.showsAddress)
    return isShown && (source.type === 'TXT' || runs.wanted.size === 1)
  } catch (error) {
    if (error instanceof LuaFault) return false
    throw error
  }
}

/** Runs the code of a record for one client after the other. */
class Runs {
  /** The areas that the code has tested so far. */
  readonly wanted = new Set(['default'])
  readonly #record: RecordRuns
  readonly #code: ReturnType<typeof compileLua>
  #steps = 0
  #comparisons = 0

  constructor(source: CodeToRun) {
    const compiled = new Map<string, ReturnType<typeof compileLua>[]>()
    const include: RecordRuns['include'] = (name, host) => {
      const codes = compiled.get(name) ?? source.included(name).map((code) => compileLua(code, true))
      if (codes.length === 0) throw new LuaFault(`there is no LUA record "${name}" to include`)
      compiled.set(name, codes)
      for (const code of codes) code(host)
    }
    const spend = (steps: number): void => {
      this.#steps += steps
      if (this.#steps > STEPS_MAX) throw new LuaFault(`the code takes more than ${STEPS_MAX} steps for all areas`)
    }
    this.#record = { ...source, include, spend }
    this.#code = compileLua(source.code)
  }

  run(areas: ClientAreas): { readonly value: LuaValue; readonly asked: SampleClient['asked'] } {
    const client = new SampleClient(areas, this.wanted)
    return { value: this.#code(new PowerdnsHost(this.#record, client)), asked: client.asked }
  }

  answer(areas: ClientAreas): { readonly plan: AnswerPlan | undefined; readonly asked: SampleClient['asked'] } {
    const { value, asked } = this.run(areas)
    return { plan: planOfValue(this.#record, value), asked }
  }

  /** Whether clients of a network or AS may get another answer because of what windrose tests later: their AS or their place. */
  differsWithin(areas: ClientAreas, plan: AnswerPlan | undefined, asked: SampleClient['asked']): boolean {
    const hasNetwork = areas.network !== 'default'
    if (!(hasNetwork && asked.has('asn')) && !((hasNetwork || areas.asn !== 'default') && asked.has('place')))
      return false
    for (const asn of hasNetwork ? this.#areasOf('asn') : [areas.asn]) {
      for (const place of this.#areasOf('place')) {
        if (this.#comparisons++ > COMPARISONS_MAX) return true
        if (valueKey(this.answer({ ...areas, asn, place }).plan) !== valueKey(plan)) return true
      }
    }
    return false
  }

  /** Includes the areas that are found meanwhile. */
  *#areasOf(level: AreaLevel): Generator<string> {
    for (const area of this.wanted) if (area === 'default' || areaLevelOf(area) === level) yield area
  }
}

/**
 * The most steps for all runs of one record. PowerDNS stops a record after 1,000 instructions by default; here it runs once for each area.
 */
const STEPS_MAX = 1_000_000
/** The most comparisons of answers. Beyond this, the answers count as different. */
const COMPARISONS_MAX = 5000

/** Returns what `convert` does; if the code has no equivalent, reports that. */
export function unlessFault<T>({ draft, position, name }: FindingSubject, convert: () => T): T | undefined {
  try {
    return convert()
  } catch (error) {
    if (!(error instanceof LuaFault || error instanceof RangeError)) throw error
    const why = error instanceof LuaFault ? error.message : 'the code is nested too deeply, or recurses endlessly'
    return draft.leaveOut(position, `${name}: ${why}`, 'steer the name by hand')
  }
}

/** Joins the strings of a record. A string of full length continues in the next one; between others there may be a blank. */
export function codeOf(rdata: readonly Word[]): string {
  return rdata.slice(1).reduce((code, { text }, i) => {
    const isSplit = i > 0 && rdata[i]!.text.length >= 255
    const own = text.replace(/\\(\d{3}|[\s\S])/g, (_, escaped: string) =>
      /\d/.test(escaped) ? String.fromCharCode(Number(escaped)) : escaped,
    )
    return `${code}${isSplit || code === '' ? '' : ' '}${own}`
  }, '')
}
