import { styleText } from 'node:util'
import { formatAge } from '@windrose/text'
import { aboveProgress, endProgress } from './progress/progress.ts'
import { surroundings } from './surroundings.ts'

/*
 * All output of the command leaves through this file, which shows control characters as text: names, reasons and lines of files
 * come from other people, and must not move the cursor, colour the terminal or forge a line.
 */

/** Prints data to standard output; everything else goes to standard error. */
export function print(text: string): void {
  // The result may reach the terminal later, through a pager or a filter.
  endProgress()
  surroundings().stdout.write(`${visible(text)}\n`)
}

/** Prints a value as JSON. The escapes are those of JSON, so a program reads the original text. */
export function printJson(value: unknown): void {
  print(JSON.stringify(value, null, 2).replaceAll(FOREIGN_BREAK, '\\n'))
}

/** Prints a line to standard error. */
export function printNote(text: string): void {
  aboveProgress(() => surroundings().stderr.write(`${visible(text)}\n`))
}

/** Marks the line breaks in all texts of a JSON value, so that they are shown as `\n` in whatever line they become a part of. */
export function withForeignTexts<T>(value: T): T {
  if (typeof value === 'string') return foreignText(value) as T
  if (typeof value !== 'object' || value === null) return value
  // A value may have a million parts, and hardly any has a line break. Only those are copied.
  let copy: T | undefined
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    const part = value[key as keyof T]
    const marked = withForeignTexts(part)
    if (Object.is(marked, part)) continue
    copy ??= (Array.isArray(value) ? [...value] : { ...value }) as T
    copy[key as keyof T] = marked
  }
  return copy ?? value
}

/** The lines of a text of `withForeignTexts` that is meant to have several. */
export function foreignLines(text: string): readonly string[] {
  return foreignText(text).split(FOREIGN_BREAK)
}

function foreignText(text: string): string {
  return text.replaceAll('\n', FOREIGN_BREAK)
}

/** Marks the styles in a text of our own, which would otherwise be shown as text. */
export function ownStyles(text: string): string {
  return text.replaceAll('\u001b', OWN_ESCAPE)
}

type Style = Parameters<typeof styleText>[0]

/** Colours the text if standard output is a terminal with colours. */
export function paint(style: Style, text: string): string {
  return surroundings().stdout.isTTY ? ownStyles(styleText(style, '\0')).replace('\0', () => text) : text
}

/** The text as it is shown. */
export function visible(text: string): string {
  return escapeControls(text).replaceAll(FOREIGN_BREAK, '\\n').replaceAll(OWN_ESCAPE, '\u001b')
}

/** Tabs and line breaks stay. So do the joiners that scripts and emoji need, but not the marks that reorder a line. */
function escapeControls(text: string): string {
  return text.replace(
    /[^\P{Cc}\t\n]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Noncharacters, with a number that no input can know. */
const NONCE = Math.random().toString(36).slice(2)
const OWN_ESCAPE = `\ufdd0${NONCE}\ufdd0`
const FOREIGN_BREAK = `\ufdd1${NONCE}\ufdd1`

/** Formats rows under headings, with columns as wide as their widest cell. Styles do not count. */
export function formatColumns(headings: readonly string[], given: readonly (readonly string[])[]): string {
  const rows = given.map((row) => row.map(foreignText))
  const widths = headings.map((heading, i) =>
    rows.reduce((max, row) => Math.max(max, width(row[i] ?? '')), width(heading)),
  )
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => cell + ' '.repeat(Math.max(0, widths[i]! - width(cell))))
      .join('  ')
      .trimEnd()
  return [paint('bold', line(headings)), ...rows.map(line)].join('\n')
}

const STYLE = new RegExp(`${OWN_ESCAPE}\\[[0-9;]*m`, 'g')

function width(text: string): number {
  return visible(text.replace(STYLE, '')).length
}

/** The time between two times of the API: `12 s`, `5 min`, `3 h`, `9 d`. */
export function formatAgeBetween(since: string, now: string): string {
  return formatAge(Date.parse(now) - Date.parse(since))
}

/** A table with right-aligned numbers in all columns except the first, and those after the column `last`. */
export function formatNumberTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  last: number = Number.POSITIVE_INFINITY,
): string {
  const lines = [headings, ...rows]
  const widths = headings.map((_, column) => Math.max(...lines.map((line) => line[column]?.length ?? 0)))
  const [heads, ...cells] = lines.map((line) =>
    line.map((cell, column) => (column === 0 || column > last ? cell : cell.padStart(widths[column]!))),
  )
  return formatColumns(heads!, cells)
}
