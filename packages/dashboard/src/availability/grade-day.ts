import type { AvailabilityFiguresBody } from '@windrose/api'

/** The grades of a day, with their words in the legend. */
export const GRADES = {
  good: '99.9 % or more',
  fair: '99 % or more',
  poor: 'below 99 %',
  resort: 'last resort',
  announced: 'announced outage',
  none: 'no data',
} as const

/**
 * Grades a day for its bar. Neither the last resort nor an announced outage hides failed requests. `known` is the share of the day so far
 * that has data.
 */
export function gradeDay(day: AvailabilityFiguresBody): {
  readonly grade: keyof typeof GRADES
  readonly known: number
} {
  const { availability, measuredSeconds, lastResortSeconds, announcedSeconds, noDataSeconds } = day
  const seconds = measuredSeconds + lastResortSeconds + announcedSeconds
  if (availability === null && seconds === 0) return { grade: 'none', known: 0 }
  const known = seconds / (seconds + noDataSeconds)
  if (availability !== null && availability < 0.999) return { grade: availability < 0.99 ? 'poor' : 'fair', known }
  if (lastResortSeconds > 0) return { grade: 'resort', known }
  return { grade: announcedSeconds > 0 ? 'announced' : 'good', known }
}
