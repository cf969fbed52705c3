import type { JSX } from 'preact'
import { useState } from 'preact/hooks'

/** The first rows of a long table, and a button that shows the rest. `what` names the rows: `sites`. */
export function useFirstRows<Row>(
  rows: readonly Row[],
  first: number,
  what: string,
): readonly [readonly Row[], JSX.Element | undefined] {
  const [isOpen, open] = useState(false)
  // The button takes as much room as a row.
  if (rows.length <= first + 1) return [rows, undefined]
  const button = (
    <button type="button" class="link more" onClick={() => open(!isOpen)}>
      {isOpen ? `Show fewer ${what}` : `Show all ${rows.length} ${what}`}
    </button>
  )
  return [isOpen ? rows : rows.slice(0, first), button]
}

/** Sorts by severity, the highest first; rows of the same severity keep their order. */
export function worstFirst<Row>(rows: readonly Row[], severity: (row: Row) => number | boolean): readonly Row[] {
  return [...rows].sort((a, b) => Number(severity(b)) - Number(severity(a)))
}
