import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { formatTokenList, mergeTokenLists, parseTokenList, tokenIdOf } from './token-list.ts'

const hash = fc.constantFrom(...'abcd').map((digit) => digit.repeat(64))
const token = fc.record({ name: fc.constantFrom('a', 'b', '# revoked', 'no'), role: fc.constant('read'), sha256: hash })
const list = fc
  .record({ tokens: fc.array(token), revoked: fc.array(hash.map(tokenIdOf)) })
  .map((drawn) => mergeTokenLists([drawn]))

test('a list of tokens is read as it was printed', async () => {
  await fc.assert(fc.property(list, (drawn) => void expect(parseTokenList('f', formatTokenList(drawn))).toEqual(drawn)))
})

test('a merge has no revoked token, and loses a name only with a revocation or to a token with the same hash', async () => {
  await fc.assert(
    fc.property(list, list, (a, b) => {
      const { tokens } = mergeTokenLists([a, b])
      const isRevoked = ({ sha256 }) => [...a.revoked, ...b.revoked].includes(tokenIdOf(sha256))
      expect(tokens.filter(isRevoked)).toEqual([])
      for (const kept of [...a.tokens, ...b.tokens].filter((candidate) => !isRevoked(candidate)))
        expect(tokens.some(({ name, sha256 }) => name === kept.name || sha256 === kept.sha256)).toBe(true)
    }),
  )
})

test('any text is a list of tokens, or is refused with a message', async () => {
  const piece = fc.oneof(
    fc.constantFrom('# revoked ', 'a'.repeat(16), '\n', 'a: ', '{ role: read, sha256: ', '}'),
    fc.string(),
  )
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      try {
        return parseTokenList('f', pieces.join('')).revoked.every((id) => /^[\da-f]{16}$/.test(id))
      } catch (error) {
        return error instanceof CommandFailure
      }
    }),
  )
})
