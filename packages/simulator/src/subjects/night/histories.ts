import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { addInitService, type InitService } from '../gray/init-fleet.ts'
import { NoticeJudge } from '../notices/judge-notices.ts'
import { spellStep } from '../services/routine.ts'
import { FAILS_AT } from '../shares/scene.ts'
import { badNight, EVENTS, PAGED } from './bad-night.ts'
import { countPages, type WatchedPool, waitJudge } from './judge-waits.ts'
import { nightFleet, WAITING } from './night-fleet.ts'
import { wobbleHistory } from './wobbles.ts'

/** A failure of some pools together, so many seconds after the fleet is warm. `pools` matches their names, such as `web1/ams`. */
export type PlannedFailure = readonly [pools: RegExp, afterSeconds: number, forSeconds: number]

/**
 * Builds a history for promise A13 for a receiver that waits. web1 and web2 are at three sites, web3 has a standby at ord, and web4 has
 * manual failback. By default the failures are drawn, and a server may restart meanwhile.
 */
export function waitHistory(seed: number, written?: readonly PlannedFailure[]): SimulatedHistory {
  const draw = new RandomStream(seed)
  const failures = written ?? Array.from({ length: draw.between(1, 4) }, () => drawFailure(draw))
  const busyMs = 1000 * Math.max(...failures.map(([, after, length]) => after + length))
  const history = nightFleet(seed, WARM_MS + busyMs + 60_000, WAITING)
  const watch = ({ name, pools }: InitService, more?: Partial<WatchedPool>): WatchedPool[] =>
    pools.map(([address], i) => ({ service: name, site: history.layout.sites[i]!, address: address!, ...more }))
  const pools = [
    ...watch(addInitService(history)),
    ...watch(addInitService(history)),
    ...watch(addInitService(history, { policy: 'failover', sizes: [1, 1] }), { isIdle: true }).slice(1),
    ...watch(addInitService(history, { policy: [{ failover: { failback: 'manual' } }], sizes: [1, 1] }), {
      hasManualFailback: true,
    }).slice(0, 1),
  ]
  history.addresses.push(...pools.map(({ address }) => address))
  for (const [chosen, after, length] of failures) {
    const addresses = pools.flatMap(({ service, site, address }) => (chosen.test(`${service}/${site}`) ? address : []))
    history.steps.push(
      spellStep({ addresses, condition: 'erring', atMs: 2 * WARM_MS + 1000 * after, forMs: 1000 * length }),
    )
  }
  if (written === undefined && draw.chance(0.4)) {
    const fault = { kind: draw.pick(['killed', 'stopped', 'wiped'] as const), at: draw.pick(['ns1', 'ns2']) }
    history.steps.push(faultStep(fault, 2 * WARM_MS + draw.between(0, busyMs), draw.pick([2000, 40_000])))
  }
  history.judges.push(waitJudge(pools), new NoticeJudge(history).judge)
  return history
}

function drawFailure(draw: RandomStream): PlannedFailure {
  const pools = draw.pick([/web1\/ams/, /web2\/ord/, /ams/, /ord/, /sin/, /web1/, /web[12]/, /web3/, /web4/])
  return [pools, draw.between(0, draw.pick([20, 200])), draw.between(3, draw.pick([8, 20, 60, 300]))]
}

/** Some events of the bad night, with the number of pages that each may cause. */
export function nightHistory(seed: number, titles: readonly string[] = Object.keys(EVENTS)): SimulatedHistory {
  const history = badNight(seed, WAITING, titles)
  for (const [i, title] of titles.entries()) {
    const [from, to = history.endMs] = history.startsAt.slice(i) as [number, number?]
    countPages(history, [from, to], PAGED[title] ?? { most: 0 })
  }
  return history
}

/** Builds a history in which an origin wobbles for ten minutes, which must make one or two pages. */
export function judgedWobble(seed: number): SimulatedHistory {
  const history = wobbleHistory(seed, WAITING)
  countPages(history, [FAILS_AT, history.endMs], { least: 1, most: 2 })
  return history
}
