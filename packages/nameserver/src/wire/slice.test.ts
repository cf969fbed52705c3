import assert from 'node:assert'
import { dataViewOf } from '../exchange.ts'
import { copyOctets } from './slice.ts'

test('a range of any length is copied, and no octet outside it is read or written', () => {
  for (let length = 0; length <= 70; length++) {
    const from = Uint8Array.from({ length }, (_, i) => i + 1)
    const out = new Uint8Array(3 + length + 3).fill(0xee)
    assert.strictEqual(copyOctets(dataViewOf(from), 0, length, dataViewOf(out), 3), 3 + length)
    assert.deepStrictEqual([...out], [0xee, 0xee, 0xee, ...from, 0xee, 0xee, 0xee])
  }
})
