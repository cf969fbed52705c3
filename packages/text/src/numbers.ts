/** Formats a number, rounded to a whole one: `4,096`. It avoids `toLocaleString`, whose first call loads the tables of ICU. */
export function formatNumber(number: number): string {
  return String(Math.round(number)).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** Formats a number with only its useful digits: `0.25`, `14,408,155`, `32.9 billion`. */
export function formatLargeNumber(number: number): string {
  if (number >= 1e12) return `${(number / 1e12).toFixed(1)} trillion`
  if (number >= 1e9) return `${(number / 1e9).toFixed(1)} billion`
  if (number >= 1e8) return `${formatNumber(number / 1e6)} million`
  if (number >= 10) return formatNumber(number)
  withFractions ??= new Intl.NumberFormat('en-US', { maximumFractionDigits: 2 })
  return withFractions.format(number)
}

/** The formatter for numbers with fractions. `toLocaleString` would make one for each number, which takes much longer than using it. */
let withFractions: Intl.NumberFormat | undefined

/** Formats a count with its noun: `1 endpoint`, `6,000 endpoints`. `noun` is a singular whose plural ends in an added s. */
export function formatCount(count: number, noun: string): string {
  return `${formatNumber(count)} ${inflect(noun, count)}`
}

/** Like `formatCount`, without separators of thousands: `6000 errors`. */
export function formatPlainCount(count: number, noun: string): string {
  return `${count} ${inflect(noun, count)}`
}

function inflect(noun: string, count: number): string {
  return count === 1 ? noun : `${noun}s`
}
