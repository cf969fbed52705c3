/** Reads the share of a drain, such as `25%`: a whole percentage from 1 to 100. Undefined for any other text. */
export function readPercent(text: string): number | undefined {
  const digits = /^(100|[1-9]\d?) ?%$/.exec(text)?.[1]
  return digits === undefined ? undefined : Number(digits)
}
