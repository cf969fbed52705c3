import { dataViewOf } from '../exchange.ts'
import { siphash } from './siphash.ts'

test('SipHash matches the vectors of its authors, for every length of the last word', () => {
  const key = Uint8Array.from({ length: 16 }, (_, i) => i)
  const message = Uint8Array.from({ length: 16 }, (_, i) => i)
  const out = new DataView(new ArrayBuffer(8))
  const hashes = [0, 1, 7, 8, 15].map((length) => {
    siphash(dataViewOf(message), length, dataViewOf(key), out, 0)
    return out.getBigUint64(0, true).toString(16)
  })
  // From the paper's appendix A, and the vectors of the reference program.
  expect(hashes).toEqual([
    '726fdb47dd0e0e31',
    '74f839c593dc67fd',
    'ab0200f58b01d137',
    '93f5f5799a932462',
    'a129ca6149be45e5',
  ])
})
