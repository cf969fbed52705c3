import type { DrainBody } from '@windrose/api'
import { formatFirst, formatPlainCount } from '@windrose/text'

/** All reasons why clients may still get a drained target, apart from those of the `announced` services. */
export function describeObstacles(
  { override, isInForce, servers, staying }: DrainBody,
  announced: readonly string[],
): readonly string[] {
  if (!isInForce) return ['the drain has expired, or somebody has ended it']
  const unreached =
    servers.missing.length === 0 ? [] : [`the drain has not reached ${formatFirst(servers.missing, NAMED)}`]
  // A team cannot announce that clients get what the platform has drained (T6).
  const unexcused = staying.filter(
    ({ service, defeatsPlatform }) => !announced.includes(service) || (defeatsPlatform && override.team !== undefined),
  )
  return [...unreached, ...describeStaying(unexcused)]
}

/** Says which clients stay at a drained target, for the first few services. */
export function describeStaying(staying: DrainBody['staying']): readonly string[] {
  const rest =
    staying.length > NAMED
      ? [`clients of ${formatPlainCount(staying.length - NAMED, 'more service')} cannot leave`]
      : []
  return [...staying.slice(0, NAMED).map(({ message }) => message), ...rest]
}

const NAMED = 5
