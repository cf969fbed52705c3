import { readFileSync } from 'node:fs'

/** One line of a file. Both functions throw an error that names the file, the line and the column. */
export interface Row {
  /** Reads a cell with `read`, which returns undefined for a text that is not `expected`. */
  cell<T>(column: string, expected: string, read: (text: string) => T | undefined): T
  number(column: string, min: number, max: number): number
}

/** Reads a CSV file with a header and without quotes. Throws if it cannot be read, or has no rows. */
export function readCsv(file: string): readonly Row[] {
  const [head, ...lines] = readText(file)
    .split('\n')
    .map((line, i) => ({ cells: line.split(',').map((cell) => cell.trim()), line: i + 1 }))
    .filter(({ cells }) => cells.join('') !== '')
  if (head === undefined || lines.length === 0) throw new Error(`${file} has no rows: expected a header and data`)
  return lines.map(({ cells, line }): Row => {
    const cell: Row['cell'] = (column, expected, read) => {
      if (!head.cells.includes(column)) throw new Error(`${file}:${head.line}: the header has no column "${column}"`)
      const text = cells[head.cells.indexOf(column)] ?? ''
      const value = text === '' ? undefined : read(text)
      if (value === undefined) throw new Error(`${file}:${line}: invalid ${column} "${text}": expected ${expected}`)
      return value
    }
    return {
      cell,
      number: (column, min, max) =>
        cell(column, `a number from ${min} to ${max}`, (text) =>
          Number(text) >= min && Number(text) <= max ? Number(text) : undefined,
        ),
    }
  })
}

function readText(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new Error(`cannot read ${file} (${(error as NodeJS.ErrnoException).code})`)
  }
}
