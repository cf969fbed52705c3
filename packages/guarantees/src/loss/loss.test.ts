import { allChecksRule, markUnready } from '@windrose/health'
import { noticesFailure } from './loss.ts'

test('only a check notices a failure, also while a source calls the endpoint not ready', () => {
  const rules = [allChecksRule([]), allChecksRule([{ check: 'tcp', target: 'a' }])]
  expect(rules.map(noticesFailure)).toEqual([false, true])
  expect(rules.map((rule) => noticesFailure(markUnready(rule, 'not ready')))).toEqual([false, true])
})
