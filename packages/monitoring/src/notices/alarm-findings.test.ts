import { AlarmFindings } from './alarm-findings.ts'
import { ToldHarms } from './told-harms.ts'

test("the page of an unreliable pool still speaks for the share when the pool's problem has ended", () => {
  const alarms = [{ kind: 'requests_failing', service: 'web', pools: ['web/fra'] }]
  const pool = { kind: 'pool_unreliable', finding: { key: 'pool', service: 'web', clients: 'web/fra', isDue: true } }
  const findings = new AlarmFindings()
  findings.join(alarms, [pool])
  expect(findings.join(alarms, [])[0].finding.sameAs).toContain('pool')
  findings.join([], [])
  expect(findings.join(alarms, [])[0].finding.sameAs).not.toContain('pool')
})

test('an open page about flapping speaks for a failed share, but not for answers that fail for good', () => {
  const told = new ToldHarms()
  told.tell(['loop'], ['loop'], 0)
  for (let now = 0; now <= 600_000; now += 10_000)
    told.see([{ key: 'loop', isOver: now % 30_000 > 0 }], now, { isOpen: true, isSettled: true, canSend: true })
  expect([told.covers('loop', 600_000, true), told.covers('loop', 600_000)]).toEqual([true, false])
  expect(told.covers('loop', 800_000, true)).toBe(false)
})
