import { addMs, type EndpointMemory, isForgotten, remember, TargetState } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { rampLengthMs } from '../verdicts/endpoint-cell.ts'
import { returnsAt, STEADY } from '../verdicts/records/pool-record.ts'
import type { Look } from './look.ts'
import { isMost, type Members } from './pool-grades.ts'

/** Leaves unreliable endpoints out of the answers while the rest of their pool can serve (C8). Returns those that it still hands out. */
export function leaveOutBad(members: Members, { index, records, grades, early, avoids, now }: Look): Members {
  const { rampMs } = index.configuration.health
  const serving = grades.serving(members)
  const memories = new Map<Endpoint, EndpointMemory>()
  for (const one of members) {
    const [memory, grade] = [records.of(one).unreliable?.memory, avoids(one) ? early(one, 'avoiding') : undefined]
    if (grade === undefined || (memory === undefined && grade !== 'unreliable')) continue
    const state = grade === 'unreliable' ? TargetState.down : grade === 'open' ? TargetState.none : TargetState.up
    const next = remember(memory ?? STEADY, state, now)
    if (!isForgotten(next, now, rampMs)) memories.set(one, next)
  }
  const isBad = (one: Endpoint): boolean => now < addMs(returnsAt(memories.get(one)), rampLengthMs(rampMs))
  const wasOut = (one: Endpoint): boolean => records.of(one).unreliable?.isOut === true
  // If the whole pool is sick or overloaded, one machine gets its verdict first by chance. The others are not clean then.
  const bad = serving.filter(isBad)
  const mayLeave = bad.every(wasOut) || grades.isClean(serving.filter((one) => !isBad(one)))
  // If most are bad, the pool is. Leaving some of them out would hide that.
  const choices = isMost(serving, isBad) ? [] : [...(mayLeave ? [bad] : []), bad.filter(wasOut)]
  const out = new Set(choices.find((some) => some.length > 0 && grades.canSpare(some)))
  const isServing = new Set(serving)
  for (const one of members) {
    const [record, memory] = [records.of(one), memories.get(one)]
    // One that is down or drained keeps its place, so that it does not return for a moment when it is up again.
    const isOut = isServing.has(one) ? out.has(one) : wasOut(one)
    if (isOut || record.unreliable !== undefined) record.unreliable = memory && { memory, isOut }
  }
  return serving.filter((one) => !out.has(one))
}
