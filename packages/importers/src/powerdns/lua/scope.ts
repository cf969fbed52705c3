import type { LuaValue } from './values.ts'

/** What the program around the code provides. Each function may throw a LuaFault. */
export interface LuaHost {
  readonly globals: Map<string, LuaValue>
  /** Calls a function that neither the code nor the library of Lua defines. */
  call(name: string, values: readonly LuaValue[]): LuaValue
  /** Applies a method, `==` or `..` to one of the host's own values. */
  operate(own: object, operation: string, values: readonly LuaValue[]): LuaValue
  /** Receives a text that was looked for, and that differs from a key or an operand only in case. */
  missCase(text: string): void
  /** Accounts for work, and ends code that takes too long. */
  spend(steps: number): void
}

/** The local variables of a block. */
export class LuaScope {
  readonly host: LuaHost
  readonly locals: Map<string, LuaValue> = new Map()
  readonly #outer: LuaScope | undefined

  constructor(host: LuaHost, outer?: LuaScope) {
    this.host = host
    this.#outer = outer
  }

  /** A scope inside this one, with these variables. */
  inner(names: readonly string[] = [], values: readonly LuaValue[] = []): LuaScope {
    const scope = new LuaScope(this.host, this)
    for (const [i, name] of names.entries()) scope.locals.set(name, values[i])
    return scope
  }

  /** The variables among which a name belongs. */
  holderOf(name: string): Map<string, LuaValue> {
    return this.locals.has(name) ? this.locals : (this.#outer?.holderOf(name) ?? this.host.globals)
  }
}
