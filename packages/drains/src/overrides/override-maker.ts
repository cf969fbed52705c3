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
import type { Fleet } from '@windrose/fleet'
import { warnOfGuarantees } from '@windrose/monitoring'
import { isOfPlatform, matchOverrides, type Override } from '@windrose/overrides'
import { idOfNumber } from '@windrose/store'
import { formatFirst, formatOverrideTarget } from '@windrose/text'
import { listTargetNames, readKnownTarget } from '@windrose/what-if'
import { findLinger } from './linger.ts'
import { findObstacles } from './obstacles/find-obstacles.ts'
import { findOverrideScope, type OverrideScope } from './override-effect.ts'
import type { OverrideReach } from './override-reach.ts'
import { refuseOveruse } from './overuse.ts'
import { type Outlook, previewOverride, type QueriesOf } from './preview/preview.ts'
import { isRepeatOf } from './repeated-request.ts'
import { findReplaced } from './replaced-drains.ts'

/** An override that its caller may make. It gets its final id when it is made. */
export interface OverrideDraft {
  readonly override: Override
  readonly effect: OverrideScope
  /** Warnings about the request itself. */
  readonly notes: readonly string[]
  readonly isForDuration: boolean
  readonly lingerSeconds: number
}

type AskedOverride = Pick<Request, 'target' | 'action'> & Partial<Request>
type Request = ParsedInput<'POST /api/v1/overrides'>

/** The longest time that a preview may take by itself, and in the response to an override, for which commands wait 10 s. */
const PREVIEW_MS = 60_000
const RESPONSE_MS = 5000

/** Turns requests into overrides. */
export class OverrideMaker {
  readonly #server: Server
  readonly #reach: OverrideReach
  readonly #queriesOf: QueriesOf
  /** Ids follow each other, so that those of cleared overrides can be kept as ranges. One that expires would leave a gap for ever. */
  readonly #next: { lasting: number; expiring: number }

  constructor(server: Server, reach: OverrideReach, queriesOf: QueriesOf) {
    const first = (): number => Number.parseInt(server.host.chance.hex(5), 16)
    this.#server = server
    this.#reach = reach
    this.#queriesOf = queriesOf
    this.#next = { lasting: first(), expiring: first() }
  }

