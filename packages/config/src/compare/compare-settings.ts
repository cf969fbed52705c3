import { settingOwner } from '../owners.ts'
import { type DocumentPath, formatPath } from '../yaml/document-path.ts'
import { Inherited, withInheritedValues } from './inherited-values.ts'
import type { KeptSettings, SettingsTree } from './keep-settings.ts'
import { showValue } from './show-value.ts'

/**
 * Lists every setting that differs, by its path, and every named file whose content differs. It knows no key, so it misses none.
 * Checks are compared with what they inherit. Values that may be secret are not shown.
 */
export function compareSettings(before: KeptSettings, after: KeptSettings, withMachine = true): readonly string[] {
  const files = [...after.files].flatMap(([name, digest]) =>
    (before.files.get(name) ?? digest) === digest ? [] : `file ${name} changed`,
  )
  if (Buffer.compare(before.octets, after.octets) === 0) return files
  const was = settingsTreeOf(before)
  const is = settingsTreeOf(after)
  const comparison = new Comparison(was.orders, is.orders, withMachine)
  comparison.compare([], withInheritedValues(was, is), withInheritedValues(is, was))
  return [...comparison.lines, ...files, ...comparison.inheritedLines]
}

/** Parses the settings that a configuration has kept. */
export function settingsTreeOf({ octets }: KeptSettings): SettingsTree {
  return JSON.parse(Buffer.from(octets.buffer, octets.byteOffset, octets.length).toString()) as SettingsTree
}

/** One setting of one configuration. */
type Value = Pick<SettingsTree, 'parsed' | 'written'>

const NOTHING: Value = { parsed: undefined, written: undefined }

class Comparison {
  readonly lines: string[] = []
  /** One default can change hundreds of checks. Their lines come last, so that a shortened list still has the edits. */
  readonly inheritedLines: string[] = []
  readonly #orders: readonly [SettingsTree['orders'], SettingsTree['orders']]
  /** Mappings in these may differ although their values are the same. */
  readonly #reordered: ReadonlySet<string>
  readonly #withMachine: boolean

  constructor(before: SettingsTree['orders'], after: SettingsTree['orders'], withMachine: boolean) {
    this.#orders = [before, after]
    this.#withMachine = withMachine
    const differing = Object.keys(before).filter((path) => path in after && !isSameSetting(before[path], after[path]))
    this.#reordered = new Set(differing)
  }

  compare(path: DocumentPath, was: Value, is: Value): void {
    if (!this.#withMachine && settingOwner(path) === 'machine') return
    const isEqual = isSameSetting(was.parsed, is.parsed)
    if (isEqual && this.#reordered.size === 0) return
    const form = formOf(was)
    const other = formOf(is)
    if (was.parsed instanceof Inherited || is.parsed instanceof Inherited) this.#compareInherited(path, was, is)
    else if (form === 'mapping' && other === 'mapping') this.#compareMappings(path, was, is)
    else if (form === 'list' && other === 'list') this.#compareLists(path, was, is)
    else if (isOnlyItem(was) && isOnlyItem(is)) this.compare(path, onlyItem(was), onlyItem(is))
    else if (!isEqual) this.#compareForms(path, was, is)
  }

  #compareInherited(path: DocumentPath, was: Value, is: Value): void {
    if (isSameSetting(was.parsed, is.parsed)) return
    const [from, to] = [was, is].map(({ parsed, written }) => {
      const text = show(['check_defaults', path.at(-1)!], { parsed, written }) ?? 'a long list'
      return parsed instanceof Inherited ? `${text} (inherited)` : text
    })
    const isEdited = [was, is].some(({ parsed }) => parsed !== undefined && !(parsed instanceof Inherited))
    const lines = isEdited ? this.lines : this.inheritedLines
    lines.push(`${formatPath(path)} is ${to}, was ${from}`)
  }

  #compareMappings(path: DocumentPath, was: Value, is: Value): void {
    const name = formatPath(path)
    const [old, now] = [was, is].map(({ parsed }, i) => this.#orders[i]![name] ?? Object.keys(parsed as object))
    for (const key of new Set([...old!, ...now!])) this.compare([...path, key], inside(was, key), inside(is, key))
    if (!keepsOrder(old!, now!)) this.lines.push(`${name}: order changed`)
  }

  /** Items are found by their values, so one that is inserted does not change all that follow. */
  #compareLists(path: DocumentPath, was: Value, is: Value): void {
    if (isSameSetting(was.parsed, is.parsed)) {
      for (const i of (is.parsed as unknown[]).keys()) this.compare([...path, i], inside(was, i), inside(is, i))
      return
    }
    const isFlat = ({ written }: Value): boolean =>
      Array.isArray(written) && written.every((element) => !isNested(element))
    if (isFlat(was) && isFlat(is) && [was, is].every((side) => show(path, side) !== undefined)) {
      this.#describe(path, was, is)
      return
    }
    const old = was.parsed as readonly unknown[]
    const now = is.parsed as readonly unknown[]
    const earlier = pairItems(old, now)
    const kept = new Set(earlier)
    for (const i of old.keys()) if (!kept.has(i)) this.#describe([...path, i], inside(was, i), NOTHING)
    for (const [i, from] of earlier.entries()) {
      if (from === undefined) this.#describe([...path, i], NOTHING, inside(is, i))
      else this.compare([...path, i], inside(was, from), inside(is, i))
    }
    const order = earlier.filter((from) => from !== undefined)
    if (order.some((from, i) => from < (order[i - 1] ?? 0))) this.lines.push(`${formatPath(path)}: order changed`)
  }

