/** A value in the code of a record. Objects that are neither tables nor functions come from PowerDNS. */
export type LuaValue = string | number | boolean | undefined | object

/** A function of Lua code. */
export type LuaFunction = (values: readonly LuaValue[]) => LuaValue

/** Code that is not supported, or has no equivalent in windrose. */
export class LuaFault extends Error {}

/** A table of Lua, which is both a list and a map. */
export class LuaTable {
  readonly entries: Map<LuaValue, LuaValue> = new Map()

  constructor(list: readonly LuaValue[] = []) {
    for (const [i, value] of list.entries()) this.set(i + 1, value)
  }

  set(key: LuaValue, value: LuaValue): void {
    if (value === undefined) this.entries.delete(key)
    else this.entries.set(key, value)
  }

  /** The values at 1, 2, 3, up to the first gap. */
  get list(): LuaValue[] {
    const list: LuaValue[] = []
    while (this.entries.has(list.length + 1)) list.push(this.entries.get(list.length + 1))
    return list
  }

  /** The values whose keys are texts. */
  get fields(): Map<string, LuaValue> {
    return new Map(this.entries.entries().filter((entry): entry is [string, LuaValue] => typeof entry[0] === 'string'))
  }
}

/** A string or a number as a string. Throws a LuaFault for any other value. */
export function asLuaText(value: LuaValue): string {
  if (typeof value === 'string' || typeof value === 'number') return String(value)
  throw new LuaFault('expected a string')
}

/** A number, or a string that is one, as a number. Throws a LuaFault for any other value. */
export function asLuaNumber(value: LuaValue): number {
  const number =
    typeof value === 'number' || (typeof value === 'string' && value.trim() !== '') ? Number(value) : Number.NaN
  if (Number.isNaN(number)) throw new LuaFault('expected a number')
  return number
}

/** The value as a table. Throws a LuaFault if it is none. */
export function asLuaTable(value: LuaValue): LuaTable {
  if (value instanceof LuaTable) return value
  throw new LuaFault('expected a table')
}

/** The items of a list. Any other value counts as a list with one item. */
export function itemsOf(value: LuaValue): readonly LuaValue[] {
  if (value === undefined) return []
  return value instanceof LuaTable ? value.list : [value]
}

/** Whether Lua counts a value as true: all but `nil` and `false`. */
export function isTrue(value: LuaValue): boolean {
  return value !== undefined && value !== false
}

/** Whether PowerDNS made the value, so that only the host knows what it means. */
export function isForeign(value: LuaValue): value is object {
  return typeof value === 'object' && !(value instanceof LuaTable)
}
