import { COUNTED_MAX, EARLY_MAX, SAMPLED_MAX } from '@windrose/health'
import type { ServerBody } from '../entries/server-body.ts'

/** The fields of a heartbeat that report on single targets, by their ids. */
export type TargetFindings = Pick<ServerBody, 'counted' | 'early' | 'sampled'>

/** Gives the ids that a target has with other timings of its check, for which its results count too. */
export type TwinsOf = (id: string) => readonly string[]

/** Returns the ids of targets, followed by those of their twins: the same targets with another timing. */
export function withTwins(ids: Iterable<string>, twinsOf: TwinsOf): readonly string[] {
  const own = [...ids]
  return [...new Set([...own, ...own.flatMap(twinsOf)])]
}

/** Repeats each finding about a target for its twins, which differ only in their timing, as far as a heartbeat has room. */
export function repeatFindings({ counted, early, sampled }: TargetFindings, twinsOf: TwinsOf): TargetFindings {
  const repeat = <T>(byId: Readonly<Record<string, T>>, max: number): Readonly<Record<string, T>> => {
    const entries = Object.entries(byId)
    const added = entries.flatMap(([id, value]) =>
      twinsOf(id).flatMap((twin) => (Object.hasOwn(byId, twin) ? [] : [[twin, value] as const])),
    )
    return Object.fromEntries([...entries, ...added].slice(0, max))
  }
  return {
    counted: counted && {
      failed: withTwins(counted.failed, twinsOf).slice(0, COUNTED_MAX.failed),
      passed: withTwins(counted.passed, twinsOf).slice(0, COUNTED_MAX.passed),
    },
    early: early && repeat(early, EARLY_MAX),
    sampled: sampled && repeat(sampled, SAMPLED_MAX),
  }
}
