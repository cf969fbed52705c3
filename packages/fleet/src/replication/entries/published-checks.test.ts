import { createTargetList } from '@windrose/health'
import { AGENT_PARTS } from '@windrose/store'
import { TCP } from '../../testing/fleet.ts'
import { readPublishedChecks, toPublishedChecks } from './published-checks.ts'

function publish(count, place = {}) {
  const checks = [TCP, { ...TCP, name: 'other', port: 81 }]
  const targets = Array.from({ length: count }, (_, i) => ({
    id: i.toString(16).padStart(32, '0'),
    address: `198.18.${i >> 9}.${(i >> 1) & 255}`,
    family: 'ipv4',
    check: checks[i & 1],
    ...place,
  }))
  const list = createTargetList(targets.map(({ id }) => id))
  return { targets, list, text: JSON.stringify(toPublishedChecks(list, targets)) }
}

test('each check is published once, and targets have its position', () => {
  const { targets, list, text } = publish(4)
  expect(JSON.parse(text)).toEqual({
    list: list.hash,
    targets: targets.map((target, i) => ({ ...target, check: i & 1 })),
    checks: [targets[0].check, targets[1].check],
  })
})

test('the targets of 65,000 endpoints with two checks fit into their part, and are read back whole', () => {
  const { targets, list, text } = publish(130_000)
  expect(text.length).toBeLessThan(AGENT_PARTS.checks.maxOctets)
  const read = readPublishedChecks(JSON.parse(text))
  expect(read.list.hash).toBe(list.hash)
  expect(JSON.stringify(read.targets) === JSON.stringify(targets)).toBe(true)
})

test('pools are left out only if the targets would not fit into their part with them', () => {
  const texts = [60_000, 130_000].map((count) => publish(count, { site: 'frankfurt', pool: 'abcdef' }).text)
  expect(texts.map((text) => text.includes('"pool"'))).toEqual([true, false])
  expect(Math.max(...texts.map(({ length }) => length))).toBeLessThan(AGENT_PARTS.checks.maxOctets)
})

test('the check of an application is read back, but has no type for a reader that takes no turns', () => {
  const target = { id: 'a', address: '192.0.2.1', family: 'ipv4', check: { ...TCP, application: 'shop' } }
  const part = toPublishedChecks(createTargetList(['a']), [target])
  expect([part.checks[0].type, readPublishedChecks(part).targets]).toEqual([undefined, [target]])
})
