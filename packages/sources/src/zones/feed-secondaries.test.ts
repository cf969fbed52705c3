import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { sourceAddress } from './source-address.ts'

const ZONE_WITH_COPY = `${CONFIG}    secondaries: { allow: [192.0.2.0/24] }\n`
const CHANGED = ZONE_WITH_COPY.replace('192.0.2.4', '192.0.2.5')

test('servers with a common store use the same serial for the same content, however often each has changed', async () => {
  const clock = new TestClock()
  const memory = new SharedMemory()
  const first = await openFixture(ZONE_WITH_COPY, { memory, clock })
  const other = await openFixture(ZONE_WITH_COPY, { memory, clock, name: 'ns2' })
  const serialOf = ({ served }: ServerFixture): number => served.current.compiled.copies[0]!.serial
  const serials = [serialOf(first)]
  for (const config of [CHANGED, ZONE_WITH_COPY]) {
    first.writeConfig(config)
    await first.reloader.reload('api')
    serials.push(serialOf(first))
  }
  expect(serials).toEqual([...new Set(serials)].toSorted())
  while (serialOf(other) !== serialOf(first)) await clock.advance(500)
  expect(serialOf(first)).toBeGreaterThanOrEqual(serials.at(-1)!)
  await first.close()
  await other.close()
})

test('NOTIFY leaves from the first address that reaches the secondary: a loopback address reaches only its own machine', () => {
  const at = (address: string) => ({ address, family: 4, port: 53 }) as const
  const listen = [at('0.0.0.0'), at('127.0.0.1')]
  expect(sourceAddress([...listen, at('192.0.2.53')], at('198.51.100.7'))).toBe('192.0.2.53')
  expect(sourceAddress(listen, at('198.51.100.7'))).toBeUndefined()
  expect(sourceAddress(listen, at('127.0.0.2'))).toBe('127.0.0.1')
})
