import { Verdict } from '@windrose/steering'
import { openFixture, startAgain } from '../testing/server.ts'

test('a server that knows the health of its endpoints is not ready until it answers queries', async () => {
  const fixture = await openFixture()
  await fixture.report('192.0.2.1', Verdict.up)
  const { fleet, readiness, lifecycle } = startAgain(fixture)
  fleet.step()
  expect(readiness.waitingFor()).toEqual(['DNS: not answering queries yet'])
  await lifecycle.stop()
  await fixture.close()
})
