/** The minutes that a chart shows. */
export const MINUTES = 60

/** The SVG path of the last minutes of an hour, in a box that is 100 high. A minute without data is a gap, and a lone one is a dot. */
export function traceLine(values: readonly (number | null)[], max: number): string {
  return values
    .map((value, i) => {
      if (value === null) return ''
      const point = `${MINUTES - values.length + i} ${100 - (100 * value) / max}`
      return values[i - 1] == null ? `M${point}h0` : `L${point}`
    })
    .join('')
}
