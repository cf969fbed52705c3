import { type Fleet, isAlertDrain } from '@windrose/fleet'
import { teamOfAuthor, Usage } from '@windrose/system'
import { ApiError } from '../../core/api-error.ts'

const ACTIVE = { what: 'overrides of teams', max: 200 } as const
/** One that has an end is kept for a day after it, also if it was cleared. */
const KEPT = { what: 'bytes in the overrides that teams have had within a day', max: 1_048_576 } as const

/**
 * All overrides travel in one part of limited size, in which teams must leave room for the platform. Alerts have their own limit. Throws
 * an ApiError if the author may not make an override in place of so many others.
 */
export function refuseTeamOveruse(
  { inForce, planned, set }: Pick<Fleet['overrides'], 'inForce' | 'planned' | 'set'>,
  author: string,
  replaced: number,
): void {
  const [usage, standing] = [new Usage(), new Set([...inForce, ...planned].map(({ id }) => id))]
  for (const one of set.made.values()) {
    if (teamOfAuthor(one.author) === undefined || isAlertDrain(one)) continue
    if (standing.has(one.id)) usage.add(ACTIVE.what, one.author, 1)
    if (one.expiresAt !== undefined) usage.add(KEPT.what, one.author, Buffer.byteLength(JSON.stringify(one)))
    else if (one.deploy !== undefined)
      usage.add(KEPT.what, one.author, [...one.deploy.sick, ...Object.entries(one.deploy.failing ?? {})].join().length)
  }
  const active = usage.findOveruse(ACTIVE.what, author, 1 - replaced, ACTIVE.max)
  if (active !== undefined) throw new ApiError(429, `${active}; clear some, or drain whole pools`)
  const kept = usage.findOveruse(KEPT.what, author, 1, KEPT.max)
  if (kept !== undefined) throw new ApiError(429, `${kept}; try again later, and write shorter reasons`)
}
