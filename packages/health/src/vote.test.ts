import fc from 'fast-check'
import { packWords, unpackWords, Word } from './target-state.ts'
import { countVotes, type Voice, vantageView } from './vote.ts'

const LETTERS = ['?', 'U', 'D', 'F']
const wordsOf = (text: string): Uint8Array => Uint8Array.from(text, (letter) => LETTERS.indexOf(letter))
const textOf = (words: Uint8Array): string => [...words].map((word) => LETTERS[word]).join('')

/** `ams:UD ord:DD`: the vantage of each witness, and its state for each target. */
function vote(text: string, eyes = '?'): string {
  const voices = text.split(' ').flatMap((one): Voice[] => {
    const [vantage = '', words = ''] = one.split(':')
    return words === '' ? [] : [{ vantage, words: wordsOf(words) }]
  })
  const { global, basis } = countVotes(voices, wordsOf(eyes.padEnd(voices[0]?.words.length ?? 1, '?')))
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
])('%s', (_, voices, expected) => {
  expect(vote(voices)).toBe(expected)
})

test('witnesses that say the same are not counted again, and one that says something else is', () => {
  const [ams, ord, sin] = ['UU', 'UD', 'UU'].map(wordsOf) as [Uint8Array, Uint8Array, Uint8Array]
  const count = (last: Uint8Array) =>
    countVotes(
      [ams, ord, last].map((words, i) => ({ vantage: `v${i}`, words })),
      wordsOf('??'),
    ).global
  const global = count(sin)
  expect(textOf(global)).toBe('UU')
  expect(count(sin)).toBe(global)
  expect(textOf(count(wordsOf('UD')))).toBe('UD')
})

test('when no other witness reports, this server uses its own checks', () => {
  expect(vote('', 'UD')).toBe('UD own')
  expect(vote('ams:??', 'UD')).toBe('UD own')
})

test('a server that sees nothing up does not trust its own checks', () => {
  expect(vote('', 'DD')).toBe('?? nobody')
})

test('in the view of a vantage, targets that it does not check have the common result', () => {
  const votes = countVotes([{ vantage: 'ams', words: wordsOf('D?') }], wordsOf('??'))
  expect(textOf(vantageView(votes, 'ams', wordsOf('UU')))).toBe('DU')
})

test('the order of the witnesses makes no difference', () => {
  const voice = fc.record({
    vantage: fc.constantFrom('ams', 'ord', 'sin'),
    words: fc.array(fc.nat(3), { minLength: 5, maxLength: 5 }).map((words) => Uint8Array.from(words)),
  })
  fc.assert(
    fc.property(fc.array(voice), fc.gen(), (voices, draw) => {
      const shuffled = [...voices].sort(() => draw(fc.nat, 1) - 0.5)
      const eyes = new Uint8Array(5)
      expect(countVotes(shuffled, eyes).global).toEqual(countVotes(voices, eyes).global)
    }),
  )
})

test('packed states can be unpacked, and a text of another length is refused', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(3), { maxLength: 50 }), (words) => {
      const packed = packWords(Uint8Array.from(words))
      expect([...unpackWords(packed, words.length)!]).toEqual(words)
      expect(unpackWords(packed, words.length + 4)).toBeUndefined()
    }),
  )
  expect(packWords(new Uint8Array(10_000).fill(Word.up)).length).toBeLessThan(3400)
})
