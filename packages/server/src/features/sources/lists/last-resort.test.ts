import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../../../system/src/testing/test-clock.ts'
import { CONFIG, openFixture, type ServerFixture } from '../../../testing/server.ts'

let server: ServerFixture
afterEach(() => server.close())

test.each([
  ['198.51.100.1', '2001:db8::1', '192.0.2.1'],
  ['2001:db8::9', '192.0.2.1', '2001:db8::1'],
])('lapsed %s is a last resort while only the other address family is up', async (address, otherFamily, sameFamily) => {
  const clock = new TestClock()
  server = await openFixture(CONFIG, { clock })
  const lists = new Map([['web', [{ address }]]])
  await server.sources.replace({ source: 'asg', site: 'fra', author: 'me', lists, forMs: 10_000 })
  for (const one of [address, otherFamily]) await server.report(one, Verdict.up)
  await clock.advance(12_000)
  expect(server.sources.registry.current).toMatchObject([{ address }])
  await server.report(sameFamily, Verdict.up)
  await clock.advance(1000)
  expect(server.sources.registry.current).toEqual([])
})
