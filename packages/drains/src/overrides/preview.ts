import type { DetourBody, PreviewBody } from '@windrose/api'
import { ApiError, describeOverride, formatTime, type Server } from '@windrose/core'
import type { Override } from '@windrose/overrides'
import { formatFirst, formatMore, formatOverrideTarget, isFullDrain } from '@windrose/text'
import { listTargetNames, readKnownTarget } from '@windrose/what-if'
import { type Booking, listPeriods, type OverridePeriod } from './calendar.ts'
import { readDrainedTarget, tableUnder } from './obstacles/drained-target.ts'
import { describeDetour, findDetours } from './obstacles/find-detours.ts'
import { findSharing } from './obstacles/find-sharing.ts'
import { predictOverride } from './override-effect.ts'

/** The most periods of a preview. Each period costs as much as a preview without any. */
const PERIODS_MAX = 20

/**
 * Resolves a target, and computes the effect of an action on it in each period of its time. The checks are assumed to stay as they
 * are. For a `team`, a site stands for the team's pools there. `sharing` has the services that hand out its addresses at other sites.
 */
export function previewOverride(
  server: Server,
  asked: Omit<Booking, 'target'> & { readonly target: string },
  team?: string,
): Pick<Override, 'target'> & { effect: PreviewBody; sharing: readonly string[] } {
  const { fleet, host } = server
  const read = readKnownTarget(asked.target, listTargetNames(server.served.current.compiled.configuration))
  if ('problem' in read) throw new ApiError(400, read.problem)
  const { target } = read
  if (team !== undefined && target.kind === 'site')
    return previewOverride(server, { ...asked, target: `team:${team}/${target.site}` })
  const nowMs = host.clock.wallMs()
  const own: Override = { id: '', target, action: asked.action, reason: '', author: '', createdAt: nowMs }
  const drained = readDrainedTarget(fleet, target)
  const periods = listPeriods(fleet.overrides, { ...asked, target }, drained, nowMs, PERIODS_MAX + 1)
  const sharingServices = new Set<string>()
  const effects = periods.slice(0, PERIODS_MAX).map((period, i): PreviewBody => {
    const health = tableUnder(drained, period.overrides, nowMs)
    const alsoDrained = period.booked.filter(isFullDrain).map((override) => override.target)
    const effect = predictOverride(fleet, [own], { health, alsoDrained })
    const after = own.action === 'drain' ? tableUnder(drained, [...period.overrides, own], nowMs) : undefined
    const found = after ? findDetours(drained, health, after) : []
    const sharing = after ? findSharing(target, drained, after) : []
    for (const { service } of sharing) sharingServices.add(service)
    const detours = found.map(
      (detour): DetourBody => ({ ...detour, ...(i > 0 && { from: formatTime(period.fromMs) }) }),
    )
    const isNews = ({ kind, service }: DetourBody): boolean => kind === 'drained' || !effect.stranded.includes(service)
    return {
      ...effect,
      detours,
      warnings: [
        ...new Set([
          ...sharing.map(({ message }) => message),
          ...effect.warnings,
          ...detours.filter(isNews).map(describeDetour),
        ]),
      ],
    }
  })
  const warnings = effects.flatMap((effect, i) => {
    const earlier = new Set(effects.slice(0, i).flatMap((effect) => effect.warnings))
    return inPeriod(
      effect.warnings.filter((text) => !earlier.has(text)),
      periods[i]!,
      i > 0,
    )
  })
  const rest = periods[PERIODS_MAX]
  return {
    target,
    sharing: [...sharingServices],
    effect: {
      ...effects[0]!,
      stranded: [...new Set(effects.flatMap(({ stranded }) => stranded))],
      detours: firstOfEach(
        effects.flatMap(({ detours }) => detours),
        ({ service, family, kind }) => `${service} ${family} ${kind}`,
      ),
      warnings: [
        ...(read.warning === undefined ? [] : [read.warning]),
        ...warnings,
        ...(rest
          ? [
              `bookings from ${formatMinute(rest.fromMs)} on were not compared: give ${formatOverrideTarget(target)} an earlier end`,
            ]
          : []),
      ],
    },
  }
}

function firstOfEach<T>(all: readonly T[], toKey: (element: T) => string): T[] {
  return Map.groupBy(all, toKey)
    .values()
    .map(([first]) => first!)
    .toArray()
}

/** Names the time and the bookings behind the warnings of a period. The overrides in force are in the status for all to see. */
function inPeriod(
  warnings: readonly string[],
  { fromMs, booked }: OverridePeriod,
  isLater: boolean,
): readonly string[] {
  if (warnings.length === 0 || (!isLater && booked.length === 0)) return warnings
  const others = booked.map((override) => `${describeOverride(override)} (${override.author}, ${override.id})`)
  const cause =
    others.length === 0 ? 'another override has ended' : `this overlaps the booked ${formatFirst(others, 3)}`
  return [
    `from ${formatMinute(fromMs)}, ${cause}. Then ${warnings.slice(0, 5).join('; ')}${formatMore(warnings.length - 5)}`,
  ]
}

function formatMinute(timeMs: number): string {
  return `${formatTime(timeMs).slice(0, 16)}Z`
}
