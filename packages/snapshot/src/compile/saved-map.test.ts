import assert from 'node:assert'
import fc from 'fast-check'
import { composeSavedMaps, readSavedMaps } from './saved-map.ts'

const numbers = fc.array(fc.nat())
const record = (fields) => fc.record(fields, { noNullPrototype: true })
const classes = fc.array(record({ rule: fc.integer(), view: fc.nat(), sites: numbers, areas: numbers }))
const maps = fc.tuple(fc.uint32Array(), fc.uint32Array(), fc.nat(5)).chain(([world, surroundings, districts]) => {
  const classOf = fc.uint32Array({ minLength: districts, maxLength: districts })
  return record({
    maps: fc.array(
      record({
        key: fc.string(),
        world: fc.constant(world),
        surroundings: fc.constant(surroundings),
        classOf,
        classes,
      }),
      {
        minLength: 1,
        maxLength: 3,
      },
    ),
    specs: fc.array(fc.string()),
    databases: fc.array(record({ file: fc.string({ unit: 'binary' }), type: fc.constant('two\nlines') })),
  })
})

async function fileOf(saved) {
  const pieces = []
  const { octets, write } = composeSavedMaps(saved, 'build', 'key')
  await write({ writeFile: (piece) => pieces.push(piece) })
  assert.equal(Buffer.concat(pieces).length, octets)
  return Buffer.concat(pieces)
}

const read = (file, build = 'build', key = 'key') =>
  readSavedMaps({ readRegularFile: () => file }, { path: '', build }, key)

test('a saved map is read back into shared memory, but not by another build or under another key', () =>
  fc.assert(
    fc.property(maps, async (saved) => {
      const file = await fileOf(saved)
      assert.deepEqual(read(file), saved)
      assert(read(file).maps[0].world.buffer instanceof SharedArrayBuffer)
      assert.equal(read(file, 'other') ?? read(file, 'build', 'other'), undefined)
    }),
  ))

test('a file that is cut short, has a flipped bit or has more octets is not used', () =>
  fc.assert(
    fc.property(maps, fc.nat(), fc.nat(7), fc.uint8Array({ minLength: 1 }), async (saved, place, bit, noise) => {
      const file = await fileOf(saved)
      const at = place % file.length
      const flipped = file.map((octet, i) => (i === at ? octet ^ (1 << bit) : octet))
      for (const damaged of [file.subarray(0, at), flipped, Buffer.concat([file, noise]), noise, Buffer.of()])
        assert.equal(read(damaged), undefined)
    }),
  ))
