import type { AvailabilityBody } from '@windrose/api'
import { formatReportDay } from './availability-range.ts'

const HEADINGS = [
  'service',
  'first_day_utc',
  'last_day_utc',
  'availability_percent',
  'lost_seconds',
  'last_resort_seconds',
  'measured_seconds',
  'no_data_seconds',
  'announced_seconds',
  'announced_lost_seconds',
]

/** A line of headings, and one for each service. A figure that the server does not have is an empty cell. */
export function formatCsv({ from, to, services }: AvailabilityBody): string {
  const days = [Date.parse(from), Date.parse(to) - 1].map(formatReportDay)
  const rows = services.map((service) => [
    textCell(service.service),
    ...days,
    percentCell(service.availability),
    // Seconds have at most three decimals, so none is printed with an exponent.
    service.lostSeconds,
    service.lastResortSeconds,
    service.measuredSeconds,
    service.noDataSeconds,
    service.announcedSeconds,
    service.announcedLostSeconds,
  ])
  return [HEADINGS, ...rows].map((cells) => cells.join(',')).join('\n')
}

/** It is rounded down, so only a time without any loss has 100. */
function percentCell(availability: number | null): number | string {
  if (availability === null) return ''
  // The small addend keeps 0.57, which is 0.56999... in binary, at 57.
  return availability >= 1 ? 100 : Math.min(999_999, Math.floor(availability * 1e6 + 1e-7)) / 1e4
}

const MONTH = '(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*'
/** A formula or a number begins with something other than a letter. The rest are truth values, and dates such as `mar-1`. */
const NOT_READ_AS_TEXT = new RegExp(`^([^a-z]|(true|false)$|${MONTH}[-./ ]*\\d[-./ \\d]*$)`, 'i')

/** Quotes do not keep a spreadsheet from converting a name, but a leading apostrophe does. Quoting follows RFC 4180. */
function textCell(name: string): string {
  const text = NOT_READ_AS_TEXT.test(name) ? `'${name}` : name
  return /[",;\s]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
