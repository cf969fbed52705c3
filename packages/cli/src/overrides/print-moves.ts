import type { OverrideMadeBody } from '@windrose/api'
import { drainHeadline, WEIGHT_WORDS } from '@windrose/messages'
import { print, printNote, progress } from '@windrose/terminal'
import { formatPercent, formatPlainCount, parseOverrideTarget, percentOf } from '@windrose/text'
import type { ControlClient } from '../client/control-client.ts'

const SERVICES_SHOWN = 3
/** The longest wait for a preview. The server goes through all client networks for it, and yields to other work. */
export const PREVIEW_TIMEOUT_MS = 120_000

/** Prints the preview of the drain of a site: the dashboard's headline, and who would move in its first services. */
export async function printMoves(client: Pick<ControlClient, 'call'>, made: OverrideMadeBody): Promise<void> {
  const { action, startsAt, createdAt } = made.override
  const target = parseOverrideTarget(made.override.target)
  const { services } = made.affected
  if (action !== 'drain' || target.kind !== 'site' || services.length === 0) return
  const site = target.site
  const percent = percentOf(made.override)
  const drain = percent < 100 ? `${site}=${percent}%` : site
  const query = {
    service: services[0]!,
    drain,
    services: 'all',
    ...(made.replaced && { replaces: made.replaced.map(({ id }) => id).join() }),
    ...(startsAt !== createdAt && { from: startsAt }),
  } as const
  progress('computing which clients would move')
  // A busy server may refuse: the dry run is complete without the moves.
  const clients = await client
    .call('GET /api/v1/clients', query, { timeoutMs: PREVIEW_TIMEOUT_MS })
    .catch((error: Error) => printNote(`no preview of the moves: ${error.message}`))
  if (clients === undefined) return
  const { heading, lead } = drainHeadline({ site, sites: [], preview: made, clients, percent })
  print(`${heading} ${lead}`.trim())
  if (clients.isInForce) return
  const shown = services.slice(0, SERVICES_SHOWN)
  for (const { service, weighted } of clients.services?.filter((moved) => shown.includes(moved.service)) ?? []) {
    const targets = weighted.moves.map(({ to, share }) => `${formatPercent(share)} to ${to ?? 'no site'}`).join(', ')
    print(
      `${service}: ${formatPercent(weighted.moved)} of ${WEIGHT_WORDS[weighted.by]} would move${targets && `: ${targets}`}`,
    )
  }
  const leftOut = services.length - SERVICES_SHOWN
  if (leftOut > 0)
    print(`and ${formatPlainCount(leftOut, 'more service')}: "windrose simulate --drain ${drain}" shows all`)
}
