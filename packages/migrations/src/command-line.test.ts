import fc from 'fast-check'
import { earlierAuditRows, keptEndpoints, translateArguments } from './command-line.ts'
import { earlierKeyBases, joinNamespace } from './namespace.ts'

test.each([
  ['failback web fra', 'failback web/fra', 'windrose failback web/fra'],
  ['failback --api http://h web --json fra', 'failback --api http://h web/fra --json', 'web/fra'],
  ['agent --allow-commands --vantage a', 'agent --vantage a', '--local-dir'],
  ['agent --prefix windrose --namespace eu', 'agent --namespace eu', 'remove it'],
  ['agent --namespace=eu --prefix shop', 'agent --namespace shop-eu', '--namespace shop-eu'],
  ['store acl --prefix=shop', 'store acl --namespace shop-default', '--namespace shop-default'],
])('"%s" runs as "%s", with one warning', (earlier, today, advice) => {
  expect(translateArguments(earlier.split(' '))).toEqual({
    args: today.split(' '),
    warnings: [expect.stringContaining(advice)],
  })
})

test.each([
  ['explain www -c a.yaml', 'explain www --current a.yaml'],
  ['explain --config=a.yaml www', 'explain --current=a.yaml www'],
  ['simulate -c a --config b', 'simulate --current a --candidate b'],
  ['simulate --json --from a --html --config', 'simulate --json --current a --html --config'],
  ['replay q -cb.yaml --against a', 'replay q --candidate=b.yaml --current a'],
  ['replay q --against running --config b', 'replay q --candidate b'],
  ['replay --against=running -- -c', 'replay -- -c'],
  ['diff-answers --names a b --server x --against y', 'diff-answers --names a b --candidate x --current y'],
])('"%s" runs as "%s", without a warning', (earlier, today) => {
  expect(translateArguments(earlier.split(' '))).toEqual({ args: today.split(' '), warnings: [] })
})

test("renaming options keeps the number of words, and changes nothing in today's spelling", () => {
  const word = fc.oneof(fc.string(), fc.constantFrom('-c', '--config', '--from=x', '--json', '--', '--kill'))
  fc.assert(
    fc.property(fc.array(word), (words) => {
      const once = translateArguments(['simulate', ...words])
      expect(once.args).toHaveLength(words.length + 1)
      expect(translateArguments(once.args)).toEqual(once)
    }),
  )
})

test.each([
  'serve -c a.yaml',
  'drain fra --from 22:30',
  'query www --server 127.0.0.1:53',
  'failback web/fra --timeout 5s',
  'failback web/fra iad',
  'agent --prefix',
  'drain fra --reason --prefix x',
  '',
])('"%s" is left as it is', (line) => {
  expect(translateArguments(line.split(' '))).toEqual({ args: line.split(' '), warnings: [] })
})

test.each(['keys agent a --out a.pem', 'keys server'])('"%s" is refused with the steps to take', (line) => {
  expect(translateArguments(line.split(' '))).toEqual({ refusal: expect.stringContaining('windrose keys fleet') })
})

test('the former JSON of the audit has only overrides that were put or removed', () => {
  const rows = ['made', 'began', 'cleared', 'expired'].map((action) => ({ kind: 'override', action }))
  const actions = earlierAuditRows([{ kind: 'problem', action: 'ended' }, ...rows]).map(({ action }) => action)
  expect(actions).toEqual(['put', 'remove', 'remove'])
})

test('the keys of any prefix and namespace are found from the namespace that they became', () => {
  const name = fc.oneof(fc.constant('windrose'), fc.stringMatching(/^[a-c][a-c-]{0,6}$/))
  fc.assert(
    fc.property(name, name, (prefix, namespace) => {
      expect(earlierKeyBases(joinNamespace(prefix, namespace))).toContain(`{${prefix}:${namespace}}`)
    }),
  )
})

test('the endpoints that stay are read from the warnings only if the server does not list them', () => {
  const warnings = ['the lists are not saved', 'web/fra/192.0.2.1 stays: the configuration has it']
  expect(keptEndpoints({ warnings })).toEqual(['web/fra/192.0.2.1'])
  expect(keptEndpoints({ kept: [], warnings })).toEqual([])
})
