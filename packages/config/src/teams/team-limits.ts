import { formatDuration, formatNumber, type Problem, serviceOfId } from '@windrose/text'
import { checkNamesIn } from '../schema/check-rule.ts'
import type { TeamSettings } from '../schema/team.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt } from '../yaml/source-document.ts'
import type { ReadTeam } from './read-team.ts'
import { listNested, listWrittenEndpoints } from './references.ts'

/** What one team may have, so that it cannot use up what the others need. */
export const TEAM_LIMITS = {
  files: 20,
  /** Of its texts. */
  octets: 524_288,
  /** Of the texts of all teams together, in equal parts. */
  sharedOctets: 8_388_608,
  /** Each use of a service within another counts again. */
  services: 2000,
  endpoints: 5000,
  /** Each check of each endpoint. */
  targets: 10_000,
  aliases: 100,
  sources: 100,
  /** The longest waits of its own checks. A rollout waits for the first results, and holds all other owners meanwhile. */
  waitMs: 20_000,
} as const

/** Errors for the limits that can be seen before anything is built. */
export function refuseOverLimits({ document, settings }: ReadTeam): readonly Problem[] {
  const problems: Problem[] = []
  const refuse = (path: DocumentPath, message: string, hint: string): void =>
    void problems.push(problemAt(document, { severity: 'error', path, message, hint, at: { path, part: 'key' } }))
  const counts = countUse(settings)
  for (const [key, words] of Object.entries(COUNTED) as [keyof typeof COUNTED, string][]) {
    if (counts[key] <= TEAM_LIMITS[key]) continue
    const hint = 'use fewer, or ask the platform for a second team'
    refuse(['services'], `more than ${formatNumber(TEAM_LIMITS[key])} ${words}, which is the limit of a team`, hint)
  }
  for (const [name, check] of Object.entries(settings.checks)) {
    // The last two make the first probes of many endpoints wait for each other.
    for (const key of ['initial_delay', 'timeout', 'max_rate', 'max_concurrent'] as const) {
      const isWait = key === 'initial_delay' || key === 'timeout'
      if (check[key] === undefined || (isWait && check[key] <= TEAM_LIMITS.waitMs)) continue
      const hint = `${isWait ? `write at most ${formatDuration(TEAM_LIMITS.waitMs)}` : 'remove it'}, or use a check of the platform's file`
      refuse(['checks', name, key], 'the rollouts of all teams would wait for this check', hint)
    }
  }
  return problems
}

const COUNTED = {
  services: 'services, with those within others',
  endpoints: 'endpoints',
  targets: 'checks of endpoints',
  aliases: 'aliases',
  sources: 'SRV names',
} as const

function countUse({ services }: TeamSettings): Record<keyof typeof COUNTED, number> {
  const counts = { services: 0, endpoints: 0, targets: 0, aliases: 0, sources: 0 }
  // It stops at the limit, so circles and doubling chains end too.
  const count = (name: string, chain: readonly string[]): void => {
    if (!Object.hasOwn(services, name) || chain.includes(name) || counts.services++ > TEAM_LIMITS.services) return
    for (const nested of listNested(name, services[name]!)) count(serviceOfId(nested.name), [...chain, name])
  }
  for (const [name, service] of Object.entries(services)) {
    count(name, [])
    for (const { endpoint } of listWrittenEndpoints(name, service)) {
      counts.endpoints++
      counts.aliases += Number(endpoint.alias !== undefined)
      counts.targets += new Set((endpoint.checks ?? service.checks).flatMap(checkNamesIn)).size
    }
    for (const pool of Object.values(service.pools))
      counts.sources += Object.keys(('sources' in pool && pool.sources) || {}).length
  }
  return counts
}
