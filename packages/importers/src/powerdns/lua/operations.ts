import type { LuaHost } from './scope.ts'
import { asLuaNumber, asLuaTable, asLuaText, isForeign, LuaFault, LuaTable, type LuaValue } from './values.ts'

type Operation = (a: LuaValue, b: LuaValue, host: LuaHost) => LuaValue

/** Operators with their precedence (Lua 5.3 manual, section 3.4.8). `and` and `or` may skip an operand, and have no function. */
export const OPERATORS: ReadonlyMap<string, readonly [strength: number, apply?: Operation]> = new Map<
  string,
  readonly [number, Operation?]
>([
  ['or', [1]],
  ['and', [2]],
  ['==', [3, equals]],
  ['~=', [3, (a, b, host) => !equals(a, b, host)]],
  ['<', [3, (a, b) => asLuaNumber(a) < asLuaNumber(b)]],
  ['>', [3, (a, b) => asLuaNumber(a) > asLuaNumber(b)]],
  ['<=', [3, (a, b) => asLuaNumber(a) <= asLuaNumber(b)]],
  ['>=', [3, (a, b) => asLuaNumber(a) >= asLuaNumber(b)]],
  ['..', [4, concatenate]],
  ['+', [5, (a, b) => asLuaNumber(a) + asLuaNumber(b)]],
  ['-', [5, (a, b) => asLuaNumber(a) - asLuaNumber(b)]],
  ['*', [6, (a, b) => asLuaNumber(a) * asLuaNumber(b)]],
  ['/', [6, (a, b) => asLuaNumber(a) / asLuaNumber(b)]],
  ['%', [6, (a, b) => asLuaNumber(a) - Math.floor(asLuaNumber(a) / asLuaNumber(b)) * asLuaNumber(b)]],
])

function equals(a: LuaValue, b: LuaValue, host: LuaHost): boolean {
  if (a === undefined || b === undefined) return a === b
  if (isForeign(a)) return host.operate(a, '==', [b]) === true
  if (isForeign(b)) return host.operate(b, '==', [a]) === true
  if (typeof a === 'string' && typeof b === 'string' && a !== b && a.toLowerCase() === b.toLowerCase()) host.missCase(a)
  return a === b
}

function concatenate(a: LuaValue, b: LuaValue, host: LuaHost): LuaValue {
  const foreign = [a, b].find(isForeign)
  if (foreign !== undefined) return host.operate(foreign, '..', [])
  const text = `${asLuaText(a)}${asLuaText(b)}`
  host.spend(text.length >> 6)
  return text
}

/** The value of a table at a key. */
export function lookUp(table: LuaValue, key: LuaValue, host: LuaHost): LuaValue {
  if (isForeign(key)) throw new LuaFault('expected a string')
  const { entries } = asLuaTable(table)
  if (typeof key === 'string' && !entries.has(key) && entries.has(key.toUpperCase())) host.missCase(key)
  return entries.get(key)
}

/** Lua's `#` operator: the length of a string or a list. */
export function luaLength(value: LuaValue, host: LuaHost): number {
  return typeof value === 'string' ? value.length : asLuaList(value, host).length
}

/** The list part of a table. Throws a LuaFault for any other value. */
export function asLuaList(value: LuaValue, host: LuaHost): LuaValue[] {
  const { list } = asLuaTable(value)
  host.spend(list.length >> 4)
  return list
}

/** Calls a function of Lua's library, as far as records use it, or else one of the host. */
export function callByName(name: string, values: readonly LuaValue[], host: LuaHost): LuaValue {
  const [first, second] = values
  switch (name) {
    case 'string.lower':
      return asLuaText(first).toLowerCase()
    case 'string.upper':
      return asLuaText(first).toUpperCase()
    case 'tostring':
      return isForeign(first) ? host.operate(first, 'toString', []) : asLuaText(first)
    case 'table.insert': {
      if (values.length !== 2) throw new LuaFault('table.insert() with a position is not supported')
      return void asLuaTable(first).set(luaLength(first, host) + 1, second)
    }
    default:
      return host.call(name, values)
  }
}

/** Calls a method of a string, or of one of the host's own values. */
export function callMethod(own: LuaValue, name: string, values: readonly LuaValue[], host: LuaHost): LuaValue {
  if (own instanceof LuaTable) throw new LuaFault('methods of tables are not supported')
  if (isForeign(own)) return host.operate(own, name, values)
  return callByName(`string.${name}`, [own, ...values], host)
}
