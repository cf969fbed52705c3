import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as pause } from 'node:timers/promises'
import { SeededRandom } from '../load/seeded-random.ts'
import { mean } from '../measure/statistics.ts'
import { MoveWatch } from '../outage/move-watch.ts'
import { FAILURES, type Failure, Origins, SITES, SITES_EACH, type Site, SPARE_NETWORK } from '../outage/origins.ts'
import { type Rival, Rivals, TTL_S } from '../outage/rivals.ts'
import type { Goal, Section } from '../report/section.ts'
import type { Bench, Suite } from './bench.ts'

/** How long users are sent to a site whose service has stopped. All balancers watch the same origins at the same time. */
export const outage: Suite = async (bench) => {
  const sites = SITES.map((site) => ({ ...site, labels: labelsOf(site), spare: SPARE }))
  const origins = new Origins()
  const rivals = new Rivals(bench.folder, sites)
  const watched: Watched[] = []
  await origins.start()
  try {
    for (const rival of [
      await rivals.windrose('windrose', '/init'),
      // windrose also probes every 5 s, and needs three failures.
      await rivals.powerdns('PowerDNS `ifurlup`', { intervalS: 5, ttlS: INIT_TTL_S }),
      await rivals.gdnsd('gdnsd, `interval` 5, `down_thresh` 3', { interval: 5, down_thresh: 3 }, INIT_TTL_S),
      await rivals.gdnsd('gdnsd, defaults'),
    ]) {
      const direct = new MoveWatch(rival.port, DIRECT_MS)
      const cached = new MoveWatch(rival.resolverPort, CACHED_MS)
      watched.push({ rival, direct, cached })
    }
    const delay = monitorEventLoopDelay()
    delay.enable()
    const figures = await measure(bench, origins, watched)
    // The origins run in this process. While it waits for a processor, they are really silent.
    const lateMs = Math.round(delay.max / 1e6)
    if (lateMs > LATE_MAX_MS) throw new Error(`the origins stalled for ${lateMs} ms: use an idle machine`)
    return report(figures)
  } finally {
    for (const { direct, cached } of watched) for (const watch of [direct, cached]) watch.stop()
    await rivals.stop()
    await origins.stop()
  }
}

const SPARE = { name: 'spare', address: `${SPARE_NETWORK}1` }
/** Each site has several names, so that a cache holds its addresses with several ages. */
const NAMES_EACH = 6
/** What windrose answers with by default. A peer with a longer TTL would lose by that alone. */
const INIT_TTL_S = 15
const LATE_MAX_MS = 1000
const DIRECT_MS = 100
const CACHED_MS = 500
const QUIET_MS = 30_000
const LIE_MS = 15_000
/** Time for every balancer to take a site back, except windrose after a verdict: that would be a miss anyway. */
const RECOVER_MS = 30_000
const DEATHS_MS = 20_000
const WAIT_MS = 180_000

interface Watched {
  readonly rival: Rival
  readonly direct: MoveWatch
  readonly cached: MoveWatch
}

interface Figures {
  readonly title: string
  /** Mean seconds. */
  readonly out: (failure: Failure) => number
  readonly cached: (failure: Failure) => number
  /** In a minute, of each endpoint from each place. */
  readonly probes: number
  /** Sites that lost their users; undefined if the balancer has one place. */
  readonly byLie: number | undefined
  readonly byBlip: number
  /** Sites that were left before they died. They are not in the means. */
  readonly early: number
}

function labelsOf(site: Site): readonly string[] {
  return Array.from({ length: NAMES_EACH }, (_, i) => `${site.name}-${i}`)
}

