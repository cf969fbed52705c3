/** A Markdown list of plain texts. */
export function markdownList(items: readonly string[]): string {
  return items.map((item) => `* ${escapeMarkdown(item)}`).join('\n')
}

/** A Markdown table of plain texts; empty if it has no rows. */
export function markdownTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  return [headings, headings.map(() => '---'), ...rows]
    .map((row) => `| ${row.map(escapeMarkdown).join(' | ')} |`)
    .join('\n')
}

/** Escapes a text for Markdown. Names and reasons come from users, and must not become markup. */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~$]/g, '\\$&')
}
