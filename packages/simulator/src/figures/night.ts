import { type ArrivedNotice, isAboutService, noticesOf } from '../evidence/notice.ts'
import type { SimulatedHistory } from '../history.ts'
import { play } from '../play.ts'
import { badNight, EVENTS } from '../subjects/night/bad-night.ts'
import { AT_ONCE, isPage, nightFleet, WAITING } from '../subjects/night/night-fleet.ts'
import { OUTAGES } from '../subjects/night/outages.ts'
import { ORIGINS, RHYTHMS, wobbleHistory } from '../subjects/night/wobbles.ts'
import { FAILS_AT } from '../subjects/shares/scene.ts'

type Figures = (seed: number) => AsyncGenerator<string>

/** How often people are paged, and how soon (A13). With `at-once`, the receiver does not wait. */
export const NIGHT_FIGURES: Readonly<Record<string, Figures>> = Object.fromEntries(
  Object.entries({ night: nightFigures, wobbles: wobbleFigures, outages: outageFigures }).flatMap(([name, figures]) => [
    [name, (seed: number) => figures(seed, WAITING)],
    [`${name}-at-once`, (seed: number) => figures(seed, AT_ONCE)],
  ]),
)

async function* nightFigures(seed: number, receiver: object): AsyncGenerator<string> {
  const history = badNight(seed, receiver)
  const notices = await playForNotices(history)
  for (const [i, title] of Object.keys(EVENTS).entries()) {
    const [from, to = history.endMs] = history.startsAt.slice(i) as [number, number?]
    yield `${title}: ${formatNotices(
      notices.filter(({ at }) => at >= from && at < to),
      from,
    )}`
  }
  yield `the whole night: ${notices.filter(isPage).length} pages in ${notices.length} messages`
}

async function* wobbleFigures(seed: number, receiver: object): AsyncGenerator<string> {
  for (const origin of Object.keys(ORIGINS))
    for (const rhythm of RHYTHMS) {
      const notices = await playForNotices(wobbleHistory(seed, receiver, origin, rhythm))
      yield `${origin}, failures of up to ${rhythm[0] / 1000} s: ${formatNotices(notices, FAILS_AT)}`
    }
}

/** Services share a fleet, but each has a receiver of its own, so that no page stands for another. */
async function* outageFigures(seed: number, receiver: object): AsyncGenerator<string> {
  const history = nightFleet(seed, FAILS_AT + 430_000, receiver)
  const names = Object.values(OUTAGES).map((outage) => outage(history))
  const notify = names.map((name) => ({ url: `http://pager.invalid/${name}`, services: [name], ...receiver }))
  Object.assign(history.settings.more, { notify })
  const notices = await playForNotices(history)
  for (const [i, title] of Object.keys(OUTAGES).entries())
    yield `${title}: ${formatNotices(
      notices.filter((notice) => isAboutService(notice, names[i]!)),
      FAILS_AT,
    )}`
}

async function playForNotices(history: SimulatedHistory): Promise<readonly ArrivedNotice[]> {
  let notices: readonly ArrivedNotice[] = []
  history.judges.push((world) => {
    if (world.timeline.now >= history.endMs) notices = noticesOf(world)
  })
  const { breach } = await play(history)
  if (breach !== undefined) throw new Error(breach.text)
  return notices
}

function formatNotices(notices: readonly ArrivedNotice[], from: number): string {
  const pages = notices.filter(isPage).map(({ kind, at }) => `${kind} after ${Math.round((at - from) / 1000)} s`)
  const tickets = notices.filter(({ status }) => status === 'down').length - pages.length
  return `${pages.length} pages${pages.length > 0 ? ` (${pages.slice(0, 4).join(', ')})` : ''}, ${tickets} tickets`
}
