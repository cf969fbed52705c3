/** A Markdown list of plain texts. */
export function list(items: readonly string[]): string {
  return items.map((item) => `* ${plain(item)}`).join('\n')
}

/** A Markdown table of plain texts; empty if it has no rows. */
export function grid(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  return [headings, headings.map(() => '---'), ...rows].map((row) => `| ${row.map(plain).join(' | ')} |`).join('\n')
}

/** Escapes a text for Markdown. Names and reasons come from users, and must not become markup. */
export function plain(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~$]/g, '\\$&')
}
