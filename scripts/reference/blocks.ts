/** Matches a generated part of a page. The comments around it are written by hand, and stay. */
export const BLOCK: RegExp = /^<!-- generated: (.+) -->\n[\s\S]*?^<!-- end -->$/gm

/** The texts of the blocks of one page, by their names. */
export type Blocks = Readonly<Record<string, string>>

/** Replaces the generated blocks of a page. Throws unless the page has each of the blocks exactly once, and no other. */
export function fillBlocks(file: string, page: string, blocks: Blocks): string {
  const left = new Map(Object.entries(blocks))
  const filled = page.replace(BLOCK, (block, name: string) => {
    if (block.includes('\n<!-- generated'))
      throw new Error(`${file}: the block "${name}" lacks the line "<!-- end -->"`)
    const text = left.get(name)
    if (text === undefined) throw new Error(`${file}: the block "${name}" is unknown or repeated: remove it`)
    left.delete(name)
    return `<!-- generated: ${name} -->\n\n${text}\n\n<!-- end -->`
  })
  const [missing] = left.keys()
  if (missing !== undefined)
    throw new Error(`${file}: add the lines "<!-- generated: ${missing} -->" and "<!-- end -->" where that belongs`)
  return filled
}

/** Formats a Markdown table. */
export function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const format = (cells: readonly string[]): string =>
    `|${cells.map((cell) => (cell === '' ? ' ' : ` ${cell.replaceAll('|', '\\|')} `)).join('|')}|`
  return [format(head), `|${'---|'.repeat(head.length)}`, ...rows.map(format)].join('\n')
}

/** Formats words as inline code, separated by commas. */
export function formatCode(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ')
}

/** Help texts are plain text. This marks the options, keys and quoted commands in one, which Markdown could otherwise misread. */
export function markCode(text: string): string {
  return text.replace(
    /"((?:windrose|aws) [^"]+)"|(?<![\w:/.@-])(?:--[a-z][a-z-]*|\*|[\w.]+_[\w.]*\w(?![\w/]))/g,
    (word, command?: string) => `\`${command ?? word}\``,
  )
}
