import assert from 'node:assert/strict'
import fc from 'fast-check'
import { addBlock, BLOCKS_MAX, SLOT_MS, sumBlocks } from '../blocks.ts'
import { createTally, DAY_MS } from '../tally.ts'
import { findCoverage, leadMsOf } from './coverage.ts'
import { fillDayGaps } from './fill-gaps.ts'

const SLOTS = DAY_MS / SLOT_MS

/** The row of a server that has measured some slots. Each slot loses as many milliseconds as its number. */
function measure(slots: number, isMeasured: (slot: number) => boolean, team: string | null = null) {
  const blocks = []
  for (let slot = 0; slot < slots; slot++) {
    const tally = { ...createTally(), measuredMs: SLOT_MS, lostMs: slot }
    if (isMeasured(slot)) addBlock(blocks, { from: slot * SLOT_MS, to: (slot + 1) * SLOT_MS, tally })
  }
  return blocks.length === 0 ? [] : [{ service: 'web', team, blocks }]
}

const outside = (gaps) => (slot) => !gaps.some(([from, length]) => slot >= from && slot < from + length)
const totalOf = (rows) => sumBlocks(rows.flatMap(({ blocks }) => blocks))
const gapsOf = (maxLength) => fc.array(fc.tuple(fc.nat(255), fc.nat(100)), { maxLength })

test('two servers with different gaps end up with each slot that one of them has measured, once', async () => {
  await fc.assert(
    fc.property(fc.nat(256), gapsOf(2), gapsOf(2), (slots, ownGaps, otherGaps) => {
      const isOwn = outside(ownGaps)
      const isOther = outside(otherGaps)
      const own = measure(slots, isOwn)
      const filled = fillDayGaps(own, measure(slots, isOther), DAY_MS) ?? own
      assert.deepEqual(
        filled,
        measure(slots, (slot) => isOwn(slot) || isOther(slot)),
      )
    }),
  )
})

test('a server with very many gaps keeps few blocks, loses no counts, and takes a whole day from another', () => {
  const own = measure(SLOTS, (slot) => slot % 7 > 0)
  expect([own[0].blocks.length, totalOf(own).measuredMs]).toEqual([BLOCKS_MAX, 7405 * SLOT_MS])
  expect(
    fillDayGaps(
      own,
      measure(SLOTS, () => true),
      DAY_MS,
    )[0].blocks,
  ).toMatchObject([{ from: 0, to: DAY_MS, tally: { measuredMs: DAY_MS } }])
})

test('a day without a gap has at most 14 blocks', () => {
  expect(measure(8191, () => true)[0].blocks).toHaveLength(13)
})

test('a server keeps its own figures for the time that both have measured', () => {
  expect(
    fillDayGaps(
      measure(100, () => true),
      measure(100, () => true),
      DAY_MS,
    ),
  ).toBeUndefined()
})

test('a server takes nothing for a time that it still counts', () => {
  expect(
    totalOf(
      fillDayGaps(
        [],
        measure(12, () => true),
        11 * SLOT_MS,
      ),
    ).measuredMs,
  ).toBe(8 * SLOT_MS)
})

test('a service that has changed its team at different times on two servers counts once', () => {
  const teams = (from, at) => [
    ...measure(at, (slot) => slot >= from, 'shop'),
    ...measure(64, (slot) => slot >= at, 'mail'),
  ]
  expect(totalOf(fillDayGaps(teams(5, 20), teams(0, 41), DAY_MS))).toMatchObject({
    measuredMs: 64 * SLOT_MS,
    lostMs: 2016,
  })
})

test('time that another server has counted twice does not replace a whole block', () => {
  const other = measure(4, () => true)
  addBlock(other[0].blocks, measure(1, () => true)[0].blocks[0])
  expect(
    fillDayGaps(
      measure(4, () => true),
      other,
      DAY_MS,
    ),
  ).toBeUndefined()
})

test('the coverage of a day stays the same while it goes on, and tells what another server has more', () => {
  const coverageAt = (slots, gaps) => findCoverage(measure(slots, outside(gaps)), slots * SLOT_MS, 1)
  const gaps = [[10, 3]]
  expect([coverageAt(1000, gaps), coverageAt(SLOTS, gaps)]).toEqual([coverageAt(20, gaps), coverageAt(20, gaps)])
  expect(leadMsOf(coverageAt(20, []), coverageAt(500, gaps), 500 * SLOT_MS)).toBe(30_000)
  expect(coverageAt(20, [[11, 3]])).toEqual({ ...coverageAt(20, gaps), gaps: 140 })
})

test.each(['lostMs', 'lastResortMs'])('filling a short gap keeps the %s that only this server has seen', (field) => {
  const own = measure(64, (slot) => slot !== 63)
  own[0].blocks[0].tally[field] += 9000
  if (field === 'lastResortMs') own[0].blocks[0].tally.measuredMs -= 9000
  const before = totalOf(own)
  const filled = fillDayGaps(
    own,
    measure(64, () => true),
    DAY_MS,
  )
  expect(totalOf(filled)).toEqual({ ...before, measuredMs: before.measuredMs + SLOT_MS })
  expect(
    fillDayGaps(
      filled,
      measure(64, () => true),
      DAY_MS,
    ),
  ).toBeUndefined()
})