async function measure(bench: Bench, origins: Origins, watched: readonly Watched[]): Promise<readonly Figures[]> {
  const random = new SeededRandom(1)
  const eachSite = (spanMs: number, run: (site: Site) => unknown): Promise<unknown> =>
    Promise.all(SITES.map((site) => pause(random.below(spanMs)).then(() => run(site))))
  const forget = (): void => {
    for (const { direct, cached } of watched) for (const { movedAt } of [direct, cached]) movedAt.clear()
  }
  const countMoved = async (during: () => Promise<unknown>): Promise<readonly number[]> => {
    forget()
    await during()
    return watched.map(({ direct }) => direct.movedAt.size)
  }

  bench.say('filling the caches')
  for (const { direct } of watched) for (const site of SITES) direct.add(labelsOf(site)[0]!)
  for (let i = 0; i < NAMES_EACH; i++) {
    await pause((TTL_S * 1000) / NAMES_EACH)
    for (const { cached } of watched) for (const site of SITES) cached.add(labelsOf(site)[i]!)
  }
  const before = new Map(origins.probes)
  const moved = await countMoved(() => pause(QUIET_MS))
  const probes = watched.map(({ rival: { path, places, title }, cached }, i) => {
    const unanswered = SITES.length * NAMES_EACH - cached.answered.size
    if (moved[i]! + unanswered > 0)
      throw new Error(
        `${title}: while all was well, ${moved[i]} sites were left, and ${unanswered} names got no address`,
      )
    return ((origins.probes.get(path)! - before.get(path)!) * 60_000) / QUIET_MS / (2 * SITES.length + 1) / places
  })

  bench.say('every site fails for one second, then one place lies')
  const byBlip = await countMoved(async () => {
    await eachSite(DEATHS_MS / 2, (site) => origins.fail(site, 1000))
    await pause(RECOVER_MS)
  })
  const byLie = await countMoved(async () => {
    origins.isLying = true
    await pause(LIE_MS)
    origins.isLying = false
    await pause(RECOVER_MS)
  })

  bench.say('every site fails for good')
  forget()
  const diedAt = new Map<Site, number>()
  await eachSite(DEATHS_MS, (site) => {
    diedAt.set(site, performance.now())
    return origins.fail(site)
  })
  const end = performance.now() + WAIT_MS
  while (!watched.every(({ direct, cached }) => direct.isDone && cached.isDone)) {
    if (performance.now() > end) throw new Error(`a dead site is still answered after ${WAIT_MS / 1000} s`)
    await pause(1000)
  }
  const secondsOf = ({ movedAt }: MoveWatch, site: Site): readonly number[] =>
    labelsOf(site).flatMap((label) => (movedAt.has(label) ? (movedAt.get(label)! - diedAt.get(site)!) / 1000 : []))
  const isEarly = (watch: MoveWatch, site: Site): boolean => secondsOf(watch, site).some((seconds) => seconds < 0)
  const meanOf = (watch: MoveWatch, failure: Failure): number => {
    const sites = SITES.filter((site) => site.failure === failure && !isEarly(watch, site))
    return mean(sites.flatMap((site) => secondsOf(watch, site)))
  }
  return watched.map(({ rival: { title, places }, direct, cached }, i) => ({
    title,
    out: (failure) => meanOf(direct, failure),
    cached: (failure) => meanOf(cached, failure),
    probes: probes[i]!,
    byLie: places > 1 ? byLie[i] : undefined,
    byBlip: byBlip[i]!,
    early: SITES.filter((site) => isEarly(direct, site)).length,
  }))
}

function report(all: readonly Figures[]): Section {
  const [init, , powerdns] = all as [Figures, Figures, Figures]
  const goal = (what: string, value: number, max: number, unit = '×'): Goal => ({ what, value, max, unit })
  const row = (title: string, cell: (figures: Figures) => string): string[] => [title, ...all.map(cell)]
  return {
    title: 'A service that stops',
    text: `${SITES_EACH} sites for each kind of failure, with two endpoints each, die at random times, and their names fail over to a spare
site. All balancers probe the same origins over loopback, in the same run. windrose has two servers and an agent, and needs two of
these three places. Each server is asked every ${DIRECT_MS} ms. An unbound in front of it is asked every ${CACHED_MS} ms for ${NAMES_EACH} names of each site,
whose cached answers have evenly spaced ages. The TTL is ${INIT_TTL_S} s, and up to ${TTL_S} s for gdnsd with its defaults. Times are means.
The lying place gets status 503 from all sites for ${LIE_MS / 1000} s.`,
    columns: ['figure', ...all.map(({ title }) => title)],
    rows: [
      ...FAILURES.flatMap((failure) => [
        row(`${failure}: seconds until the site is out of the answers`, ({ out }) => out(failure).toFixed(1)),
        row(`${failure}: seconds for users behind a cache`, ({ cached }) => cached(failure).toFixed(1)),
      ]),
      row('probes of an endpoint in a minute from each place, while all is well', ({ probes }) => probes.toFixed(1)),
      row(`sites of ${SITES.length} that lose their users for a failure of one second`, ({ byBlip }) => String(byBlip)),
      row('sites that lose their users for one lying place', ({ byLie }) => String(byLie ?? 'has one place')),
      row('sites that were left before they died, and are not in the means', ({ early }) => String(early)),
    ],
    goals: [
      ...FAILURES.map((failure) =>
        goal(
          `${failure}: users behind a cache leave, against PowerDNS`,
          init.cached(failure) / powerdns.cached(failure),
          1.1,
        ),
      ),
      goal('probes while all is well, against PowerDNS', init.probes / powerdns.probes, 1.1),
      goal(
        'sites that lose their users for one second of failure, for a liar, or for nothing',
        init.byBlip + init.byLie! + init.early,
        0,
        '',
      ),
    ],
  }
}
