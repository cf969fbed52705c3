import { makeProbeTarget, TargetState } from '@windrose/health'
import { TCP } from '../testing/fleet.ts'
import { NamedVantages } from './named-vantages.ts'

const DETAILS = { never: { isUp: false, hasFailed: true }, blind: { isUp: false } }

/**
 * Returns a function that counts at a time. `up never silent` are the results of the vantages a, b and c. Each also reaches `other`,
 * and the one that is `behind` has another configuration.
 */
function open({ vantages = 'all', verdict = 'none', address = '192.0.2.1', other = '192.0.2.2' } = {}) {
  const targets = [address, other].map((host) =>
    makeProbeTarget(host, host.includes(':') ? 'ipv6' : 'ipv4', { ...TCP, vantages }),
  )
  const named = new NamedVantages()
  return (text, now) => {
    const words = text.split(' ')
    const heard = words.map((word, key) => ({
      key,
      vantage: 'abc'[key],
      states: Uint8Array.of(TargetState[word] ?? TargetState.none, TargetState.up),
    }))
    const evidence = {
      targets,
      detailsOf: (key) => () => DETAILS[words[key]],
      hasSameTargets: (key) => words[key] !== 'behind',
      verdictsOn: () => [TargetState[verdict]],
      now,
    }
    named.see(heard, evidence)
    const voters = heard.map((peer) => ({ ...peer, states: named.votesOf(peer) }))
    return Object.keys(TargetState)[named.count(voters, new Uint8Array(2), evidence).global[0]]
  }
}

test.each([
  ['up never never', {}, 'none down down'],
  ['up never', {}, 'none down down'],
  ['up up never', {}, 'up up up'],
  ['never never never', {}, 'none none none'],
  ['up silent silent', {}, 'none none up'],
  ['up blind blind', {}, 'up up up'],
  ['up behind behind', {}, 'up up up'],
  ['up never never', { verdict: 'up' }, 'up down down'],
  ['up never never', { verdict: 'down' }, 'down down down'],
  ['up down down', { vantages: ['a'] }, 'up up up'],
  ['down up up', { vantages: ['a'] }, 'down down down'],
  ['never up up', { vantages: ['a'] }, 'none none none'],
  ['up never up', { vantages: ['a', 'b'] }, 'none down down'],
  ['up never never', { address: '2001:db8::1' }, 'up up up'],
  ['up never never', { other: '2001:db8::2' }, 'up up up'],
  ['up never never', { address: '2001:db8::1', other: '2001:db8::2' }, 'none down down'],
])(
  'the results "%s" with %j count as "%s": at once, after two more probes, and in the end',
  (text, options, counted) => {
    const count = open(options)
    expect([0, 6000, 60_000].map((now) => count(text, now)).join(' ')).toBe(counted)
  },
)

test('the time for another probe begins when the first vantage reaches an address', () => {
  const count = open()
  count('never never never', 0)
  expect([count('up never never', 60_000), count('up up never', 61_000)]).toEqual(['none', 'up'])
})

test('an address stays down when the only vantage that reaches it loses its result', () => {
  const count = open()
  count('up never never', 0)
  expect(count('silent never never', 60_000)).toBe('down')
})
