import type { Server } from '@windrose/core'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { teamOfAuthor } from '@windrose/system'
import { findIneffective, findOrphans, type Orphan, type Referrers } from '@windrose/what-if'

/**
 * Reports overrides, lists and tokens that name something which the configuration lacks. `findOrphans` decides that, also for plans
 * and for the warnings of a reload. `isOnTrial` tells whether what is served may still be taken back.
 */
export function startOrphans(server: Server, referrers: () => Referrers, isOnTrial: () => boolean): void {
  const { host, served, fleet, log } = server

  function logUnmatched(): void {
    for (const { kind, message } of findIneffective(served.current.compiled.configuration, referrers()))
      if (kind === 'override') log.warn({ event: 'override_unmatched' }, message)
  }

  function report(): void {
    const all = referrers()
    const orphans = findOrphans(served.current.compiled.configuration, all)
    const teams = orphans.length === 0 ? undefined : teamsOf(all)
    const found = [
      ...new Map(
        orphans
          .map((orphan) => problemOf(orphan, teams?.get(`${orphan.kind} ${orphan.name}`)))
          .map((problem) => [problem.subject, problem]),
      ).values(),
    ]
    const reported = new Set(fleet.problems.all.flatMap(({ kind, subject }) => (kind === 'orphaned' ? subject : [])))
    const lasting = isOnTrial() ? found.filter(({ subject }) => reported.has(subject)) : found
    fleet.problems.set('orphaned', lasting.slice(0, LISTED_MAX))
  }

  served.followFiles(logUnmatched)
  logUnmatched()
  host.clock.every(POLL_MS, report)
}

/** By the kind and name of an orphan. Only the platform can change a token. */
function teamsOf({ overrides, lists }: Referrers): ReadonlyMap<string, string | undefined> {
  const pools = [...Map.groupBy(lists, ({ service, site }) => `list ${service}/${site}`)]
  return new Map([
    ...overrides.map(({ id, author }) => [`override ${id}`, teamOfAuthor(author)] as const),
    ...pools.flatMap(([name, some]) =>
      some.every(({ team }) => team === some[0]!.team) ? [[name, some[0]!.team] as const] : [],
    ),
  ])
}

/** Every reader sees problems, so tokens have no names here. Those that lack the same thing are one problem. */
function problemOf({ kind, name, publicMessage: message }: Orphan, team: string | undefined): FoundProblem {
  return {
    level: 'warn',
    subject: kind === 'token' ? message : `${kind} ${name}`,
    about: team === undefined ? THIS_SERVER : { team },
    message,
    afterMs: SETTLING_MS,
  }
}

const POLL_MS = 1000
/**
 * The wait before an orphan is reported. After an abort the revision is served for another moment, and a list may arrive just before the
 * revision with its pool.
 */
const SETTLING_MS = 5000
const LISTED_MAX = 100
