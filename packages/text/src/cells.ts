/** Whether a line of a table has no data: a comment, empty cells, or the `sep=;` that tells Excel the separator. */
export function isFillerLine(line: string): boolean {
  // #N/A and #REF! are failed formulas.
  return /^(#(?!N\/A\b|(?:REF|VALUE|NAME)[!?])|("?sep=)?[\s,;|"]*$)/i.test(line.trimStart())
}

/** The character between the whole part of a number and its fraction. */
export type DecimalMark = '.' | ','

/**
 * Reads a number without a sign as spreadsheets write it: `1200.0`, `150,5`, `1.505E+02`, `1,200.5`, `1 200`. Undefined if the text
 * is none. `1,200` and `1.200` have two meanings: `mark` chooses one, and without it they are a problem.
 */
export function readCellNumber(text: string, mark?: DecimalMark): number | { readonly problem: string } | undefined {
  const withPoint = readWith('.', text)
  const withComma = readWith(',', text)
  if (withPoint === undefined || withComma === undefined || withPoint === withComma) return withPoint ?? withComma
  if (mark !== undefined) return mark === '.' ? withPoint : withComma
  return {
    problem: `it may mean ${withPoint} or ${withComma}; save numbers without separators of thousands, or round them`,
  }
}

const NUMBERS = {
  '.': /^(\d+|[1-9]\d{0,2}(?:[,\s'’]\d{3})+(?!e))(?:\.(\d+))?(e[+-]?\d\d?)?$/i,
  ',': /^(\d+|[1-9]\d{0,2}(?:[.\s'’]\d{3})+(?!e))(?:,(\d+))?(e[+-]?\d\d?)?$/i,
}

function readWith(mark: DecimalMark, text: string): number | undefined {
  const [, whole, fraction = '0', exponent = ''] = NUMBERS[mark].exec(text) ?? []
  return whole === undefined ? undefined : Number(`${whole.replace(/\D/g, '')}.${fraction}${exponent}`)
}
