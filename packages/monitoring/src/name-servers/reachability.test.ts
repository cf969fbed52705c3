import { REACHABILITY_SETTLE_MS, Reachability } from './reachability.ts'

const V4 = '192.0.2.53'
const V6 = '2001:db8::53'

/** Each phase has the results by address, one sign for each of the vantages a, b and c: `+` passed, `-` failed, `.` none. */
function after(phases: readonly Record<string, string>[], homes = '', phaseMs = REACHABILITY_SETTLE_MS): Reachability {
  const reachability = new Reachability()
  for (const [i, phase] of phases.entries()) {
    const all = Object.entries(phase).map(([address, signs]) => ({
      address,
      homes: [...homes],
      results: new Map([...signs].flatMap((sign, at) => (sign === '.' ? [] : [['abc'[at], sign === '+']]))),
    }))
    for (const now of [i * phaseMs, (i + 1) * phaseMs]) reachability.update(all, now)
  }
  return reachability
}

test.each([
  ['only its own vantage of three reaches it', false, 'a', '+++ +--'],
  ['only its own vantage of two has ever reached it', false, 'a', '+-'],
  ['one of two other vantages loses it', true, 'a', '+++ ++-'],
  ['one of three loses it, and its vantage is unknown', true, '', '+++ ++-'],
  ['two of three have never reached it, and its vantage is unknown', false, '', '+--'],
  ['one of two loses it, and its vantage is unknown', false, '', '++ +-'],
  ['its server behind NAT cannot reach itself', true, '', '-+'],
  ['that server is left alone', true, '', '-+ -.'],
  ['nobody has ever reached it', false, '', '---'],
  ['the only vantage has never reached it', false, '', '-'],
  ['the only vantage is its own, and loses it', false, 'a', '+ -'],
  ['it is an anycast address of all vantages', true, 'ab', '++ +-'],
  ['the results end during its outage', false, 'a', '+- ..'],
  ['only its own vantage is left during its outage', false, 'a', '++ +- +.'],
  ['it answers again', true, 'a', '+- ++'],
])('if %s, an address counts as reachable: %s', (_, expected, homes, phases) => {
  expect(
    after(
      phases.split(' ').map((signs) => ({ [V4]: signs })),
      homes,
    ).of(V4),
  ).toBe(expected)
})

test('short failures do not add up', () => {
  const phases = ['--', '++', '--', '..', '--'].map((signs) => ({ [V4]: signs }))
  expect(after(phases, '', REACHABILITY_SETTLE_MS - 1).of(V4)).toBeUndefined()
})

test('a vantage abstains on a family that it does not seem to have', () => {
  expect(after([{ [V4]: '+++', [V6]: '+--' }], 'a').of(V6)).toBeUndefined()
  expect(after([{ [V4]: '+++', [V6]: '-+-' }]).of(V6)).toBe(true)
  expect(after([{ [V4]: '+--', [V6]: '+++' }]).of(V4)).toBe(true)
  expect(after([{ [V6]: '---', '2001:db8::54': '-+-' }]).of(V6)).toBe(false)
})

test.each([
  ['++ +-', true],
  ['++ +- +.', true],
  ['++ --', false],
  ['+++ +--', false],
  ['+- ++', false],
])('after %s, an address is unreachable on the word of one vantage: %s', (phases, expected) => {
  const all = phases.split(' ').map((signs) => ({ [V4]: signs }))
  expect(after(all, 'a').hasOneWitness(V4)).toBe(expected)
})
