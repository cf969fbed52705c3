import fc from 'fast-check'
import { earlierKeyBases } from './namespace.ts'

const joinNamespace = (prefix, namespace) => (prefix === 'windrose' ? namespace : `${prefix}-${namespace}`)

test('the keys of any prefix and namespace are found from the namespace that they became', async () => {
  const name = fc.oneof(fc.constant('windrose'), fc.stringMatching(/^[a-c][a-c-]{0,6}$/))
  await fc.assert(
    fc.property(name, name, (prefix, namespace) => {
      expect(earlierKeyBases(joinNamespace(prefix, namespace))).toContain(`{${prefix}:${namespace}}`)
    }),
  )
})
