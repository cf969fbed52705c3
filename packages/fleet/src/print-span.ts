/** Prints a duration in the largest unit that gives at least 2: `72 s`, `3 min`, `5 h`, `2 d`. */
export function printSpan(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, size]) => Math.round(ms / 1000) * 1000 >= 2 * size) ?? ['s', 1000]
  return `${Math.round(ms / unitMs)} ${unit}`
}

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const
