import { BlockViews, createBlock, listBlocks } from '../image/block.ts'
import { BuildCache } from './build-cache.ts'

function blockOf(words: number, value: number) {
  const image = createBlock(words, 3)
  image.words.fill(value)
  image.octets.fill(value)
  return { image }
}

test('keeps only the builds that a compilation asks for, and makes none of them again', () => {
  const first = new BuildCache()
  for (const key of ['a', 'b']) first.take(key, () => blockOf(4, 1))
  const second = new BuildCache(first.kept)
  expect(second.take('a', () => blockOf(4, 2)).image.words[0]).toBe(1)
  const third = new BuildCache(structuredClone(second.kept))
  expect([third.find('a').image.words[0], third.find('b')]).toEqual([1, undefined])
})

test('puts small blocks into a few buffers, each at a cache line, and leaves a large one where it is', () => {
  const cache = new BuildCache()
  const large = blockOf(1 << 20, 9)
  const small = Array.from({ length: 1000 }, (_, i) => cache.keep(`${i}`, blockOf(50, i)).image)
  expect(cache.keep('large', large).image).toBe(large.image)
  const list = listBlocks(small)
  expect(list.buffers.length).toBeLessThan(12)
  const blocks = new BlockViews(list)
  const read = small.map((_, i) => [blocks.at(i).words[49], blocks.at(i).octets[2], blocks.at(i).words.byteOffset % 64])
  expect(read).toEqual(small.map((_, i) => [i, i % 256, 0]))
})
