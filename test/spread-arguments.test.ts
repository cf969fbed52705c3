import { parseSync } from '@swc/core'
import { SERVER_PACKAGES, sourcesOf } from './source-files.ts'

/** Lists in these packages have an entry for each service, endpoint, target or problem. */
const PACKAGES = ['config', 'fleet', 'snapshot', ...SERVER_PACKAGES]

/** Functions that invite spreading. With about 120,000 arguments, any call ends in a RangeError. */
const VARIADIC = new Set(['max', 'min', 'push', 'unshift', 'splice', 'concat', 'assign', 'of', 'fromCharCode'])

/** The calls in a syntax tree that spread a list into such a function, as `push(...problems)`. */
function spreadCalls(node) {
  if (typeof node !== 'object' || node === null) return []
  const name = node.type === 'CallExpression' ? node.callee.property?.value : undefined
  const spread = VARIADIC.has(name) ? node.arguments.filter((argument) => argument.spread) : []
  const own = spread.map(({ expression }) => `${name}(...${expression.value ?? ''})`)
  return own.concat(Object.values(node).flatMap(spreadCalls))
}

const callsIn = (text) => spreadCalls(parseSync(text, { syntax: 'typescript' }))

test('tells a list that is spread into a call from one that is spread into a list', () => {
  expect(callsIn('all.push([...a], { ...b }, Math.max(\n0,\n...c))')).toEqual(['max(...c)'])
})

test.each(PACKAGES)('%s spreads no list into a call', (name) => {
  const calls = sourcesOf(name).flatMap(({ path, text }) =>
    /\.\.\./.test(text) ? callsIn(text).map((call) => `${path}: ${call}`) : [],
  )
  expect(calls).toEqual([])
})
