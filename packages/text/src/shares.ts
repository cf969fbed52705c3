/** Shares, which are numbers from 0 to 1, as percentages and as fractions. */

/** Formats a share as a percentage: `25.3 %`, `25 %`. Rounding never turns a small share into 0 %, or a nearly complete one into 100 %. */
export function formatPercent(share: number): string {
  if (share > 0 && share < 0.001) return '< 0.1 %'
  if (share < 1 && share > 0.999) return '> 99.9 %'
  return `${(share * 100).toFixed(1).replace('.0', '')} %`
}

/** Like `formatPercent`, for a column: `25.0 %` keeps its decimal, and `<0.1 %` is no wider. */
export function formatAlignedPercent(share: number): string {
  if (share === 0) return '0 %'
  if (share < 0.0005) return '<0.1 %'
  if (share > 0.9995 && share < 1 - 1e-9) return '>99.9 %'
  const percent = share * 100
  return `${percent > 99.95 ? '100' : percent.toFixed(1)} %`
}

/** Formats a share as a whole percentage: `25 %`. */
export function formatWholePercent(share: number): string {
  return `${Math.round(share * 100)} %`
}

/** Formats a share with so many significant digits, however small it is: `25 %`, `0.123 %`. */
export function formatPrecisePercent(share: number, digits = 3): string {
  return `${Number((share * 100).toPrecision(digits))} %`
}

/** The words before a noun: `all`, `a quarter of`. If no common fraction is close, `37 % of`. */
export function formatFraction(share: number): string {
  if (share >= 0.995) return 'all'
  const [, words] = FRACTIONS.find(([fraction]) => Math.abs(share - fraction) < 0.02) ?? []
  return words ?? `${share < 0.01 ? 'less than 1 %' : formatWholePercent(share)} of`
}

const FRACTIONS = [
  [1 / 5, 'a fifth of'],
  [1 / 4, 'a quarter of'],
  [1 / 3, 'a third of'],
  [1 / 2, 'half of'],
  [2 / 3, 'two thirds of'],
  [3 / 4, 'three quarters of'],
] as const

/** Reads a whole percentage from 1 to 100: `25%` is 25. Undefined for any other text. */
export function readPercent(text: string): number | undefined {
  const digits = /^(100|[1-9]\d?) ?%$/.exec(text)?.[1]
  return digits === undefined ? undefined : Number(digits)
}
