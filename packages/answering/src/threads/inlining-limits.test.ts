import { cachedDataVersionTag, setFlagsFromString } from 'node:v8'
import { lowerInliningLimitsIfIdle, noteBatch, raiseInliningLimits } from './inlining-limits.ts'
import { WORKER_CELLS } from './worker-cells.ts'

test('the limits of inlining are raised only while a thread is busy', () => {
  const threads = [0, 1].map(() => ({ cells: new Int32Array(WORKER_CELLS) }))
  // The tag is a hash of V8's flags.
  const tagAfter = (batches: number): number => {
    for (let i = 0; i < batches; i++) noteBatch(threads[1].cells)
    lowerInliningLimitsIfIdle(threads)
    return cachedDataVersionTag()
  }
  const usual = tagAfter(0)
  const areRaised = [30, 30, 100, 100, 30, 100, 0].map((batches) => tagAfter(batches) !== usual)
  expect(areRaised).toEqual([false, false, true, true, false, true, false])
})

test('the limit for one function stays raised, because V8 aborts if it falls during a compilation', () => {
  raiseInliningLimits()
  lowerInliningLimitsIfIdle([])
  const tag = cachedDataVersionTag()
  setFlagsFromString('--max-inlined-bytecode-size=600')
  expect(cachedDataVersionTag()).toBe(tag)
})