  /** A list may be the short form of a mapping that has it under a key, as that of a pool is. */
  #compareForms(path: DocumentPath, was: Value, is: Value): void {
    const asLong = (short: Value, long: Value): Value | undefined => {
      if (formOf(short) !== 'list' || formOf(long) !== 'mapping') return undefined
      const items = short.parsed as readonly unknown[]
      const isAlike = (list: unknown): boolean =>
        Array.isArray(list) &&
        (items.length === 0 || pairItems(items, list, [itself]).some((from) => from !== undefined))
      const key = Object.keys(long.parsed as object).find((candidate) => isAlike(inside(long, candidate).parsed))
      return key === undefined ? undefined : { parsed: { [key]: short.parsed }, written: { [key]: short.written } }
    }
    const old = asLong(was, is)
    const now = asLong(is, was)
    const { length } = this.lines
    if (old !== undefined || now !== undefined) this.#compareMappings(path, old ?? was, now ?? is)
    if (this.lines.length === length) this.#describe(path, was, is)
  }

  #describe(path: DocumentPath, was: Value, is: Value): void {
    const name = formatPath(path)
    const from = show(path, was)
    const to = show(path, is)
    const isEntry = typeof path.at(-1) === 'number' || isNested(was.written) || isNested(is.written)
    const entry = (text: string | undefined, what: string): string =>
      text === undefined ? `${name} ${what}` : `${name}: ${text} ${what}`
    if (was.parsed === undefined && (isEntry || to === undefined)) this.lines.push(entry(to, 'added'))
    else if (is.parsed === undefined && (isEntry || from === undefined)) this.lines.push(entry(from, 'removed'))
    else if (from === undefined || to === undefined || from === to) this.lines.push(`${name} changed`)
    else this.lines.push(`${name} is ${to}, was ${from}`)
  }
}

function show(path: DocumentPath, { written, parsed }: Value): string | undefined {
  return written === undefined || written === null ? 'not set' : showValue(path, written, parsed)
}

/** Whether a value is a list or a mapping. */
export function isNested(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

/** A value that was written in a short form counts as a whole: its parts have no paths in the file. */
function formOf({ parsed, written }: Value): 'list' | 'mapping' | 'whole' {
  if (!isNested(parsed)) return 'whole'
  const isShort = (written ?? null) !== null && (!isNested(written) || Array.isArray(written) !== Array.isArray(parsed))
  return isShort ? 'whole' : Array.isArray(parsed) ? 'list' : 'mapping'
}

/** Whether a mapping was written in place of a list that has only it, such as the one step of a policy. */
function isOnlyItem({ parsed, written }: Value): boolean {
  return Array.isArray(parsed) && parsed.length === 1 && isNested(written) && !Array.isArray(written)
}

function onlyItem({ parsed, written }: Value): Value {
  return { parsed: (parsed as readonly unknown[])[0], written }
}

function inside({ parsed, written }: Value, key: string | number): Value {
  const of = (value: unknown): unknown =>
    isNested(value) && Object.hasOwn(value, key) ? value[key as never] : undefined
  return { parsed: of(parsed), written: of(written) }
}

/**
 * Whether two values are equal, in the order of their keys too. The schema has put its own keys in order, so only that of names is left.
 */
export function isSameSetting(a: unknown, b: unknown): boolean {
  if (!isNested(a) || !isNested(b)) return a === b
  if (Array.isArray(a) !== Array.isArray(b)) return false
  if (Array.isArray(a)) {
    return a.length === (b as unknown[]).length && a.every((item, i) => isSameSetting(item, b[i as never]))
  }
  const keys = Object.keys(a)
  const others = Object.keys(b)
  return (
    keys.length === others.length &&
    keys.every((key, i) => key === others[i] && isSameSetting(a[key as never], b[key as never]))
  )
}

function keepsOrder(old: readonly string[], now: readonly string[]): boolean {
  const were = new Set(old)
  const are = new Set(now)
  return isSameSetting(
    old.filter((key) => are.has(key)),
    now.filter((key) => were.has(key)),
  )
}

/**
 * For each item of `now`, the index of the item of `old` that it is or replaces: an equal one, or else one with the same first
 * value, such as an address, or else one that has gone from the same position.
 */
function pairItems(
  old: readonly unknown[],
  now: readonly unknown[],
  keys = [itself, firstValue, position],
): readonly (number | undefined)[] {
  const earlier: (number | undefined)[] = now.map(() => undefined)
  const taken = new Set<number | undefined>()
  for (const toKey of keys) {
    const free = new Map<string, number[]>()
    for (let i = old.length - 1; i >= 0; i--) {
      if (taken.has(i)) continue
      const key = JSON.stringify(toKey(old[i], i))
      free.getOrInsert(key, []).push(i)
    }
    for (const [i, item] of now.entries()) {
      earlier[i] ??= free.get(JSON.stringify(toKey(item, i)))?.pop()
      taken.add(earlier[i])
    }
  }
  return earlier
}

type ItemKey = (item: unknown, index: number) => unknown

const itself: ItemKey = (item) => item
const firstValue: ItemKey = (item) => (isNested(item) ? Object.values(item)[0] : item)
const position: ItemKey = (_, index) => index
