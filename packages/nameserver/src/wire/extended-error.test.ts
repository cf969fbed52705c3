import { EdnsOption } from '@windrose/dns'
import { Fixture, nameOf, type QueryParts } from '../testing/fixture.ts'
import { InfoCode } from './extended-error.ts'

const fixture = new Fixture({
  zones: { 'example.org.': 'www A 192.0.2.1\n', 'old.test.': 'www A 192.0.2.2\n' },
  steer: { 'web.old.test.': 'web' },
  services: { web: { pools: { fra: ['203.0.113.1'] } } },
})
fixture.runtime.take({ ...fixture.snapshot, awaited: [nameOf('new.test.')], expired: [false, true] })

/** The info code in the response; undefined if there is none. */
function codeOf(question: string, parts: QueryParts = { payload: 1232 }): number | undefined {
  const option = fixture.ask(question, parts).edns?.options.find(({ code }) => code === EdnsOption.EXTENDED_ERROR)
  return option && (option.data[0]! << 8) | option.data[1]!
}

test.each([
  ['example.org. AXFR', InfoCode.PROHIBITED],
  ['www.example.com. A', InfoCode.NOT_AUTHORITATIVE],
  ['www.new.test. A', InfoCode.NOT_READY],
  ['www.old.test. A', InfoCode.STALE_ANSWER],
  ['nope.old.test. A', InfoCode.STALE_ANSWER],
  ['web.old.test. A', undefined],
  ['www.example.org. A', undefined],
  ['nope.example.org. A', undefined],
])('%s gets the info code %p', (question, code) => {
  expect(codeOf(question)).toBe(code)
  expect(codeOf(question, { tcp: true, payload: 1232, ecs: '80.1.2.0/24' })).toBe(code)
  expect(codeOf(question, {})).toBeUndefined()
})
