import fc from 'fast-check'
import { earlierAuditRows, translateArguments } from './command-line.ts'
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
