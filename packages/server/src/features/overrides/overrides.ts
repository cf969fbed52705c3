import type { OverridesBody, PreviewBody } from '@windrose/api'
import { stateBeforeLoss } from '@windrose/fleet'
import {
  differInShare,
  type GrowingSet,
  idOfNumber,
  isCleared,
  matchesOverride,
  type Override,
  printOverrideTarget,
} from '@windrose/health'
import { printFirst } from '@windrose/text'
import { knownNames, readKnownTarget } from '@windrose/what-if'
import { authorOf } from '../../control/access/caller.ts'
import { refuseExcess, touchedBy } from '../../control/access/token-limits.ts'
import { awaitServers } from '../../control/await-servers.ts'
import { ApiError } from '../../core/api-error.ts'
import type { Server } from '../../core/server.ts'
import { warnOfGuarantees } from '../guarantees/warn-of-guarantees.ts'
import { predictOverride } from './override-effect.ts'
import { describeOverride, logCleared, logMade, printOverride } from './print-override.ts'
import { refuseTeamOveruse } from './team-overuse.ts'

/**
 * Operators drain a target, or force it up or down. This feature makes and clears overrides, and warns of their effect
 * (`predictOverride`). The fleet shares and saves them, and applies them to the health table in each `Fleet.step`.
 */
export function startOverrides(server: Server): void {
  const { host, routes, fleet, served, log } = server
  // Ids follow each other, so that those of cleared overrides can be kept as ranges. One that expires would leave a gap for ever.
  const next = { lasting: Number.parseInt(host.chance.hex(5), 16), expiring: Number.parseInt(host.chance.hex(5), 16) }

  routes.add('GET /api/v1/overrides', async (): Promise<OverridesBody> => {
    const { inForce, planned } = fleet.overrides
    return { overrides: inForce.map(printOverride), planned: planned.map(printOverride) }
  })

  routes.add('GET /api/v1/overrides/preview', async ({ target, action }) => preview(server, target, action).effect)

  routes.add('POST /api/v1/overrides', async (asked, { caller, signal, reply }) => {
    const { action, reason, from, for: durationMs, share = 1, outage, dryRun } = asked
    const author = authorOf(caller, asked.author)
    const createdAt = host.clock.wallMs()
    // Compute the effect before the override is in force, to compare with the present state.
    const { target, effect } = preview(server, asked.target, action)
    refuseExcess(served.current.compiled.configuration, caller, touchedBy(target))
    for (const service of outage ?? []) {
      refuseUnaffected(service, effect)
      // An announcement covers the service at all its sites.
      refuseExcess(served.current.compiled.configuration, caller, touchedBy({ kind: 'service', service }))
    }
    if (from !== undefined && from <= createdAt)
      throw new ApiError(400, 'from is in the past: leave it out to begin now')
    const startsAt = from ?? createdAt
    const expiresAt = durationMs === undefined ? asked.expires : startsAt + durationMs
    if (expiresAt !== undefined && expiresAt <= startsAt) {
      throw new ApiError(400, from === undefined ? 'expires is in the past' : 'expires is before from')
    }
    const series = expiresAt === undefined ? 'lasting' : 'expiring'
    const id = dryRun ? host.chance.hex(5) : idOfNumber(next[series]++)
    const times = { ...(from === undefined ? {} : { startsAt }), ...(expiresAt === undefined ? {} : { expiresAt }) }
    const percent = Math.round(share * 100)
    const override: Override = {
      id,
      target,
      action,
      ...(percent < 100 && { percent }),
      ...(outage && { outage }),
      reason,
      author,
      createdAt,
      ...times,
    }
    const { replaced, notes } = findReplaced(override, fleet.overrides.inForce)
    if (caller?.team !== undefined && !dryRun) refuseTeamOveruse(fleet.overrides, author, replaced.length)
    const { affected, ttlSeconds } = effect
    const warnings = [...effect.warnings.map((text) => (percent < 100 ? `for a full drain: ${text}` : text)), ...notes]
    const body = {
      override: printOverride(override),
      ...(replaced.length > 0 && { replaced: replaced.map(printOverride) }),
      affected,
      ttlSeconds,
      warnings,
    }
    const broken = warnOfGuarantees(server, override, signal)
    if (dryRun) return { ...body, warnings: [...warnings, ...(await broken)], servers: { have: [], missing: [] } }
    // One change, so that no server has neither drain for a moment.
    const cleared = replaced.map((one) => ({ id: one.id, by: author, at: createdAt }))
    const isForDuration = durationMs !== undefined && from === undefined
    const isKept = fleet.change(fleet.overrides, { made: [override], cleared, isForDuration })
    logMade(log, override)
    for (const one of replaced) logCleared(log, one, author)
    reply.code(201)
    const reached = awaitServers(server, fleet.overrides, ({ made }) => made.has(id))
    const [servers, guarantees] = await Promise.all([reached, broken, isKept])
    return {
      ...body,
      warnings: [
        ...warnings,
        ...guarantees,
        ...warnOfEarlierReleases(server, override, servers.missing),
        ...warnOfDisk(server),
      ],
      servers,
    }
  })

  routes.add('DELETE /api/v1/overrides/{target}', async ({ target, author, by: named }, { caller }) => {
    const by = authorOf(caller, named)
    const read = readKnownTarget(target, knownNames(served.current.compiled.configuration))
    const resolved = 'problem' in read ? target : printOverrideTarget(read.target)
    const cleared = [...fleet.overrides.inForce, ...fleet.overrides.planned].filter(
      (override) =>
        (isMeant(override, target) || isMeant(override, resolved)) &&
        (author === undefined || override.author === author),
    )
    if (cleared.length === 0) {
      const whose = author === undefined ? '' : ` by ${author.slice(0, 100)}`
      throw new ApiError(404, `no override${whose} with the id or target "${target.slice(0, 100)}"`)
    }
    for (const one of cleared)
      refuseExcess(served.current.compiled.configuration, caller, { ...touchedBy(one.target), author: one.author })
    const { affected, ttlSeconds } = effectOf(server, cleared)
    const areKept = cleared.map((override) => {
      const isKept = fleet.clear({ id: override.id, by, at: host.clock.wallMs() })
      logCleared(log, override, by)
      return isKept
    })
    const hasThem = (known: GrowingSet<Override>) => cleared.every(({ id }) => isCleared(known, id))
    const [servers] = await Promise.all([awaitServers(server, fleet.overrides, hasThem), ...areKept])
    const warnings = [...warnOfRemaining(server, affected.endpoints), ...warnOfDisk(server)]
    return { cleared: cleared.map(printOverride), affected, ttlSeconds, warnings, servers }
  })
}

