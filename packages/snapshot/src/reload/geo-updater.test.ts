import type { MapRule } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { Value } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import type { Compiled } from '../compile/compiled.ts'
import { followNetworks } from './geo-updater.ts'

const START = Date.parse('2026-12-01T00:00Z')
const MINUTE = 60_000
const clock = new TestClock(START)

/** Client maps that are compiled at the present time, or that fail to compile. */
class Files extends Value<Compiled> {
  readonly madeAfter: number[] = []
  isUsable = true

  async compileDatabases(): Promise<boolean> {
    this.madeAfter.push((clock.wallMs() - START) / MINUTE)
    const { geography } = this.current
    if (this.isUsable) this.set({ ...this.current, geography: { ...geography, madeAt: clock.wallMs() } })
    return this.isUsable
  }
}

test('client maps are compiled again shortly before and when an entry of geo.networks expires, also after 30 days', async () => {
  const { prefix } = readPrefix('10.20.0.0/16')!
  const ending = (minutes: number, comment: string): MapRule => {
    const until = START + minutes * MINUTE
    return { prefix, sites: [0], comment, until, endsSoonFrom: until - MINUTE }
  }
  const rules = [ending(10, 'office move'), ending(30 * 24 * 60, ''), { prefix, sites: [0], comment: 'stays' }]
  const files = new Files({ configuration: { geo: { rules } }, geography: { madeAt: START } } as unknown as Compiled)
  const messages: string[] = []
  const log = { info: (_: object, message: string) => messages.push(message), warn: () => 0, error: () => 0 }
  followNetworks(files, () => files.compileDatabases(), { clock, log })
  await clock.advance(9.5 * MINUTE)
  expect([files.madeAfter, messages]).toEqual([[9], []])
  files.isUsable = false
  await clock.advance(MINUTE)
  files.isUsable = true
  await clock.advance(31 * 24 * 60 * MINUTE)
  expect(files.madeAfter).toEqual([9, 10, 11, 30 * 24 * 60 - 1, 30 * 24 * 60])
  expect(messages).toEqual([
    'network 10.20.0.0/16 expired: the geo databases locate its clients again (office move)',
    'network 10.20.0.0/16 expired: the geo databases locate its clients again',
  ])
  expect(clock.pending).toBe(0)
})
