/** Prints numbers and lists for people. Numbers are in English, times in UTC. */

/** `a`, `a and b`, `a, b and c`, or with another word. With more than `max` items, the rest are counted. */
export function listWords(words: readonly string[], max = 4, and = 'and'): string {
  const shown = words.length > max ? [...words.slice(0, max - 1), `${words.length - max + 1} more`] : words
  const last = shown.at(-1) ?? ''
  return shown.length < 2 ? last : `${shown.slice(0, -1).join(', ')} ${and} ${last}`
}

/** `a`, `a or b`, `a, b or c`: things that may be lost. With more than eight, the rest are counted. */
export function listLosses(lost: readonly string[]): string {
  return listWords(lost, 8, 'or')
}

/** `6 endpoints`, `1 endpoint`. */
export function countWords(count: number, one: string): string {
  return `${count.toLocaleString('en')} ${one}${count === 1 ? '' : 's'}`
}

/** `25.3 %`. Rounding never turns a small share into 0 %, or a nearly complete one into 100 %. */
export function percent(share: number): string {
  if (share > 0 && share < 0.001) return '< 0.1 %'
  if (share < 1 && share > 0.999) return '> 99.9 %'
  const text = (share * 100).toFixed(1)
  return `${text.replace('.0', '')} %`
}

/** A fraction in words: `a quarter of`. If no common fraction is close, `37 % of`. */
export function partWords(share: number): string {
  if (share >= 0.995) return 'all'
  const [, words] = FRACTIONS.find(([fraction]) => Math.abs(share - fraction) < 0.02) ?? []
  return words ?? `${share < 0.01 ? 'less than 1' : Math.round(share * 100)} % of`
}

const FRACTIONS = [
  [1 / 5, 'a fifth of'],
  [1 / 4, 'a quarter of'],
  [1 / 3, 'a third of'],
  [1 / 2, 'half of'],
  [2 / 3, 'two thirds of'],
  [3 / 4, 'three quarters of'],
] as const

/** `40 s`, `7 min`, `3 h`, `2 days`. */
export function duration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000))
  if (seconds < 90) return `${seconds} s`
  const minutes = Math.round(seconds / 60)
  if (minutes < 90) return `${minutes} min`
  const hours = Math.round(minutes / 60)
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`
}

/** `11:12:14`; with the date if it is not the day of `now`. */
export function clock(time: string | number, now: number = Date.now()): string {
  const text = new Date(time).toISOString()
  const day = text.slice(0, 10) === new Date(now).toISOString().slice(0, 10) ? '' : `${text.slice(5, 10)} `
  return `${day}${text.slice(11, 19)}`
}

/** `11:12`; with seconds if steps are shorter than a minute, with the date if they are longer than an hour. */
export function hourMinute(time: number, stepMs: number): string {
  const text = new Date(time).toISOString()
  if (stepMs > 12 * 3_600_000) return text.slice(5, 10)
  return text.slice(11, stepMs < 60_000 ? 19 : 16)
}
