import assert from 'node:assert/strict'
import fc from 'fast-check'
import { formatRow, readBlockRow, readRow, serviceOfLine } from './row-lines.ts'

const DAY = Date.parse('2026-03-09')
const name = fc.stringMatching(/^[\w.*-]{1,20}$/)
const ms = fc.nat(86_400_000)
const listOf = (...fields) => fc.array(fc.tuple(...fields), { maxLength: 3 })
const sites = fc.uniqueArray(fc.tuple(name, ms, ms), { selector: ([site]) => site, maxLength: 3 })
const losses = listOf(fc.option(name), fc.option(name), fc.nat(86_400), fc.nat(86_400), ms)
const anyLine = fc.tuple(name, fc.option(name), fc.tuple(ms, ms, ms, ms), sites, losses).map(JSON.stringify)

test('reading and printing a line does not change it', async () => {
  await fc.assert(
    fc.property(anyLine, (line) => {
      const row = readBlockRow(line, DAY)
      assert.deepEqual([formatRow(row, DAY), serviceOfLine(line)], [line, row.service])
    }),
  )
})

const anyBlocks = fc
  .tuple(
    fc.uniqueArray(fc.nat(8639), { minLength: 1, maxLength: 4 }),
    fc.tuple(
      ms,
      ms,
      ms,
      ms,
      ms.map((time) => time + 1),
    ),
    sites,
  )
  .map(([slots, totals, bySite]) =>
    slots.sort((a, b) => a - b).map((slot) => [10 * slot, 10 * slot + 10, totals, bySite, []]),
  )
const lineWith = (blocks) => JSON.stringify(['web', null, [0, 0, 0, 0], [], [], blocks])

test('a printed line keeps its blocks, and begins with their sums', async () => {
  await fc.assert(
    fc.property(anyBlocks, (blocks) => {
      const line = formatRow(readBlockRow(lineWith(blocks), DAY), DAY)
      const [, , totals, , , printed] = JSON.parse(line)
      assert.deepEqual([totals, printed], [blocks[0][2].map((time) => time * blocks.length), blocks])
      assert.equal(readRow(line, DAY).tally.lastResortMs, totals[4])
    }),
  )
})

test('blocks with any value replaced are refused, or lie in order within their day', async () => {
  await fc.assert(
    fc.property(anyBlocks, fc.nat(40), fc.oneof(fc.json(), fc.nat(90_000)), (blocks, position, other) => {
      let i = 0
      const changed = lineWith(blocks).replace(/[^,[\]]+/g, (value) => (i++ === position ? other : value))
      const times = readBlockRow(changed, DAY)?.blocks.flatMap(({ from, to }) => [from, to]) ?? []
      assert.ok(times.every((time, k) => time % 10_000 === 0 && time >= (times[k - 1] ?? 0) && time <= 86_400_000))
    }),
  )
})

test.each([
  ['no block', []],
  ['an empty block', [[10, 10]]],
  ['a block that begins within a slot', [[5, 20]]],
  ['a block that ends within a slot', [[10, 25]]],
  ['a block beyond the day', [[86_400, 86_410]]],
  [
    'blocks that overlap',
    [
      [0, 20],
      [10, 30],
    ],
  ],
  ['33 blocks', Array.from({ length: 33 }, (_, i) => [10 * i, 10 * i + 10])],
])('a line with %s is refused', (_, times) => {
  expect(readBlockRow(lineWith(times.map((row) => [...row, [1, 0, 0, 0], [], []])), DAY)).toBeUndefined()
})

test('a line with any value replaced is refused, or has only numbers that a report can print', async () => {
  await fc.assert(
    fc.property(anyLine, fc.nat(30), fc.oneof(fc.json(), fc.string()), (line, position, other) => {
      let i = 0
      const changed = line.replace(/[^,[\]]+/g, (value) => (i++ === position ? other : value))
      const { sites = new Map(), losses = [], ...totals } = readRow(changed, DAY)?.tally ?? {}
      const times = losses.map(({ from, to, lostMs }) => [+new Date(from), +new Date(to), lostMs])
      const numbers = [totals, ...sites.values(), ...times].flatMap(Object.values)
      assert.ok(numbers.every((number) => Number.isFinite(number) && number >= 0))
    }),
  )
})

test('fields that a later release has added are skipped', () => {
  const line = '["web",null,[9,1,0,0,0,5],[["fra",9,2,5]],[]\t,[[0,10,[9,1,0,0],[],[],5]],{}]'
  expect([readRow(line, DAY), ...readBlockRow(line, DAY).blocks]).toMatchObject([
    { tally: { lostMs: 1 } },
    { to: 10_000 },
  ])
})
