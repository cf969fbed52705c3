import { readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { composeMmdb } from './compose-mmdb.ts'
import type { MmdbRecord, MmdbValue } from './data.ts'
import { compilePath, type FieldPath, FieldReader } from './field-reader.ts'
import { MmdbReader } from './maxmind-reader.ts'
import { fieldAt, toNumber } from './schema.ts'
import { dataStart, type SearchTree } from './search-tree.ts'

/** The fields of a file with the given record, written after other records that it may point into. */
function open(record: MmdbRecord): { fields: FieldReader; offset: number; decoded: unknown } {
  const entries = [record].map((written) => ({ prefix: readPrefix('192.0.2.0/24')!.prefix, record: written }))
  const content = { databaseType: 'x', buildEpoch: 1, ipVersion: 4, recordSize: 24, entries } as const
  const octets = Buffer.from(composeMmdb(content))
  const reader = new MmdbReader(octets)
  const { nodeCount, recordSize, ipVersion } = reader.metadata
  const tree: SearchTree = { octets, nodeCount, recordSize, ipVersion }
  return { fields: new FieldReader(tree), offset: dataStart(tree), decoded: reader.getWithPrefixLength('192.0.2.1')[0] }
}

const key = fc.constantFrom('a', 'bc', 'latitude', 'country', 'iso_code', 'a longer key than 29 octets take')
const leaf: fc.Arbitrary<MmdbValue> = fc.oneof(
  fc.stringMatching(/^[A-Z]{0,3}$/),
  fc.constantFrom('', ' ', '12.5', '-3', 'x'.repeat(400)),
  fc.integer(),
  fc.nat(),
  fc.double({ noNaN: true, noDefaultInfinity: true }),
  fc.boolean(),
)
const { record } = fc.letrec<{ value: MmdbValue; record: MmdbRecord }>((tie) => ({
  value: fc.oneof({ maxDepth: 2 }, leaf, tie('record'), fc.array(tie('value'), { maxLength: 3 })),
  record: fc.dictionary(key, tie('value'), { maxKeys: 4, noNullPrototype: true }),
}))
const path: fc.Arbitrary<FieldPath> = fc.array(fc.oneof(key, fc.nat(2)), { minLength: 1, maxLength: 4 })

/** Every path into the value. */
function pathsInto(value: MmdbValue, before: FieldPath = []): FieldPath[] {
  if (typeof value !== 'object') return [before]
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value)
  return steps.flatMap((step) => pathsInto(fieldAt(value, [step]) as MmdbValue, [...before, step]))
}

test('reading a single field gives what the library decodes there, for any record and path', async () => {
  await fc.assert(
    fc.property(record, fc.array(path, { maxLength: 4 }), (drawn, others) => {
      const { fields, offset, decoded } = open(drawn)
      const paths = [...pathsInto(drawn), ...others]
      const expected = paths.map((fieldPath) => ownFieldAt(decoded, fieldPath))
      expect(paths.map((fieldPath) => fields.number(offset, compilePath(fieldPath)))).toEqual(expected.map(toNumber))
      expect(paths.map((fieldPath) => fields.string(offset, compilePath(fieldPath)))).toEqual(
        expected.map((value) => (typeof value === 'string' ? value : '')),
      )
    }),
  )
})

/** Like fieldAt, but numbers index only lists, as in the file. */
function ownFieldAt(value: unknown, [step, ...rest]: FieldPath): unknown {
  if (step === undefined) return value
  if (typeof value !== 'object' || value === null || Array.isArray(value) !== (typeof step === 'number'))
    return undefined
  return Object.hasOwn(value, step) ? ownFieldAt((value as Record<string | number, unknown>)[step], rest) : undefined
}

test('reading damaged data ends without a result', async () => {
  const octets = fc.uint8Array({ minLength: 1, maxLength: 64 })
  await fc.assert(
    fc.property(octets, path, (data, fieldPath) => {
      const tree: SearchTree = { octets: data, nodeCount: 0, recordSize: 24, ipVersion: 4 }
      try {
        new FieldReader(tree).number(0, compilePath(fieldPath))
        new FieldReader(tree).string(0, compilePath(fieldPath))
      } catch (error) {
        expect(error).toBeInstanceOf(RangeError)
      }
    }),
  )
})
