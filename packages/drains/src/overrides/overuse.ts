import { ApiError } from '@windrose/core'
import { type Fleet, isAlertDrain } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import { findOveruse, SharedUsage, teamOfAuthor } from '@windrose/system'

type Overrides = Pick<Fleet['overrides'], 'inForce' | 'planned' | 'set'>

const ACTIVE = { what: 'overrides of teams', max: 200 } as const
/** One that has an end is kept for a day after it, also if it was cleared. */
const KEPT = { what: 'bytes in the overrides that teams have had within a day', max: 1_048_576 } as const
const BOOKED_BY_TEAMS = { what: 'bytes in the bookings of teams', max: 131_072 } as const
const BOOKED_BY_PLATFORM = { what: 'bytes in the bookings of the platform', max: 1_048_576 } as const

/**
 * Throws an ApiError if there is no room for an override in place of the `replaced` ones. All overrides travel in one part of limited size,
 * in which teams must leave room for the platform, and bookings for what is in force. Alerts have their own limit.
 */
export function refuseOveruse(overrides: Overrides, asked: Override, replaced: readonly Override[]): void {
  if (teamOfAuthor(asked.author) !== undefined) refuseTeamOveruse(overrides, asked, replaced)
  else if (asked.startsAt !== undefined) refuseBooking(overrides, asked)
}

function refuseBooking({ planned, set }: Overrides, asked: Override): void {
  const booked = [...new Set(planned.map(({ id }) => set.made.get(id)!))]
  const octets = booked
    .filter(({ author }) => teamOfAuthor(author) === undefined)
    .reduce((sum, booking) => sum + countOctets(booking), countOctets(asked))
  const overuse = findOveruse(BOOKED_BY_PLATFORM.what, octets, BOOKED_BY_PLATFORM.max, 0)
  if (overuse !== undefined)
    throw new ApiError(429, `${overuse}; book it when earlier ones have begun, or write shorter reasons`)
}

function refuseTeamOveruse({ inForce, set }: Overrides, asked: Override, replaced: readonly Override[]): void {
  const { author } = asked
  const usage = new SharedUsage()
  const active = new Set(inForce.map(({ id }) => id))
  for (const override of set.made.values()) {
    if (teamOfAuthor(override.author) === undefined || isAlertDrain(override)) continue
    const { id, startsAt, expiresAt, deploy } = override
    // A booking takes only the room of bookings, for as long as its text is kept: all may begin at once, and must then block no drain.
    if (startsAt === undefined && active.has(id)) usage.add(ACTIVE.what, override.author, 1)
    if (startsAt !== undefined) usage.add(BOOKED_BY_TEAMS.what, override.author, countOctets(override))
    else if (expiresAt !== undefined) usage.add(KEPT.what, override.author, countOctets(override))
    else if (deploy !== undefined)
      usage.add(KEPT.what, override.author, [...deploy.sick, ...Object.entries(deploy.failing ?? {})].join().length)
  }
  if (asked.startsAt !== undefined) {
    const booked = usage.findOveruse(BOOKED_BY_TEAMS.what, author, countOctets(asked), BOOKED_BY_TEAMS.max)
    if (booked !== undefined)
      throw new ApiError(429, `${booked}; book it a day after earlier ones have ended, or write shorter reasons`)
    return
  }
  const freed = replaced.filter(({ startsAt }) => startsAt === undefined).length
  const tooMany = usage.findOveruse(ACTIVE.what, author, 1 - freed, ACTIVE.max)
  if (tooMany !== undefined) throw new ApiError(429, `${tooMany}; clear some, or drain whole pools`)
  const kept = usage.findOveruse(KEPT.what, author, 1, KEPT.max)
  if (kept !== undefined) throw new ApiError(429, `${kept}; try again later, and write shorter reasons`)
}

function countOctets(override: Override): number {
  return Buffer.byteLength(JSON.stringify(override))
}
