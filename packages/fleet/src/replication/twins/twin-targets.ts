import { type Check, definitionText, makeProbeTarget, type ProbeTarget, probeText, timingText } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { Memo, SILENCE_MS } from '@windrose/system'
import { fieldsOf } from '../entries/fields-of.ts'
import { unwrapCheck } from '../entries/published-checks.ts'
import { WantedChecks } from '../keyed/wanted-targets.ts'

/** The ids under which others know the targets of this server, because their checks have another timing. */
export interface TwinIds {
  /** The ids of the twins, by the id of an own target. A check of the same name comes first. */
  readonly theirs: ReadonlyMap<string, readonly string[]>
  /** The same the other way round. */
  readonly ours: ReadonlyMap<string, readonly string[]>
}

/** The `TwinIds` of a fleet in which all checks have the same timing. */
export const NO_TWINS: TwinIds = { theirs: new Map(), ours: new Map() }

/**
 * Finds the twins of this server's targets: targets of other servers that differ only in the timing of their check. It compares checks,
 * which are few, and computes the ids from these. So a fleet in which all servers have the same timing pays nothing for each target.
 */
export class TwinTargets {
  #targets: readonly ProbeTarget[] = []
  #own: readonly Check[] = []
  /** What this server had before a reload or a start. Agents go on with it until they have read the new list. */
  #former: readonly { readonly checks: readonly Check[]; since?: number }[] = []
  #wanted: ReadonlyMap<string, WantedChecks> = new Map()

  setTargets(targets: readonly ProbeTarget[]): void {
    this.#targets = targets
    const own = [...new Set(targets.map(({ check }) => check))]
    if (own.length === this.#own.length && own.every((check, i) => check === this.#own[i])) return
    if (this.#own.length > 0 && !hasSameTimings(own, this.#own)) this.#addFormer(this.#own)
    this.#own = own
  }

  /** Takes the part `checks` of the process that ran before this one. */
  recall(body: unknown): void {
    this.#addFormer(checksIn(fieldsOf(body)['checks']))
  }

  /** Returns the same object as long as nothing changes. `now` is in milliseconds of LivedClock. */
  find(received: Iterable<PeerEntry>, now: number): TwinIds {
    const servers = [...received].filter(({ kind }) => kind === 'server')
    this.#wanted = new Map(servers.map(({ key }) => [key, this.#wanted.get(key) ?? new WantedChecks()]))
    const published = servers.map((server) => [
      fieldsOf(server.parts.get('checks')?.body)['checks'],
      this.#wanted.get(server.key)!.read(server),
    ])
    for (const former of this.#former) former.since ??= now
    this.#former = this.#former.filter(({ since }) => now - since! < FORMER_MS)
    const former = this.#former.map(({ checks }) => checks)
    const pairs = PAIRS.of(this, [this.#own, ...published.flat(), ...former], () =>
      pairChecks(this.#own, [...published.map((parts) => parts.flatMap(checksIn)), ...former]),
    )
    return pairs.size === 0 ? NO_TWINS : IDS.of(this, [pairs, this.#targets], () => listIds(this.#targets, pairs))
  }

  #addFormer(checks: readonly Check[]): void {
    this.#former = [{ checks }, ...this.#former].slice(0, TWINS_MAX)
  }
}

/** The checks of the twins, by the `twinKey` of an own check. */
type Pairs = ReadonlyMap<string, readonly Check[]>

/** `others` has the checks of each other configuration. */
function pairChecks(own: readonly Check[], others: readonly (readonly Check[])[]): Pairs {
  const pairs = new Map<string, readonly Check[]>()
  const differing = others.filter((checks) => checks.length > 0 && !hasSameTimings(own, checks)).map(distinct)
  const ours = new Set(differing.length === 0 ? [] : own.map(definitionText))
  for (const checks of differing) {
    const theirs = new Set(checks.map(definitionText))
    const byProbe = Map.groupBy(checks, probeText)
    for (const check of distinct(own)) {
      const isNamesake = ({ name }: Check): boolean => name === check.name
      // Two checks that both sides have are meant to differ.
      const isTwin = (other: Check): boolean =>
        definitionText(other) !== definitionText(check) &&
        (isNamesake(other) || !theirs.has(definitionText(check)) || !ours.has(definitionText(other)))
      const all = [...(pairs.get(twinKey(check)) ?? []), ...(byProbe.get(probeText(check)) ?? []).filter(isTwin)]
      const ranked = new Map([...all.filter(isNamesake), ...all].map((check) => [definitionText(check), check]))
      if (ranked.size > 0) pairs.set(twinKey(check), [...ranked.values()].slice(0, TWINS_MAX))
    }
  }
  return pairs
}

function twinKey(check: Check): string {
  return KEYS.getOrInsertComputed(check, () => JSON.stringify([check.name, definitionText(check)]))
}

/** The checks without duplicates. Each service may have a copy of a check, with the names that lead to it. */
function distinct(checks: readonly Check[]): readonly Check[] {
  return [...new Map(checks.map((check) => [twinKey(check), check])).values()]
}

function listIds(targets: readonly ProbeTarget[], pairs: Pairs): TwinIds {
  const theirs = new Map<string, readonly string[]>()
  const ours = new Map<string, readonly string[]>()
  for (const target of targets) {
    const { id, address, family, check, connectTo } = target
    const checks = pairs.get(twinKey(check))
    if (checks === undefined) continue
    // Sources change the list all the time, and an id costs a hash.
    const ids = TARGET_IDS.of(target, checks, () =>
      checks.map((other) => makeProbeTarget(address, family, other, connectTo).id),
    )
    theirs.set(id, ids)
    for (const twin of ids) ours.set(twin, [...(ours.get(twin) ?? []), id])
  }
  return { theirs, ours }
}

function hasSameTimings(some: readonly Check[], others: readonly Check[]): boolean {
  const a = new Set(some.map(timingText))
  const b = new Set(others.map(timingText))
  return a.size === b.size && a.values().every((text) => b.has(text))
}

/** The checks of others are only compared and hashed, so they need not be valid. */
function checksIn(list: unknown): readonly Check[] {
  const checks: readonly Check[] = Array.isArray(list) ? (list.map(unwrapCheck) as Check[]) : []
  return checks.filter(
    (check) => fieldsOf(check) === (check as object) && !check.isAuxiliary && isShallow(check, DEPTH_MAX),
  )
}

/** Whether a value is nested at most so deeply. Formatting it recurses, so one without a limit would exhaust the stack. */
function isShallow(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return depth > 0 && Object.values(value).every((part) => isShallow(part, depth - 1))
}

const DEPTH_MAX = 16
const KEYS = new WeakMap<Check, string>()
const PAIRS = new Memo<Pairs>()
const IDS = new Memo<TwinIds>()
const TARGET_IDS = new Memo<readonly string[]>()
/** The most twins of one target. Each costs a hash, and room in the beats. */
const TWINS_MAX = 4
/** For how long the former checks are kept. By then every agent that still votes has read the new list, and has probed it. */
const FORMER_MS = 4 * SILENCE_MS
