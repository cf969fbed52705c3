import { startFeatures } from '@windrose/server'
import { CONFIG, openFixture, startAgain } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { realClock } from '@windrose/system'
import { SharedMemory } from '../../store/src/testing/memory-store.ts'
import { settled } from '../../store/src/testing/world.ts'
import { Lifecycle } from './lifecycle.ts'

test('a server that knows the health of its endpoints is not ready until it answers queries', async () => {
  const fixture = await openFixture()
  await fixture.report('192.0.2.1', Verdict.up)
  const { fleet, readiness, lifecycle } = startAgain(fixture)
  fleet.step()
  expect(readiness.waitingFor()).toEqual(['DNS: not answering queries yet'])
  await lifecycle.stop()
  await fixture.close()
})

test('a new process writes to the stores once it has told the old one to end, without waiting for the state', async () => {
  const memory = new SharedMemory()
  const old = await openFixture(CONFIG, { memory, clock: { ...realClock, every: () => () => undefined } })
  const startOfWriter = async () => {
    await settled()
    return JSON.parse(String(memory.values.get('server:fra/ns1'))).start
  }
  const before = await startOfWriter()
  const host = { ...old.host, process: { ...old.host.process, startedAt: before + 1000 } }
  const lifecycle = new Lifecycle(host.clock, false)
  const { log, self, configFile } = old
  const { compiled } = old.served.current
  const { run } = startFeatures({ host, lifecycle, log, self, compiled, configFile, inherited: old.fleet.state })
  const during = await startOfWriter()
  void old.lifecycle.leave()
  const oldOwnsEntry = old.lifecycle.ownsEntry
  run.takeEntry()
  await old.fleet.beat()
  const after = await startOfWriter()
  await lifecycle.stop()
  await old.close()
  expect([during, oldOwnsEntry, after]).toEqual([before, false, before + 1000])
})
