import type { OverrideMadeBody, ParsedInput, PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import type { Caller, Server } from '@windrose/core'
import {
  ApiError,
  authorOf,
  describeOverride,
  logOverrideCleared,
  logOverrideMade,
  refuseExcess,
  toOverrideBody,
  touchedBy,
} from '@windrose/core'
import { warnOfGuarantees } from '@windrose/monitoring'
import { differInShare, isOfPlatform, matchOverrides, type Override } from '@windrose/overrides'
import { idOfNumber } from '@windrose/store'
import { teamOfAuthor } from '@windrose/system'
import { formatFirst, formatOverrideTarget } from '@windrose/text'
import { findLinger } from './linger.ts'
import type { OverrideReach } from './override-reach.ts'
import { refuseOveruse } from './overuse.ts'
import { previewOverride } from './preview.ts'
import { isRepeatOf } from './repeated-request.ts'

/** An override that its caller may make. It gets its final id when it is made. */
export interface OverrideDraft {
  readonly override: Override
  /** It is computed before the override is in force, to compare with the present state. */
  readonly effect: PreviewBody
  readonly isForDuration: boolean
  readonly lingerSeconds: number
}

/** Turns requests into overrides. */
export class OverrideMaker {
  readonly #server: Server
  readonly #reach: OverrideReach
  /** Ids follow each other, so that those of cleared overrides can be kept as ranges. One that expires would leave a gap for ever. */
  readonly #next: { lasting: number; expiring: number }

  constructor(server: Server, reach: OverrideReach) {
    const first = (): number => Number.parseInt(server.host.chance.hex(5), 16)
    this.#server = server
    this.#reach = reach
    this.#next = { lasting: first(), expiring: first() }
  }

  /** Checks a request, and changes nothing. Throws an ApiError. */
  draft(asked: ParsedInput<'POST /api/v1/overrides'>, caller: Caller | undefined): OverrideDraft {
    const { host, served, fleet } = this.#server
    const { action, reason, from, for: durationMs, share = 1, outage } = asked
    const createdAt = host.clock.wallMs()
    const startsAt = from ?? createdAt
    const expiresAt = durationMs === undefined ? asked.expires : startsAt + durationMs
    const team = action === 'drain' ? caller?.team : undefined
    const { target, effect, sharing } = previewOverride(
      this.#server,
      { target: asked.target, action, startsAt: from, expiresAt },
      team,
    )
    const isGuessed = target.kind === 'team' && !asked.target.startsWith('team:')
    if (isGuessed && caller?.others?.some(({ team }) => team !== target.team))
      throw new ApiError(400, `"${caller.name}" is in several teams: name one, as in ${formatOverrideTarget(target)}`)
    refuseExcess(served.current.compiled.configuration, caller, touchedBy(target))
    for (const service of outage ?? []) {
      if (!sharing.includes(service)) refuseUnaffected(service, effect)
      // An announcement covers the service at all its sites.
      refuseExcess(served.current.compiled.configuration, caller, touchedBy({ kind: 'service', service }))
    }
    if (from !== undefined && from <= createdAt)
      throw new ApiError(400, 'from is in the past: leave it out to begin now')
    if (expiresAt !== undefined && expiresAt <= startsAt) {
      throw new ApiError(400, from === undefined ? 'expires is in the past' : 'expires is before from')
    }
    const times = { ...(from === undefined ? {} : { startsAt }), ...(expiresAt === undefined ? {} : { expiresAt }) }
    const percent = Math.round(share * 100)
    const override: Override = {
      id: asked.dryRun ? host.chance.hex(5) : '',
      target,
      action,
      ...(percent < 100 && { percent }),
      ...(outage && { outage }),
      reason,
      author: authorOf(caller, asked.author),
      createdAt,
      ...times,
    }
    const isForDuration = durationMs !== undefined && from === undefined
    const lingerSeconds = findLinger(fleet, override, effect.affected.services, asked.linger)
    return { override, effect, isForDuration, lingerSeconds }
  }

  /** The response to a dry run. It reads the overrides in force at once, and then waits for the proof of the guarantees. */
  async describe({ override, effect, lingerSeconds }: OverrideDraft, signal: AbortSignal): Promise<OverrideMadeBody> {
    const { replaced, notes } = findReplaced(override, this.#server.fleet.overrides.inForce)
    const warnings = effect.warnings.map((text) =>
      override.percent === undefined ? text : `for a full drain: ${text}`,
    )
    // A deploy gives up redundancy on purpose, and dozens of pipelines would queue for the proof.
    const broken = override.deploy === undefined ? warnOfGuarantees(this.#server, override, signal) : []
    return {
      override: toOverrideBody(override),
      ...(replaced.length > 0 && { replaced: replaced.map(toOverrideBody) }),
      affected: effect.affected,
      ttlSeconds: effect.ttlSeconds,
      stranded: effect.stranded,
      detours: effect.detours,
      ...(lingerSeconds > 0 && { lingerSeconds }),
      warnings: [...warnings, ...notes, ...warnOfPlatform(this.#server, override, effect), ...(await broken)],
      servers: { have: [], missing: [] },
      ...this.#reach.beyondFleet(),
    }
  }

  /**
   * The override is in force on this server when this returns, and on its disk when there is a response. A repeated request gets the
   * override of the first one. Throws an ApiError.
   */
  make(
    draft: OverrideDraft,
    signal: AbortSignal,
  ): { readonly override: Override; readonly response: Promise<OverrideMadeBody> } {
    const server = this.#server
    const { fleet, log } = server
    const { author, createdAt, expiresAt } = draft.override
    const { replaced } = findReplaced(draft.override, fleet.overrides.inForce)
    const first = [...fleet.overrides.inForce, ...fleet.overrides.planned].find((override) =>
      isRepeatOf(override, draft.override),
    )
    if (first !== undefined && replaced.length === 0)
      return { override: first, response: this.#respond(first, this.describe({ ...draft, override: first }, signal)) }
    refuseOveruse(fleet.overrides, draft.override, replaced)
    const id = idOfNumber(this.#next[expiresAt === undefined ? 'lasting' : 'expiring']++)
    const override = { ...draft.override, id }
    const described = this.describe({ ...draft, override }, signal)
    // One change, so that no server has neither drain for a moment.
    const cleared = replaced.map((override) => ({ id: override.id, by: author, at: createdAt }))
    const isKept = fleet.change(fleet.overrides, { made: [override], cleared, isForDuration: draft.isForDuration })
    logOverrideMade(log, override)
    for (const override of replaced) logOverrideCleared(log, override, author)
    return { override, response: this.#respond(override, described, isKept) }
  }

  async #respond(
    { id }: Override,
    described: Promise<OverrideMadeBody>,
    isKept?: Promise<void>,
  ): Promise<OverrideMadeBody> {
    const [body, reach] = await Promise.all([described, this.#reach.await(({ made }) => made.has(id)), isKept])
    return { ...body, warnings: [...body.warnings, ...warnOfDisk(this.#server)], ...reach }
  }
}

function refuseUnaffected(service: string, { affected: { services } }: PreviewBody): void {
  if (services.includes(service)) return
  const expected = services.length === 0 ? 'it affects no service' : `name one of ${formatFirst(services, 5)}`
  throw new ApiError(400, `cannot announce an outage of "${service}", which this override does not affect: ${expected}`)
}

/**
 * The drains that a new one replaces: those of its target with another share. A full drain of another author stays, because the
 * site may be switched off; so does that of a drill or a deploy. A team replaces only its own (T6). A planned drain and a deploy
 * replace nothing. A drain that has several targets after a split stays, because the others would serve again.
 */
function findReplaced(
  made: Override,
  inForce: readonly Override[],
): { readonly replaced: readonly Override[]; readonly notes: readonly string[] } {
  const others = inForce.filter((override) => differInShare(override, made))
  const team = teamOfAuthor(made.author)
  const mayEnd = ({ id, percent, author, drill, deploy }: Override): boolean =>
    inForce.filter((override) => override.id === id).length === 1 &&
    (made.startsAt ?? made.deploy) === undefined &&
    (team === undefined || team === teamOfAuthor(author)) &&
    (percent !== undefined || (author === made.author && drill !== true && deploy === undefined))
  const notes = others
    .filter((override) => !mayEnd(override))
    .map(
      (override) =>
        `still in force, and the larger share applies: ${describeOverride(override)} (${override.author}, ${override.id})`,
    )
  return { replaced: others.filter(mayEnd), notes }
}

/**
 * Warns where a team's override and one of the platform oppose each other. A team's forced "up" has no effect under the platform's drain,
 * even a partial one. Whichever comes second is told.
 */
function warnOfPlatform({ fleet }: Server, made: Override, { affected }: PreviewBody): readonly string[] {
  const beats = (winner: Override, other: Override): boolean =>
    isOfPlatform(winner) && winner.action !== 'up' && !isOfPlatform(other) && other.action === 'up'
  const opposed = fleet.overrides.inForce.filter((override) => beats(override, made) || beats(made, override))
  const met = new Set(affected.endpoints.flatMap(matchOverrides(opposed, teamsIn(fleet.endpointIndex.configuration))))
  const what = made.action === 'up' ? "the platform's override wins" : "this suspends a team's override"
  return [...met].map((override) => `${what}: ${describeOverride(override)} (${override.author})`)
}

/** Warns if the override could not be saved: it is in force, but would be lost in a restart. */
export function warnOfDisk({ fleet }: Server): readonly string[] {
  return fleet.problems.all.flatMap(({ kind, message }) => (kind === 'state_not_saved' ? [message] : []))
}