  /** The override that a request asks for, and its scope. It checks no rights. Throws an ApiError. */
  #read(
    asked: AskedOverride,
    caller: Caller | undefined,
    team?: string,
  ): Pick<OverrideDraft, 'override' | 'effect' | 'notes'> {
    const { host, fleet } = this.#server
    const { action, reason = '', from, for: durationMs, share = 1, outage } = asked
    const createdAt = host.clock.wallMs()
    const expiresAt = durationMs === undefined ? asked.expires : (from ?? createdAt) + durationMs
    const { target, warning } = resolveTarget(this.#server, asked.target, team)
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
      ...(from !== undefined && { startsAt: from }),
      ...(expiresAt !== undefined && { expiresAt }),
    }
    return { override, effect: findOverrideScope(fleet, [target]), notes: warning === undefined ? [] : [warning] }
  }

  /** The preview for anybody who may read. Rejects with an ApiError. */
  async preview(asked: AskedOverride, caller: Caller | undefined, signal: AbortSignal): Promise<PreviewBody> {
    const { override, effect, notes } = this.#read(asked, caller)
    const outlook = await previewOverride(this.#server, override, this.#queriesOf, PREVIEW_MS, signal)
    return { ...effect, ...outlook, warnings: [...notes, ...outlook.warnings] }
  }

  /** Checks a request, and changes nothing. Throws an ApiError. */
  draft(asked: ParsedInput<'POST /api/v1/overrides'>, caller: Caller | undefined): OverrideDraft {
    const { served, fleet } = this.#server
    const { override, effect, notes } = this.#read(asked, caller, asked.action === 'drain' ? caller?.team : undefined)
    const { target, outage, createdAt, startsAt: from, expiresAt } = override
    const isGuessed = target.kind === 'team' && !asked.target.startsWith('team:')
    if (isGuessed && caller?.others?.some(({ team }) => team !== target.team))
      throw new ApiError(400, `"${caller.name}" is in several teams: name one, as in ${formatOverrideTarget(target)}`)
    refuseExcess(served.current.compiled.configuration, caller, touchedBy(target))
    for (const service of outage ?? []) {
      refuseUnaffected(fleet, service, override, effect)
      // An announcement covers the service at all its sites.
      refuseExcess(served.current.compiled.configuration, caller, touchedBy({ kind: 'service', service }))
    }
    if (from !== undefined && from <= createdAt)
      throw new ApiError(400, 'from is in the past: leave it out to begin now')
    if (expiresAt !== undefined && expiresAt <= (from ?? createdAt)) {
      throw new ApiError(400, from === undefined ? 'expires is in the past' : 'expires is before from')
    }
    const isForDuration = asked.for !== undefined && from === undefined
    const lingerSeconds = findLinger(fleet, override, effect.affected.services, asked.linger)
    return { override, effect, notes, isForDuration, lingerSeconds }
  }

  /** The response to a dry run. It reads the state at once, and then waits for the preview and the proof of the guarantees. */
  async describe(draft: OverrideDraft, signal: AbortSignal, isMade = false): Promise<OverrideMadeBody> {
    const { override, effect, notes, lingerSeconds } = draft
    const replaced = findReplaced(override, this.#server.fleet.overrides.inForce)
    const opposed = warnOfPlatform(this.#server, override, effect)
    const preview = previewOverride(this.#server, override, this.#queriesOf, isMade ? RESPONSE_MS : PREVIEW_MS, signal)
    const [{ stranded, detours, warnings }, broken] = await Promise.all([
      isMade ? preview.catch(withoutPreview) : preview,
      // A deploy gives up redundancy on purpose, and dozens of pipelines would queue for the proof.
      override.deploy === undefined ? warnOfGuarantees(this.#server, override, signal) : [],
    ])
    return {
      override: toOverrideBody(override),
      ...(replaced.length > 0 && { replaced: replaced.map(toOverrideBody) }),
      ...effect,
      stranded,
      detours,
      ...(lingerSeconds > 0 && { lingerSeconds }),
      warnings: [...notes, ...warnings, ...opposed, ...broken],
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
    const first = [...fleet.overrides.inForce, ...fleet.overrides.planned].find((override) =>
      isRepeatOf(override, draft.override),
    )
    const replaced = findReplaced(draft.override, fleet.overrides.inForce)
    if (first !== undefined && findReplaced(first, fleet.overrides.inForce).length === 0)
      return {
        override: first,
        response: this.#respond(first, this.describe({ ...draft, override: first }, signal, true)),
      }
    refuseOveruse(fleet.overrides, draft.override, replaced)
    const id = idOfNumber(this.#next[expiresAt === undefined ? 'lasting' : 'expiring']++)
    const override = { ...draft.override, id }
    const described = this.describe({ ...draft, override }, signal, true)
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

/** An override that has been made stands, whatever has become of its preview. */
function withoutPreview(error: Error): Outlook {
  return { stranded: [], detours: [], warnings: [`no preview: ${error.message}`] }
}

/** Reads the target of a request. For a `team`, a site stands for the team's pools there. Throws an ApiError. */
export function resolveTarget(
  server: Server,
  text: string,
  team?: string,
): Pick<Override, 'target'> & { readonly warning?: string | undefined } {
  const read = readKnownTarget(text, listTargetNames(server.served.current.compiled.configuration))
  if ('problem' in read) throw new ApiError(400, read.problem)
  const { target } = read
  return team !== undefined && target.kind === 'site' ? resolveTarget(server, `team:${team}/${target.site}`) : read
}

/** An outage can be announced for an affected service, and for one that hands out an address of the target at another site. */
function refuseUnaffected(
  fleet: Fleet,
  service: string,
  made: Override,
  { affected: { services } }: OverrideScope,
): void {
  if (services.includes(service)) return
  const question = { target: made.target, overrides: [...fleet.overrides.inForce, made] }
  if (findObstacles(fleet, question, ['sharing']).some((sharing) => sharing.service === service)) return
  const expected = services.length === 0 ? 'it affects no service' : `name one of ${formatFirst(services, 5)}`
  throw new ApiError(400, `cannot announce an outage of "${service}", which this override does not affect: ${expected}`)
}

/**
 * Warns where a team's override and one of the platform oppose each other. A team's forced "up" has no effect under the platform's drain,
 * even a partial one. Whichever comes second is told.
 */
function warnOfPlatform({ fleet }: Server, made: Override, { affected }: OverrideScope): readonly string[] {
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
