import type { AvailabilityFiguresBody } from '@windrose/api'

/** The grades of a day, with their words in the legend. */
export const GRADES = {
  good: '99.9 % or more',
  fair: '99 % or more',
  poor: 'below 99 %',
  announced: 'announced outage',
  none: 'no data',
} as const

/** An announced outage does not hide an unannounced one. `known` is the share of the day so far that has data. */
export function gradeDay(day: AvailabilityFiguresBody): {
  readonly grade: keyof typeof GRADES
  readonly known: number
} {
  const { availability, measuredSeconds, announcedSeconds, noDataSeconds } = day
  const seconds = measuredSeconds + announcedSeconds
  if (availability === null && announcedSeconds === 0) return { grade: 'none', known: 0 }
  const known = seconds / (seconds + noDataSeconds)
  if (availability !== null && availability < 0.999) return { grade: availability < 0.99 ? 'poor' : 'fair', known }
  return { grade: announcedSeconds > 0 ? 'announced' : 'good', known }
}
