import type { EffectBody } from '@windrose/api'
import { awaitServers, type Server } from '@windrose/core'
import { type Name, nameKey, Rtype, readName } from '@windrose/dns'
import type { Challenge } from '@windrose/overrides'
import { challengeKey } from '@windrose/snapshot'
import { limitHolderOf } from '@windrose/system'

/** A change of `_acme-challenge` records, and how long to wait for the other name servers. */
export interface ChallengeChange {
  readonly made?: readonly Challenge[]
  readonly cleared?: readonly Challenge[]
  readonly author: string
  readonly serversMs?: number
  readonly secondariesMs?: number
  /** Ends the wait for the secondaries. The change stays. */
  readonly signal?: AbortSignal
}

/**
 * Sets and removes challenges in one step, and logs each. The authority may ask any name server, so this resolves when all live
 * servers have the change and the secondaries have the new records, or when the time is over. It returns which ones have it.
 */
export async function changeChallenges(
  server: Server,
  { made = [], cleared = [], author, serversMs, secondariesMs = 0, signal }: ChallengeChange,
): Promise<{ readonly servers: EffectBody['servers']; readonly secondaries?: { have: string[]; missing: string[] } }> {
  const { host, fleet, log } = server
  const { challenges } = fleet
  const at = host.clock.wallMs()
  const clearings = cleared.map(({ id }) => ({ id, by: author, at }))
  const isKept = fleet.change(challenges, { made, cleared: clearings, isForDuration: true })
  for (const name of new Set(cleared.map(({ name }) => name))) {
    log.info({ event: 'acme_challenge_removed', name, by: author }, `${name} removed by ${author}`)
  }
  for (const { name } of made) log.info({ event: 'acme_challenge_set', name, author }, `${name} set by ${author}`)
  // A secondary gets all records of a change in one transfer.
  const last = made.at(-1)
  const [servers, secondaries] = await Promise.all([
    awaitServers(
      server,
      challenges,
      (known) => made.every(({ id }) => known.made.has(id)) && cleared.every(({ id }) => known.cleared.has(id)),
      serversMs,
    ),
    last && awaitSecondaries(server, { owner: readName(last.name) as Name, value: last.value }, secondariesMs, signal),
    isKept,
  ])
  return { servers, ...(secondaries && { secondaries }) }
}

/**
 * Why an author cannot set so many more challenges now; undefined if it can. Servers exchange a record until a day after its end,
 * so removed ones count too.
 */
export function findChallengeLimit({ fleet, host }: Server, author: string, count: number): string | undefined {
  const since = host.clock.wallMs() - DAY_MS
  const known = fleet.challenges.set.made
    .values()
    .filter(({ expiresAt }) => expiresAt > since)
    .toArray()
  const formatLimit = (whose: string, max: number): string =>
    `${whose} set ${max} records that ended less than a day ago: try again later`
  if (
    known.filter((challenge) => limitHolderOf(challenge.author) === limitHolderOf(author)).length + count >
    PER_AUTHOR_MAX
  )
    return formatLimit(`${author} has`, PER_AUTHOR_MAX)
  return known.length + count > RECORDS_MAX ? formatLimit('all callers together have', RECORDS_MAX) : undefined
}

const DAY_MS = 86_400_000
const PER_AUTHOR_MAX = 2000
/** As many as fit into the part that servers exchange. */
const RECORDS_MAX = 8000

/**
 * Waits until the secondaries that get a NOTIFY answer with a challenge, since an authority may ask any name server. Undefined if
 * the zone has no secondaries.
 */
async function awaitSecondaries(
  { host, served }: Server,
  { owner, value }: { readonly owner: Name; readonly value: string },
  maxMs: number,
  signal?: AbortSignal,
): Promise<{ have: string[]; missing: string[] } | undefined> {
  const copy = served.current.compiled.copies.find(({ used }) => used.has(challengeKey(nameKey(owner))))
  if (copy === undefined) return undefined
  const { clock, dns } = host
  const end = clock.monotonicMs() + maxMs
  const reached = { have: [] as string[], missing: [] as string[] }
  await Promise.all(
    copy.notify.map(async ({ address, port }) => {
      let hasIt = false
      while (!hasIt && !signal?.aborted && clock.monotonicMs() + POLL_MS < end) {
        await clock.sleep(POLL_MS)
        const timeoutMs = Math.max(1, Math.min(ANSWER_MS, end - clock.monotonicMs()))
        const response = await dns
          .ask({ address, port, qname: owner, qtype: Rtype.TXT, timeoutMs, signal })
          .catch(() => undefined)
        hasIt = response?.answers.some(({ rdata }) => Buffer.from(rdata).includes(value)) === true
      }
      reached[hasIt ? 'have' : 'missing'].push(`${address} port ${port}`)
    }),
  )
  return reached
}

const POLL_MS = 250
const ANSWER_MS = 1000
