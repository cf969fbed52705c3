import fc from 'fast-check'
import { compileLua } from './compile-lua.ts'
import { LuaFault } from './values.ts'

function run(code: string): unknown {
  let steps = 0
  const refuse = (): never => {
    throw new LuaFault('refused by the host')
  }
  const spend = (more: number): void => {
    steps += more
    if (steps > 1000) refuse()
  }
  return compileLua(code)({ globals: new Map(), call: refuse, operate: refuse, missCase: () => undefined, spend })
}

test.each<[string, unknown]>([
  [';local x; if true then x = 1 else x = 2 end; return x', 1],
  [';local x = 1 if true then local x = 2 end return x', 1],
  [';if false then x = 1 end return x or 2', 2],
  [';local a, b = 1 a, b = 2, a return a * 10 + b', 21],
  [";local t = {} t.a = {} t['a'][1] = 'x' return t.a[1]", 'x'],
  [";local t = {'a', [2] = 'b'} table.insert(t, 'c') return #t .. t[3]", '3c'],
  [';local n = 0 for i = 10, 1, -3 do n = n + i end return n', 22],
  [';for i, v in ipairs{5, 6, 7} do if v >= 6 then return i end end', 2],
  [';for k, v in pairs({a = 1}) do return k .. v end', 'a1'],
  [';local n = 0 while true do n = n + 1 if n % 4 == 0 then break end end return n', 4],
  [';local function f(n) if n <= 1 then return 1 end return n * f(n - 1) end return f(5)', 120],
  [';function twice(f, x) return f(f(x)) end return twice(function(x) return x / 2 end, 8)', 2],
  ["('De'):lower() .. string.upper('e') .. tostring(1)", 'deE1'],
  ['not nil == true and -1 or 2', -1],
])('%s gives %p', (code, value) => {
  expect(run(code)).toBe(value)
})

test.each([
  [';repeat x = 1 until true', '"repeat" is not supported'],
  [';return 1, 2', '"," is not understood here'],
  [';1 = 2', 'expected a variable before "="'],
  [';for x in next do end', '"next" is not understood here: expected pairs or ipairs'],
  [';local t = {} table.insert(t, 1, 2)', 'table.insert() with a position is not supported'],
  [';local t = {} t:f()', 'methods of tables are not supported'],
  [';local f = 1 f()', 'expected a function'],
  ["'a' < 1", 'expected a number'],
  ['qname', 'unknown name "qname"'],
  [';while true do end', 'refused by the host'],
])('%s is refused', (code, message) => {
  expect(() => run(code)).toThrow(message)
})

test('any sequence of tokens ends, with a value or with a LuaFault', async () => {
  const words =
    "; local x y = 1 'a' { } ( ) [ ] , . : .. # - == and not if then else end for in ipairs do while break return function"
  await fc.assert(
    fc.property(fc.array(fc.oneof(fc.constantFrom(...words.split(' ')), fc.string({ maxLength: 2 }))), (tokens) => {
      try {
        run(`;${tokens.join(' ')}`)
      } catch (error) {
        expect(error).toBeInstanceOf(LuaFault)
      }
    }),
  )
})