function refuseUnaffected(service: string, { affected: { services } }: PreviewBody): void {
  if (services.includes(service)) return
  const expected = services.length === 0 ? 'it affects no service' : `name one of ${printFirst(services, 5)}`
  throw new ApiError(400, `cannot announce an outage of "${service}", which this override does not affect: ${expected}`)
}

/**
 * The drains that a new one replaces: those of its target with another share. A full drain of another author stays, because the
 * site may be switched off; so does a drill. A planned drain replaces nothing.
 */
function findReplaced(
  made: Override,
  inForce: readonly Override[],
): { readonly replaced: readonly Override[]; readonly notes: readonly string[] } {
  const others = inForce.filter((one) => differInShare(one, made))
  const mayEnd = ({ percent, author, drill }: Override): boolean =>
    made.startsAt === undefined && (percent !== undefined || (author === made.author && drill !== true))
  const notes = others
    .filter((one) => !mayEnd(one))
    .map((one) => `still in force, and the larger share applies: ${describeOverride(one)} (${one.author}, ${one.id})`)
  return { replaced: others.filter(mayEnd), notes }
}

/** Release b7b9a8c8, the one that sends no commit, ignores partial drains. This can go when it can no longer be in a fleet. */
function warnOfEarlierReleases(
  { fleet }: Server,
  { percent }: Override,
  missing: readonly string[],
): readonly string[] {
  if (percent === undefined) return []
  return fleet.peers
    .filter(({ vantage, name, body }) => body.commit === undefined && missing.includes(`${vantage}/${name}`))
    .map(
      ({ vantage, name, body }) =>
        `server ${vantage}/${name} runs ${body.version}, which ignores a drain with a share: upgrade it`,
    )
}

/** Whether an operator's input means this override: its id, or its target with or without `site:`. */
function isMeant({ id, target }: Override, which: string): boolean {
  const text = printOverrideTarget(target)
  return id === which || text === which || text === `site:${which}` || text === `service:${which}`
}

/** Resolves a target, and computes the effect of an action on it. Throws an ApiError for an unknown target. */
export function preview(
  server: Server,
  text: string,
  action: Override['action'],
): Pick<Override, 'target'> & { effect: PreviewBody } {
  const read = readKnownTarget(text, knownNames(server.served.current.compiled.configuration))
  if ('problem' in read) throw new ApiError(400, read.problem)
  const effect = effectOf(server, [{ target: read.target, action }])
  const warnings = [...(read.warning === undefined ? [] : [read.warning]), ...effect.warnings]
  return { target: read.target, effect: { ...effect, warnings } }
}

function effectOf({ fleet, served }: Server, overrides: readonly Pick<Override, 'target' | 'action'>[]): PreviewBody {
  const { configuration, geography } = served.current.compiled
  return predictOverride(overrides, configuration, stateBeforeLoss(fleet, geography.maps))
}

/** Two drains of one site can be in force. After one is cleared, warns that the other remains. */
function warnOfRemaining({ fleet }: Server, endpoints: readonly string[]): readonly string[] {
  const { inForce } = fleet.overrides
  return inForce
    .filter(({ target }) => endpoints.some((id) => matchesOverride(target, id)))
    .map((override) => `still in force: ${describeOverride(override)} (${override.author}, ${override.id})`)
}

/** Warns if the override could not be saved: it is in force, but would be lost in a restart. */
export function warnOfDisk({ fleet }: Server): readonly string[] {
  return fleet.problems.all.flatMap(({ kind, message }) => (kind === 'state_not_saved' ? [message] : []))
}
