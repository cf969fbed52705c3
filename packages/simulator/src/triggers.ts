import { beginHistory, faultStep, type History, WARM_MS } from './history.ts'
import { AMS, ORD, shopHistory, spell } from './subjects/clients/shop.ts'
import { NoticeJudge } from './subjects/notices/judge-notices.ts'
import { addRemovals, addRollouts } from './subjects/rollouts/rollouts.ts'
import { FLEET } from './world/faults.ts'
import { layoutOf } from './world/layout.ts'

/** Written histories for the planted faults that a short search may never meet. Each breaks a promise only with its fault. */
export const TRIGGERS: Readonly<Record<string, () => History>> = {
  'isolated-server': () =>
    withNotices(
      shopHistory({ layout: layoutOf(['ams', 'ord', 'sin']) }, 40_000, () => [
        faultStep({ kind: 'isolated', at: 'ams' }, WARM_MS + 10_000),
      ]),
    ),
  'listed-pool-fails': () =>
    shopHistory({ policy: 'manual', ams: { feed: 'site' } }, 40_000, () => [spell([AMS], 'erring', 5, 20)]),
  'one-server-learns-late': () =>
    shopHistory({ check: 'pushed' }, 70_000, () => [
      faultStep({ kind: 'storeless', at: FLEET }, WARM_MS + 11_500, 5000),
      spell([AMS], 'erring', 11),
    ]),
  'pushes-end-after-a-cut': () =>
    shopHistory({ check: 'pushed' }, 90_000, () => [
      faultStep({ kind: 'cut', at: 'ord' }, WARM_MS, 25_000),
      spell([AMS, ORD], 'off', 60),
    ]),
  'removals-during-a-rollout': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord']), 0)
    addRollouts(history).apply(WARM_MS, 'ns1', 'another check that passes')
    addRemovals(history, 'ns1', WARM_MS)
    return { ...history, endMs: 30_000 }
  },
  'outage-after-a-deploy': () =>
    withNotices(
      shopHistory({ ams: { addresses: [AMS, '10.1.1.2'] } }, 60_000, () => [
        spell([AMS], 'restarting', 1, 5),
        faultStep({ kind: 'dead', at: 'ams' }, WARM_MS + 12_000),
      ]),
    ),
}

function withNotices(history: History): History {
  history.judges.push(new NoticeJudge(history).judge)
  return history
}
