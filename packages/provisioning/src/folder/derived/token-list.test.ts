import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { formatTokenList, idOf, mergeTokens, parseTokenList } from './token-list.ts'

const hash = fc.constantFrom(...'abcd').map((digit) => digit.repeat(64))
const token = fc.record({ name: fc.constantFrom('a', 'b', '# revoked', 'no'), role: fc.constant('read'), sha256: hash })
const list = fc.record({ tokens: fc.array(token), revoked: fc.array(hash.map(idOf)) }).map((one) => mergeTokens([one]))

test('a list of tokens is read as it was printed', async () => {
  await fc.assert(fc.property(list, (one) => void expect(parseTokenList('f', formatTokenList(one))).toEqual(one)))
})

test('a merge has no revoked token, and loses a name only with a revocation or to a token with the same hash', async () => {
  await fc.assert(
    fc.property(list, list, (a, b) => {
      const { tokens } = mergeTokens([a, b])
      const isRevoked = ({ sha256 }) => [...a.revoked, ...b.revoked].includes(idOf(sha256))
      expect(tokens.filter(isRevoked)).toEqual([])
      for (const one of [...a.tokens, ...b.tokens].filter((one) => !isRevoked(one)))
        expect(tokens.some(({ name, sha256 }) => name === one.name || sha256 === one.sha256)).toBe(true)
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
