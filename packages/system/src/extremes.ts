/** `Math.max` of a list of any length: a call takes only about 120,000 arguments. -Infinity if the list is empty. */
export function maxOf(numbers: readonly number[]): number {
  return numbers.reduce((max, number) => Math.max(max, number), Number.NEGATIVE_INFINITY)
}

/** `Math.min` of a list of any length. Infinity if the list is empty. */
export function minOf(numbers: readonly number[]): number {
  return numbers.reduce((min, number) => Math.min(min, number), Number.POSITIVE_INFINITY)
}
