import type { AvailabilityFiguresBody } from '@windrose/api'

/** Formats an availability: `99.95 %`, `99.999 %`, `no data`. It is rounded down, so only a time without any loss has `100 %`. */
export function formatAvailability(availability: number | null): string {
  if (availability === null) return 'no data'
  if (availability >= 1) return '100 %'
  const decimals = availability >= 0.9999 ? 3 : 2
  const whole = 100 * 10 ** decimals
  // The small addend keeps 0.57, which is 0.56999... in binary, at 57 %.
  const parts = Math.min(whole - 1, Math.floor(availability * whole + 1e-7))
  return `${(parts / 10 ** decimals).toFixed(decimals)} %`
}

/** Formats a time that was lost or measured, in at most two units: `0 s`, `< 1 s`, `4 min 12 s`, `29 d 3 h`. */
export function formatTimeLost(seconds: number): string {
  if (seconds > 0 && seconds < 1) return '< 1 s'
  const all = Math.round(seconds)
  const counts = [all / 86_400, (all / 3600) % 24, (all / 60) % 60, all % 60].map(Math.floor)
  const first = counts.findIndex((count) => count > 0)
  return counts.flatMap((count, i) => (count > 0 && i <= first + 1 ? `${count} ${UNITS[i]}` : [])).join(' ') || '0 s'
}

const UNITS = ['d', 'h', 'min', 's']

/** Formats the figures of a service: `99.95 %, 43 s lost, last resort for 5 min, announced outage for 1 h, no data for 5 min`. */
export function formatAvailabilityFigures(figures: AvailabilityFiguresBody): string {
  const { availability, lostSeconds, lastResortSeconds, announcedSeconds, noDataSeconds } = figures
  if (availability === null && announcedSeconds + lastResortSeconds === 0) return 'no data'
  return [
    availability !== null && formatAvailability(availability),
    lostSeconds > 0 && `${formatTimeLost(lostSeconds)} lost`,
    lastResortSeconds > 0 && `last resort for ${formatTimeLost(lastResortSeconds)}`,
    announcedSeconds > 0 && `announced outage for ${formatTimeLost(announcedSeconds)}`,
    noDataSeconds > 0 && `no data for ${formatTimeLost(noDataSeconds)}`,
  ]
    .filter((part) => part !== false)
    .join(', ')
}

/** The sentence that says how availability is estimated. Every view of the figures has it. */
export function formatEstimateNote({ estimatedBy }: { readonly estimatedBy: string }): string {
  return `Estimated for new connections from probes by ${estimatedBy}, not counted from real requests.`
}
