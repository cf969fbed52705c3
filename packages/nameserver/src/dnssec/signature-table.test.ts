import { createSignatures, SignatureTable, validity } from './signature-table.ts'

const NOW = 1_800_000_000
const { inception, expiration } = validity(NOW)
const signatureOf = (seed) => Int32Array.from({ length: 64 }, (_, i) => Math.imul(i + 1, seed))

test('a signature of several pieces is found whole, also in a larger table', () => {
  const small = createSignatures(1)
  new SignatureTable(small).keep(1, 2, signatureOf(77), inception, expiration)
  const table = new SignatureTable(createSignatures(10_000, small))
  expect(table.find(1, 2, NOW, 4)).toBe(true)
  expect(table.signature.subarray(0, 64)).toEqual(signatureOf(77))
})

test('pieces of two signatures of one RRset are not put together', () => {
  const table = new SignatureTable(createSignatures(1))
  table.keep(1, 2, signatureOf(77), inception, expiration)
  // Another thread has written only its first piece so far.
  table.keep(1, 2, signatureOf(99).subarray(0, 16), inception, expiration)
  expect(table.find(1, 2, NOW, 4)).toBe(false)
})
