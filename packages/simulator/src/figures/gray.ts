import { WARM_MS } from '../history.ts'
import { addCompanyRoutine } from '../subjects/alarm/company.ts'
import { addInitService, grayStep, initFleet } from '../subjects/gray/init-fleet.ts'
import { formatGrayFailure, type GrayFailure } from '../world/gray-failure.ts'
import { deployFigures } from './deploys.ts'
import { limitFigures } from './limits.ts'
import { formatSpread, playForPages, watchMoves } from './moves.ts'
import { NIGHT_FIGURES } from './night.ts'
import { noiseFigures } from './noise.ts'
import { OVERLOAD_FIGURES } from './overload.ts'
import { REGRET_FIGURES } from './regret.ts'
import { SHARE_FIGURES } from './shares.ts'

type Figures = (seed: number, forMs: number) => AsyncGenerator<string>

/** The measurements of what clients go through when sites half work, under the default check, by name. Each gives lines of text. */
export const GRAY_FIGURES: Readonly<Record<string, Figures>> = {
  errors: leavingFigures('errors', [0.5, 0.2], 20),
  loss: leavingFigures('loss', [0.4, 0.25, 0.1], 20),
  link: stayingFigures({ effect: 'loss', share: 0.4, from: 'sin' }, 2),
  everywhere: stayingFigures({ effect: 'errors', share: 0.2 }, 4),
  bursts: burstFigures,
  noise: noiseFigures,
  limits: limitFigures,
  ...OVERLOAD_FIGURES,
  ...REGRET_FIGURES,
  company: companyFigures,
  deploys: deployFigures,
  ...SHARE_FIGURES,
  ...NIGHT_FIGURES,
}

/** The first pool of so many services fails for at most ten minutes, and is then repaired. */
function leavingFigures(effect: GrayFailure['effect'], shares: readonly number[], count: number): Figures {
  return async function* (seed, forMs) {
    const failingMs = Math.min(forMs, FAILING_MS)
    const repairedAt = WARM_MS + failingMs
    for (const share of shares) {
      const history = initFleet(seed, failingMs + Math.min(forMs, RETURN_MS))
      const moves = Array.from({ length: count }, () => {
        const { name, pools } = addInitService(history, { sizes: [1, 1] })
        history.steps.push(grayStep(pools[0]!, { effect, share }, WARM_MS, failingMs))
        return watchMoves(history, name, 'ams')
      })
      await playForPages(history)
      const during = moves.map((times) => times.filter((at) => at <= repairedAt))
      const isAway = (times: readonly number[]): boolean => times.length % 2 === 1
      const format = (what: string, times: readonly number[], since: number): string => {
        const seconds = times.map((at) => (at - since) / 1000)
        return `  ${times.length} ${what}${times.length === 0 ? '' : `: ${formatSpread(seconds, ' s')}`}`
      }
      const first = during.flatMap((times) => times[0] ?? [])
      const lasting = moves.flatMap((times) => findLastingLeave(times) ?? [])
      const back = moves.flatMap((times) => (!isAway(times) && times.at(-1)! > repairedAt ? times.at(-1)! : []))
      yield `${formatGrayFailure({ effect, share })} at one site for ${failingMs / 60_000} min, ${count} services:`
      yield format('left it', first, WARM_MS)
      yield format('left it for a minute or more', lasting, WARM_MS)
      yield `  moves before the repair: ${formatSpread(during.map(({ length }) => length))}`
      yield format('returned after the repair', back, repairedAt)
      yield `  ${moves.filter(isAway).length} were still away at the end`
    }
  }
}

const FAILING_MS = 600_000
/** A minute more than C8 allows. */
const RETURN_MS = 360_000

/** A few failures in a row take a site out for some seconds, which is of no help to its clients. */
function findLastingLeave(times: readonly number[]): number | undefined {
  return times.find((at, i) => i % 2 === 0 && (times[i + 1] ?? Number.POSITIVE_INFINITY) - at >= 60_000)
}

/** All pools of so many services have the same failure, so no move helps anybody. */
function stayingFigures(failure: GrayFailure, count: number): Figures {
  return async function* (seed, forMs) {
    const history = initFleet(seed, forMs)
    const moves = Array.from({ length: count }, () => {
      const { name, pools } = addInitService(history)
      history.steps.push(grayStep(pools.flat(), failure, WARM_MS))
      return history.layout.sites.map((site) => watchMoves(history, name, site))
    })
    const pages = await playForPages(history)
    const spread = formatSpread(moves.map((ofSites) => ofSites.flat().length))
    yield `${formatGrayFailure(failure)} at all sites, ${count} services: ${pages.length} pages; moves of a service, summed over the clients of three sites: ${spread}`
  }
}

/** Each burst has a fleet of its own, because the pools of a site would share one page. */
async function* burstFigures(seed: number): AsyncGenerator<string> {
  for (const [share, forMs] of BURSTS) {
    let moved = 0
    let pages = 0
    for (let i = 0; i < BURST_COUNT; i++) {
      const history = initFleet(seed * BURST_COUNT + i, AFTER_BURST_MS)
      const { name, pools } = addInitService(history, { sizes: [1, 1] })
      history.steps.push(grayStep(pools[0]!, { effect: 'errors', share }, WARM_MS + 250 * i, forMs))
      const moves = watchMoves(history, name, 'ams')
      pages += (await playForPages(history)).length
      moved += Number(moves.length > 0)
    }
    yield `${BURST_COUNT} bursts of ${100 * share} % errors for ${forMs / 1000} s: ${moved} move the clients, ${pages} pages`
  }
}

const BURSTS = [
  [1, 1000],
  [0.5, 5000],
  [0.5, 10_000],
] as const
const BURST_COUNT = 20
const AFTER_BURST_MS = 90_000

/** The services of examples/company, with their checks. */
async function* companyFigures(seed: number, forMs: number): AsyncGenerator<string> {
  const history = initFleet(seed, forMs, ['fra', 'iad', 'sin'])
  const { settings, layout, steps } = history
  const { addresses, deploys } = addCompanyRoutine(history)
  steps.push(grayStep(addresses, { effect: 'errors', share: 0.01 }, WARM_MS))
  const clients = Object.keys(settings.zone.steer).flatMap((name) =>
    layout.sites.map((site) => ({ name, site, moves: watchMoves(history, name, site) })),
  )
  const pages = await playForPages(history)
  yield `the company with ${deploys} deploys and 1 % errors at all ${addresses.length} addresses: ${clients.flatMap(({ moves }) => moves).length} moves, ${pages.length} pages`
  for (const { name, site, moves } of clients) if (moves.length > 0) yield `  ${name} at ${site}: ${moves.length} moves`
  for (const text of pages) yield `  ${text}`
}
