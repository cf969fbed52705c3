import type { OverridesClearedBody, ParsedInput } from '@windrose/api'
import { type Configuration, teamsIn } from '@windrose/config'
import type { Caller, Server } from '@windrose/core'
import {
  ApiError,
  authorOf,
  describeOverride,
  findExcess,
  formatOwner,
  formatTime,
  logOverrideCleared,
  toOverrideBody,
  touchedBy,
} from '@windrose/core'
import { formatHeldPool, isDrainAfterFall, matchOverrides, type Override } from '@windrose/overrides'
import { isCleared, type TwoPhaseSet } from '@windrose/store'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import { listTargetNames, readKnownTarget } from '@windrose/what-if'
import { findOverrideScope } from './override-effect.ts'
import { warnOfDisk } from './override-maker.ts'
import type { OverrideReach } from './override-reach.ts'

type Asked = ParsedInput<'DELETE /api/v1/overrides/{target}'>

/** Ends those of the named overrides that the caller may end. Throws an ApiError if there are none. */
export async function clearNamedOverrides(
  server: Server,
  reach: OverrideReach,
  asked: Asked,
  caller: Caller | undefined,
): Promise<OverridesClearedBody> {
  const { fleet, served } = server
  const by = authorOf(caller, asked.by)
  const { meant, booked } = findMeant(server, asked, caller?.team)
  const refusals = meant.map((override) => findRefusal(served.current.compiled.configuration, caller, override))
  const refused = new Set(meant.flatMap(({ id }, i) => (refusals[i] === undefined ? [] : id)))
  const cleared = meant.filter(({ id }) => !refused.has(id))
  if (cleared.length === 0) throw new ApiError(403, refusals.find((refusal) => refusal !== undefined)!)
  const { affected, ttlSeconds } = findOverrideScope(
    fleet,
    meant.map(({ target }) => target),
  )
  const areKept = cleared
    .filter(({ id }) => !isTakenOver(fleet.overrides.set, id))
    .map((override) => endOverride(server, override, by))
  const hasThem = (known: TwoPhaseSet<Override>): boolean => cleared.every(({ id }) => isCleared(known, id))
  const [reached] = await Promise.all([reach.await(hasThem), ...areKept])
  const warnings = [...warnOfRemaining(server, affected.endpoints), ...booked, ...warnOfDisk(server)]
  return { cleared: cleared.map(toOverrideBody), affected, ttlSeconds, warnings, ...reached }
}

/** Clears an override. It has ended on this server when this returns, and on its disk when the promise resolves. */
export function endOverride({ host, fleet, log }: Server, override: Override, by: string): Promise<void> {
  const isKept = fleet.clear({ id: override.id, by, at: host.clock.wallMs() })
  logOverrideCleared(log, override, by)
  return isKept
}

/** Who ends an abandoned drain, in the audit. */
export const TAKEN_OVER = 'windrose, because a later deploy has succeeded'

function isTakenOver({ cleared }: TwoPhaseSet<Override>, id: string): boolean {
  return cleared.get(id)?.by === TAKEN_OVER
}

/**
 * Finds the overrides that a request means. An operator names an override by its id, or by its target with or without `site:`. After a
 * split, one target stands for all. A target does not name its bookings, which may be those of a colleague: `booked` has a sentence for
 * each.
 */
function findMeant(
  { fleet, served }: Server,
  { target, author }: Asked,
  team: string | undefined,
): { readonly meant: readonly Override[]; readonly booked: readonly string[] } {
  const read = readKnownTarget(target, listTargetNames(served.current.compiled.configuration))
  const names = [target, `site:${target}`, `service:${target}`]
  if (!('problem' in read)) names.push(formatOverrideTarget(read.target))
  if (team !== undefined) names.push(`team:${team}/${target.replace(/^site:/, '')}`)
  const isNamed = (override: Override): boolean =>
    override.id === target ||
    names.includes(formatOverrideTarget(override.target)) ||
    (isDrainAfterFall(override) && names.includes(formatHeldPool(override.target)))
  const all = [...fleet.overrides.inForce, ...fleet.overrides.planned]
  const named = all.filter((override) => isNamed(override) && override.author === (author ?? override.author))
  const spared = new Set(
    fleet.overrides.planned.filter((override) => override.id !== target && named.includes(override)),
  )
  const booked = [...spared].map(
    (override) =>
      `still booked for ${formatTime(override.startsAt!)}: ${describeOverride(override)} (${override.author}); to cancel it, clear its id ${override.id}`,
  )
  const ids = new Set(named.flatMap((override) => (spared.has(override) ? [] : override.id)))
  const meant = all.filter(({ id }) => ids.has(id))
  if (meant.length > 0) return { meant, booked }
  // A failed deploy prints the command that ends its drain. That command still succeeds after a second attempt has ended the drain.
  const { set } = fleet.overrides
  if (isTakenOver(set, target) && set.made.has(target)) return { meant: [set.made.get(target)!], booked }
  const whose = author === undefined ? '' : ` by ${author.slice(0, 100)}`
  if (booked.length > 0)
    throw new ApiError(
      404,
      [`no active override${whose} of "${target.slice(0, 100)}"`, ...booked.slice(0, 5)].join('; '),
    )
  throw new ApiError(404, `no override${whose} with the id or target "${target.slice(0, 100)}"`)
}

/**
 * Says why a caller may not end an override, if it may not. A team ends its own overrides, also those of a service that it no longer has
 * (T6). In its services it ends the holds too, and what an earlier team has left there.
 */
export function findRefusal(
  configuration: Configuration,
  caller: Caller | undefined,
  override: Override,
): string | undefined {
  const touched = touchedBy(override.target)
  if (caller?.team === undefined || isDrainAfterFall(override)) return findExcess(configuration, caller, touched)
  const owner = teamOfAuthor(override.author)
  if (owner === caller.team) return findExcess(configuration, caller, { ...touched, team: owner })
  if (owner !== undefined) return findExcess(configuration, caller, touched)
  return (
    findExcess(configuration, caller, touched) ??
    `"${caller.name}" is limited to the team ${caller.team}; this override belongs to ${formatOwner(override)}, so ask ${override.author} to end it: ${describeOverride(override)}`
  )
}

/** Two drains of one site can be in force. After one is cleared, warns that the other remains. */
function warnOfRemaining({ fleet }: Server, endpoints: readonly string[]): readonly string[] {
  const { inForce } = fleet.overrides
  const matched = new Set(endpoints.flatMap(matchOverrides(inForce, teamsIn(fleet.endpointIndex.configuration))))
  return inForce
    .filter((override) => matched.has(override))
    .map((override) => `still in force: ${describeOverride(override)} (${override.author}, ${override.id})`)
}
