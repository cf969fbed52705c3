import { readTsigKey } from '@windrose/config'
import { Algorithm, type Name, readName } from '@windrose/dns'
import { makeZoneKey, readZoneKey, toKeyFileTexts } from '../../packages/dnssec/src/zone-key.ts'
import { signingOf } from '../../packages/dnssec/src/zone-signing.ts'
import { mutated, seededRandom } from '../support/mutations.ts'

/** As in inputs.test.ts. */
const INPUTS = Number(process.env['FUZZ_INPUTS'] ?? 100)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)

test.each([Algorithm.ECDSAP256SHA256, Algorithm.ED25519])(
  'any key file of algorithm %d is refused with a reason, or the zone can be signed with it',
  (algorithm) => {
    const random = seededRandom(SEED)
    const apex = readName('example.') as Name
    const key = makeZoneKey(apex, algorithm, { Created: 1, Publish: 1, Activate: 1 })
    const { publicText, privateText } = toKeyFileTexts(key)
    for (let i = 0; i < INPUTS; i++) {
      const texts =
        i % 2 === 0 ? [mutated(publicText, random), privateText] : [publicText, mutated(privateText, random)]
      const read = readZoneKey(key.name, texts[0]!, texts[1]!)
      if ('problem' in read) expect(read.problem).toMatch(/\w/)
      else expect(signingOf(apex, [{ ...read, times: {} }], 2)?.records).toHaveLength(read.isEntry ? 3 : 1)
    }
  },
)

test('any TSIG key file is refused with a reason, or has a name and a secret', () => {
  const random = seededRandom(SEED)
  for (let i = 0; i < 10 * INPUTS; i++) {
    const text = mutated('key "fleet" {\n  algorithm hmac-sha256;\n  secret "c2VjcmV0";\n};\n', random)
    const read = readTsigKey(text)
    if ('problem' in read) expect(read.problem).toMatch(/\w/)
    else expect([read.name.length > 1, read.secret.length > 0]).toEqual([true, true])
  }
})
