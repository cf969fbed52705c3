import { ExpressionReader, evaluateAll, type LuaExpression, variable } from './expressions.ts'
import { asLuaList } from './operations.ts'
import { type LuaHost, LuaScope } from './scope.ts'
import { LuaTokens } from './tokens.ts'
import { asLuaNumber, asLuaTable, isTrue, LuaFault, type LuaFunction, type LuaValue } from './values.ts'

/** Runs a statement, and returns whether it leaves its block. */
type Run = (scope: LuaScope) => { readonly returned: LuaValue } | 'break' | undefined

/**
 * Compiles the code of a LUA record: an expression, or statements after a `;`. The result runs it and returns its value. Both throw
 * a LuaFault for unsupported code: `repeat`, `goto`, several results, and most of Lua's library.
 */
export function compileLua(
  code: string,
  isBlock: boolean = code.trimStart().startsWith(';'),
): (host: LuaHost) => LuaValue {
  const reader = new StatementReader(code)
  const run = reader.read(isBlock)
  return (host) => {
    for (const name of reader.assigned) if (!host.globals.has(name)) host.globals.set(name, undefined)
    return resultOf(run(new LuaScope(host)))
  }
}

function resultOf(end: ReturnType<Run>): LuaValue {
  return typeof end === 'object' ? end.returned : undefined
}

class StatementReader {
  /** The variables that the code sets somewhere. Until then they are nil. */
  readonly assigned = new Set<string>()
  readonly #tokens: LuaTokens
  readonly #expressions: ExpressionReader

  constructor(code: string) {
    this.#tokens = new LuaTokens(code)
    this.#expressions = new ExpressionReader(this.#tokens, () => this.#functionBody())
  }

  read(isBlock: boolean): Run {
    const run = isBlock ? this.#block() : this.#return()
    this.#tokens.take(';')
    return this.#tokens.next.kind === 'end' ? run : this.#tokens.refuse()
  }

  #atEndOfBlock(): boolean {
    return this.#tokens.next.kind === 'end' || ['end', 'else', 'elseif'].some((word) => this.#tokens.is(word))
  }

  #block(): Run {
    const statements: Run[] = []
    while (!this.#atEndOfBlock()) if (!this.#tokens.take(';')) statements.push(this.#statement())
    return (outer) => {
      const scope = outer.inner()
      scope.host.spend(statements.length + 1)
      for (const run of statements) {
        const end = run(scope)
        if (end !== undefined) return end
      }
      return undefined
    }
  }

  #blockWithEnd(): Run {
    const block = this.#block()
    this.#tokens.expect('end')
    return block
  }

  #statement(): Run {
    const tokens = this.#tokens
    if (tokens.take('if')) return this.#if()
    if (tokens.take('return')) return this.#return()
    if (tokens.take('local')) return this.#local()
    if (tokens.take('for')) return this.#for()
    if (tokens.take('while')) return this.#while()
    if (tokens.take('do')) return this.#blockWithEnd()
    if (tokens.take('break')) return () => 'break'
    if (tokens.take('function')) return this.#assignment([variable(tokens.name())], [this.#functionBody()])
    const targets = this.#list()
    if (tokens.take('=')) return this.#assignment(targets, this.#list())
    return (scope) => void evaluateAll(targets, scope)
  }

  #list(): LuaExpression[] {
    return this.#tokens.several(() => this.#expressions.read())
  }

  #names(): string[] {
    return this.#tokens.several(() => this.#tokens.name())
  }

  #assignment(targets: readonly LuaExpression[], values: readonly LuaExpression[]): Run {
    for (const { path, assign } of targets) {
      if (assign === undefined) throw new LuaFault('expected a variable before "="')
      if (path !== undefined) this.assigned.add(path)
    }
    return (scope) => {
      const results = evaluateAll(values, scope)
      for (const [i, { assign }] of targets.entries()) assign!(scope, results[i])
      return undefined
    }
  }

  #local(): Run {
    const isFunction = this.#tokens.take('function')
    const names = this.#names()
    const values = isFunction ? [this.#functionBody()] : this.#tokens.take('=') ? this.#list() : []
    return (scope) => {
      const results = evaluateAll(values, scope)
      for (const [i, name] of names.entries()) scope.locals.set(name, results[i])
      return undefined
    }
  }

  #return(): Run {
    const value = this.#atEndOfBlock() || this.#tokens.is(';') ? undefined : this.#expressions.read()
    return (scope) => ({ returned: value?.(scope) })
  }

  #if(): Run {
    const condition = this.#expressions.read()
    this.#tokens.expect('then')
    const then = this.#block()
    let otherwise: Run | undefined
    if (this.#tokens.take('elseif')) otherwise = this.#if()
    else if (this.#tokens.take('else')) otherwise = this.#blockWithEnd()
    else this.#tokens.expect('end')
    return (scope) => (isTrue(condition(scope)) ? then(scope) : otherwise?.(scope))
  }

  #while(): Run {
    const condition = this.#expressions.read()
    return this.#loop([], function* (scope) {
      while (isTrue(condition(scope))) yield []
    })
  }

  #for(): Run {
    const tokens = this.#tokens
    const names = this.#names()
    if (tokens.take('=')) {
      const bounds = this.#list()
      return this.#loop(names, function* (scope) {
        const [first = 1, last = 0, step = 1] = evaluateAll(bounds, scope).map(asLuaNumber)
        for (let i = first; step > 0 ? i <= last : i >= last; i += step) yield [i]
      })
    }
    tokens.expect('in')
    const isList = tokens.take('ipairs')
    if (!isList && !tokens.take('pairs')) tokens.refuse(': expected pairs or ipairs')
    const table = this.#expressions.read()
    return this.#loop(names, (scope) =>
      isList ? asLuaList(table(scope), scope.host).map((value, i) => [i + 1, value]) : asLuaTable(table(scope)).entries,
    )
  }

  /** Compiles the body of a loop. `rounds` gives the values of its variables. */
  #loop(names: readonly string[], rounds: (scope: LuaScope) => Iterable<readonly LuaValue[]>): Run {
    this.#tokens.expect('do')
    const body = this.#blockWithEnd()
    return (scope) => {
      for (const values of rounds(scope)) {
        const end = body(scope.inner(names, values))
        if (end !== undefined) return end === 'break' ? undefined : end
      }
      return undefined
    }
  }

  #functionBody(): LuaExpression {
    this.#tokens.expect('(')
    const names = this.#tokens.is(')') ? [] : this.#names()
    this.#tokens.expect(')')
    const body = this.#blockWithEnd()
    return (scope): LuaFunction =>
      (values) =>
        resultOf(body(scope.inner(names, values)))
  }
}
