import type { Goal, Section } from './section.ts'

/** Formats a section as Markdown that is also readable as plain text. Columns without any value are left out. */
export function formatSection({ title, text, columns, rows }: Section): string {
  const filled = (cells: readonly string[]): readonly string[] => cells.filter((_, i) => rows.some((row) => row[i]))
  return `## ${title}\n\n${text.trim()}\n\n${formatTable(filled(columns), rows.map(filled))}`
}

/** Formats all goals with the measured values. */
export function formatGoals(goals: readonly Goal[]): string {
  const rows = goals.map(({ what, value, max, unit }) => [
    what,
    Number.isNaN(value) ? 'not measured' : `${round(value)}${unit}`,
    `${max}${unit}`,
    value <= max ? 'yes' : '**no**',
  ])
  return formatTable(['figure', 'measured', 'at most', 'reached'], rows)
}

function formatTable(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = columns.map((column, i) => Math.max(column.length, ...rows.map((row) => (row[i] ?? '').length)))
  const line = (cells: readonly string[]): string =>
    `| ${columns.map((_, i) => pad(cells[i] ?? '', widths[i]!, i > 0)).join(' | ')} |`
  const rule = `|${widths.map((width, i) => (i > 0 ? `${'-'.repeat(width + 1)}:` : '-'.repeat(width + 2))).join('|')}|`
  return `${[line(columns), rule, ...rows.map(line)].join('\n')}\n`
}

function pad(text: string, width: number, right: boolean): string {
  return right ? text.padStart(width) : text.padEnd(width)
}

function round(value: number): string {
  return Math.abs(value) >= 100 ? value.toFixed(0) : Math.abs(value) >= 10 ? value.toFixed(1) : value.toFixed(2)
}
