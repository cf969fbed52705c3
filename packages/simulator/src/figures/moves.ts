import { type SimulatedHistory, WARM_MS } from '../history.ts'
import { siteOf } from '../layout.ts'
import { play } from '../play.ts'
import { ask } from '../world/user.ts'

/**
 * Follows the clients of a name at one site, which ask the server there. The returned list gets the time of each move: to a site that
 * they were not given at the end of the warm-up, on to another, or back. Weighted answers change among their usual sites by design.
 */
export function watchMoves({ judges, layout }: SimulatedHistory, name: string, site: string): readonly number[] {
  const times: number[] = []
  let usual: ReadonlySet<string> | undefined
  let refuge: string | undefined
  judges.push((world) => {
    const { now } = world.timeline
    if (now < WARM_MS || now % 1000 !== 0) return
    const server = world.servers[layout.sites.indexOf(site)]!
    const askSites = (): string[] => ask(world, server, name, site)!.addresses.map((address) => siteOf(layout, address))
    usual ??= new Set(Array.from({ length: USUAL_ANSWERS }, askSites).flat())
    const next = askSites().find((answered) => !usual!.has(answered))
    if (next !== refuge) times.push(now)
    refuge = next
  })
  return times
}

/** Enough to meet a site that has a few percent of the weight. */
const USUAL_ANSWERS = 200

/** Plays the busy time of a history, and returns the texts of the messages that open or update an alert. */
export async function playForPages(history: SimulatedHistory): Promise<readonly string[]> {
  const pages: string[] = []
  history.endMs = WARM_MS + history.busyMs
  history.judges.push(({ outside }) => {
    const notices = outside.notices.splice(0).map(({ body }) => body as { status: string; text: string })
    for (const { status, text } of notices) if (status === 'down') pages.push(text)
  })
  const { breach } = await play(history)
  if (breach !== undefined) throw new Error(breach.text)
  return pages
}

/** Formats the mean and the maximum of some values: `mean 4.5, at most 7`. */
export function formatSpread(values: readonly number[], unit = ''): string {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length
  return `mean ${mean.toFixed(1)}${unit}, at most ${values.reduce((most, value) => Math.max(most, value), 0)}${unit}`
}
