import { callByName, callMethod, lookUp, luaLength, OPERATORS } from './operations.ts'
import type { LuaScope } from './scope.ts'
import type { LuaTokens } from './tokens.ts'
import { asLuaNumber, asLuaTable, isTrue, LuaFault, type LuaFunction, LuaTable, type LuaValue } from './values.ts'

/** A compiled expression. */
export interface LuaExpression {
  (scope: LuaScope): LuaValue
  /** The path of a variable or its field, such as `os.time`. */
  readonly path?: string | undefined
  /** Assigns a value. Only what may stand before `=` has it. */
  readonly assign?: (scope: LuaScope, value: LuaValue) => void
}

const UNSUPPORTED = /^(goto|repeat|until)$/
/** The precedence of the strongest operator with two operands. */
const BINARY_MAX = 6

/** Compiles expressions. `functionBody` compiles the rest of a function, from its parameters on. */
export class ExpressionReader {
  readonly #tokens: LuaTokens
  readonly #functionBody: () => LuaExpression

  constructor(tokens: LuaTokens, functionBody: () => LuaExpression) {
    this.#tokens = tokens
    this.#functionBody = functionBody
  }

  /** An expression with operators of a higher precedence than this. */
  read(strength = 0): LuaExpression {
    let left = this.#operand()
    for (;;) {
      const { kind, text } = this.#tokens.next
      const [own, apply] = (kind === 'text' ? undefined : OPERATORS.get(text)) ?? []
      if (own === undefined || own <= strength) return left
      this.#tokens.skip()
      const leftOperand = left
      const other = this.read(own)
      left = (scope) => {
        const value = leftOperand(scope)
        if (apply !== undefined) return apply(value, other(scope), scope.host)
        return isTrue(value) === (text === 'or') ? value : other(scope)
      }
    }
  }

  #operand(): LuaExpression {
    const tokens = this.#tokens
    const { kind, text } = tokens.next
    if (tokens.take('not') || tokens.take('#') || tokens.take('-')) {
      const operand = this.read(BINARY_MAX)
      if (text === '#') return (scope) => luaLength(operand(scope), scope.host)
      return text === '-' ? (scope) => -asLuaNumber(operand(scope)) : (scope) => !isTrue(operand(scope))
    }
    if (tokens.take('(')) {
      const inner = this.read()
      tokens.expect(')')
      return this.#suffixes((scope) => inner(scope))
    }
    if (tokens.take('{')) return this.#table()
    if (tokens.take('function')) return this.#functionBody()
    if (kind === 'symbol' || kind === 'end') tokens.refuse()
    if (kind === 'word' && UNSUPPORTED.test(text)) throw new LuaFault(`"${text}" is not supported`)
    tokens.skip()
    if (kind === 'text') return () => text
    if (kind === 'number') return () => Number(text)
    if (text === 'true' || text === 'false') return () => text === 'true'
    return text === 'nil' ? () => undefined : this.#suffixes(variable(text))
  }

  /** Fields, indexes, calls and methods behind an expression. */
  #suffixes(first: LuaExpression): LuaExpression {
    const tokens = this.#tokens
    for (let last = first; ;) {
      const own = last
      if (tokens.take('.')) {
        const name = tokens.name()
        last = field(own, () => name, own.path && `${own.path}.${name}`)
      } else if (tokens.take('[')) {
        last = field(own, this.read())
        tokens.expect(']')
      } else if (tokens.take(':')) {
        const name = tokens.name()
        const values = this.#arguments() ?? tokens.refuse(': expected (')
        last = (scope) => callMethod(own(scope), name, evaluateAll(values, scope), scope.host)
      } else {
        const values = this.#arguments()
        if (values === undefined) return own
        last = call(own, values)
      }
    }
  }

  /** Reads the arguments of a call. A single text or table as the argument needs no parentheses. */
  #arguments(): LuaExpression[] | undefined {
    const tokens = this.#tokens
    if (tokens.is('{') || tokens.next.kind === 'text') return [this.#operand()]
    if (!tokens.take('(')) return undefined
    const values = tokens.is(')') ? [] : tokens.several(() => this.read())
    tokens.expect(')')
    return values
  }

  #table(): LuaExpression {
    const tokens = this.#tokens
    const entries: [key: LuaExpression, value: LuaExpression][] = []
    for (let length = 0; !tokens.take('}');) {
      let key: LuaExpression
      if (tokens.take('[')) {
        key = this.read()
        tokens.expect(']')
        tokens.expect('=')
      } else {
        const isNamed = tokens.is('=', 1)
        const fixed = isNamed ? tokens.name() : ++length
        if (isNamed) tokens.skip()
        key = () => fixed
      }
      entries.push([key, this.read()])
      if (!tokens.is('}') && !tokens.take(';')) tokens.expect(',')
    }
    return (scope) => {
      const table = new LuaTable()
      for (const [key, value] of entries) table.set(key(scope), value(scope))
      return table
    }
  }
}

/** Evaluates each of the expressions. */
export function evaluateAll(expressions: readonly LuaExpression[], scope: LuaScope): LuaValue[] {
  return expressions.map((expression) => expression(scope))
}

/** The expression that reads a variable. In Lua an unknown variable is nil. Here it is refused: it may be one that PowerDNS sets. */
export function variable(name: string): LuaExpression {
  const read = (scope: LuaScope): LuaValue => {
    const holder = scope.holderOf(name)
    if (!holder.has(name)) throw new LuaFault(`unknown name "${name}"`)
    return holder.get(name)
  }
  const assign = (scope: LuaScope, value: LuaValue): void => void scope.holderOf(name).set(name, value)
  return Object.assign(read, { path: name, assign })
}

function field(table: LuaExpression, key: LuaExpression, path?: string): LuaExpression {
  const assign = (scope: LuaScope, value: LuaValue): void => asLuaTable(table(scope)).set(key(scope), value)
  return Object.assign((scope: LuaScope) => lookUp(table(scope), key(scope), scope.host), { path, assign })
}

function call(callee: LuaExpression, values: readonly LuaExpression[]): LuaExpression {
  const { path } = callee
  const [root = ''] = path?.split('.') ?? []
  return (scope) => {
    if (path !== undefined && scope.holderOf(root).get(root) === undefined)
      return callByName(path, evaluateAll(values, scope), scope.host)
    const own = callee(scope)
    if (typeof own !== 'function') throw new LuaFault('expected a function')
    return (own as LuaFunction)(evaluateAll(values, scope))
  }
}
