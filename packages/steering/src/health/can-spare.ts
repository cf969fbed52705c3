import type { Endpoint } from '../service.ts'
import { isTooFew, type PoolQuestion, poolCondition, readPresent, sumWeights } from './pool-state.ts'

/**
 * Whether a pool serves as well without some endpoints that are up: by the present results, the rest satisfies `panic` and
 * `minHealthy`, and gets at most twice its load.
 */
export function canSpare(
  question: Omit<PoolQuestion, 'ramped'>,
  position: number,
  spared: readonly Endpoint[],
): boolean {
  const state = readPresent(question, position)
  if (state === undefined || state.pool.allWhileAnyUp) return false
  const rows = new Set(spared.map(({ index }) => index))
  const rest = state.inService.up.filter(({ index }) => !rows.has(index))
  if (rest.length + rows.size !== state.inService.up.length || isTooFew(state.pool, state.healthy - rows.size))
    return false
  const condition = poolCondition({ ...state.inService, up: rest, flapping: spared }, question.service.panic)
  return condition === 'ok' && sumWeights(rest) >= sumWeights(spared)
}
