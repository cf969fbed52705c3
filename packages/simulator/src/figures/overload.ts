import { WARM_MS } from '../history.ts'
import { SURGE_AT } from '../subjects/gray/crowd.ts'
import { type InitKeys, initFleet } from '../subjects/gray/init-fleet.ts'
import { addSurge, COINCIDENCES, fire, SURGES, type SurgeScene } from '../subjects/gray/surges.ts'
import { playForPages } from './moves.ts'

type Row = readonly [title: string, scene: SurgeScene, keys?: InitKeys]
type Figures = (seed: number, forMs: number) => AsyncGenerator<string>

/** The share of requests that fail while pools fail by their load. The rows of a figure are services of one fleet. */
export const OVERLOAD_FIGURES: Readonly<Record<string, Figures>> = {
  overload: failedShares(Object.entries(SURGES)),
  tiers: failedShares(
    Object.entries(SURGES).map(([title, scene]) => [
      `${title}, failover`,
      { ...scene, demand: [1.4] },
      { policy: 'failover' },
    ]),
  ),
  fire: failedShares(
    [1.5, 1.7].flatMap((capacity): Row[] => [
      [`a fire at ${capacity} times the usual load`, fire(capacity)],
      ['  the same without "avoid"', fire(capacity), { check: { when_unreliable: 'note' } }],
    ]),
  ),
  coincidences: failedShares(Object.entries(COINCIDENCES)),
}

function failedShares(rows: readonly Row[]): Figures {
  return async function* (seed, forMs) {
    const history = initFleet(seed, SURGE_AT - WARM_MS + forMs)
    const crowds = rows.map(([, scene, keys]) => addSurge(history, scene, keys).crowd)
    await playForPages(history)
    const percent = (share: number): string => `${(100 * share).toFixed(1)} %`
    for (const [i, crowd] of crowds.entries()) {
      const starts = Array.from({ length: forMs / 10_000 - 5 }, (_, step) => step * 10_000)
      const worst = Math.max(...starts.map((from) => crowd.failedShare(from, from + 60_000)))
      yield `${rows[i]![0]}: ${percent(crowd.failedShare())} of the requests fail, ${percent(worst)} in the worst minute`
    }
  }
}
