import fc from 'fast-check'
import { packStates, TargetState, unpackStates } from './target-state.ts'
import { countVotes, type Vote, vantageView } from './vote.ts'

const LETTERS = ['?', 'U', 'D', 'F']
const statesOf = (text: string): Uint8Array => Uint8Array.from(text, (letter) => LETTERS.indexOf(letter))
const textOf = (states: Uint8Array): string => [...states].map((state) => LETTERS[state]).join('')

/** `ams:UD ord:DD`: the vantage of each reporter, and its state for each target. */
function vote(text: string, own = '?'): string {
  const votes = text.split(' ').flatMap((word): Vote[] => {
    const [vantage = '', states = ''] = word.split(':')
    return states === '' ? [] : [{ vantage, states: statesOf(states) }]
  })
  const { global, basis } = countVotes(votes, statesOf(own.padEnd(votes[0]?.states.length ?? 1, '?')))
  return `${textOf(global)} ${basis}`
}

test.each([
  ['up needs more than half of the vantages', 'ams:U ord:U sin:D', 'U witnesses'],
  ['a tie is down', 'ams:U ord:D', 'D witnesses'],
  ['two of three vantages decide that a target is down', 'ams:U ord:D sin:D', 'D witnesses'],
  ['a vantage without a result does not count', 'ams:U ord:? sin:?', 'U witnesses'],
  ['a vantage has one vote, however many witnesses it has', 'ams:D ams:D ams:D ord:U sin:U', 'U witnesses'],
  ['witnesses of one vantage are counted first, and a tie among them is down', 'ams:U ams:D ord:U', 'D witnesses'],
  ['one of three vantages that starts to fail cannot change the verdict', 'ams:F ord:U sin:U', 'U witnesses'],
  ['one of two vantages that starts to fail can change the verdict: a tie is down', 'ams:F ord:U', 'F witnesses'],
  ['two of three vantages that start to fail can change the verdict', 'ams:F ord:F sin:U', 'F witnesses'],
])('%s', (_, votes, expected) => {
  expect(vote(votes)).toBe(expected)
})

test('reporters that repeat their vote are not counted again, and one that changes it is', () => {
  const [ams, ord, sin] = ['UU', 'UD', 'UU'].map(statesOf) as [Uint8Array, Uint8Array, Uint8Array]
  const count = (last: Uint8Array) =>
    countVotes(
      [ams, ord, last].map((states, i) => ({ vantage: `v${i}`, states })),
      statesOf('??'),
    ).global
  const global = count(sin)
  expect(textOf(global)).toBe('UU')
  expect(count(sin)).toBe(global)
  expect(textOf(count(statesOf('UD')))).toBe('UD')
})

test('when no other reporter reports, this server uses its own checks', () => {
  expect(vote('', 'UD')).toBe('UD own')
  expect(vote('ams:??', 'UD')).toBe('UD own')
})

test('a server that sees nothing up does not trust its own checks', () => {
  expect(vote('', 'DD')).toBe('?? nobody')
})

test('in the view of a vantage, targets that it does not check have the common result', () => {
  const votes = countVotes([{ vantage: 'ams', states: statesOf('D?') }], statesOf('??'))
  expect(textOf(vantageView(votes, 'ams', statesOf('UU')))).toBe('DU')
})

test('the order of the reporters makes no difference', async () => {
  const vote = fc.record({
    vantage: fc.constantFrom('ams', 'ord', 'sin'),
    states: fc.array(fc.nat(3), { minLength: 5, maxLength: 5 }).map((states) => Uint8Array.from(states)),
  })
  await fc.assert(
    fc.property(fc.array(vote), fc.gen(), (votes, draw) => {
      const shuffled = [...votes].sort(() => draw(fc.nat, 1) - 0.5)
      const states = new Uint8Array(5)
      expect(countVotes(shuffled, states).global).toEqual(countVotes(votes, states).global)
    }),
  )
})

test('packed states can be unpacked, and a text of another length is refused', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(3), { maxLength: 50 }), (states) => {
      const packed = packStates(Uint8Array.from(states))
      expect([...unpackStates(packed, states.length)!]).toEqual(states)
      expect(unpackStates(packed, states.length + 4)).toBeUndefined()
    }),
  )
  expect(packStates(new Uint8Array(10_000).fill(TargetState.up)).length).toBeLessThan(3400)
})
