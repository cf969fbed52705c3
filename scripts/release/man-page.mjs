/** Man pages, made of the documents: what a test holds complete there is complete here. */

/** One page in man(7) from a document in Markdown. `date` is seconds since 1970. */
export function manPage(markdown, { name, section, summary, version, date }) {
  const day = new Date(date * 1000).toISOString().slice(0, 10)
  const [, ...body] = markdown.replace(/^<!--.*-->\n\n?|<a id="[\w-]+"><\/a>/gm, '').split('\n')
  return [
    `.TH ${name.toUpperCase()} ${section} ${day} "windrose ${version}"`,
    '.SH NAME',
    `${name} \\- ${text(summary)}`,
    '.SH DESCRIPTION',
    ...blocks(body),
    '',
  ].join('\n')
}

function blocks(lines) {
  const out = []
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]
    const heading = /^(#+) (.*)/.exec(line)
    if (heading !== null) out.push(`${heading[1].length <= 2 ? '.SH' : '.SS'} "${text(heading[2])}"`)
    else if (/^\s*```/.test(line)) {
      const end = lines.findIndex((later, at) => at > i && /^\s*```/.test(later))
      out.push('.PP', '.RS 4', '.nf', ...lines.slice(i + 1, end).map(verbatim), '.fi', '.RE', '.PP')
      i = end
    } else if (line.startsWith('|')) {
      const rows = [line]
      while (lines[i + 1]?.startsWith('|')) rows.push(lines[++i])
      out.push(...table(rows))
    } else if (line.startsWith('* ')) out.push('.IP \\(bu 2', text(line.slice(2)))
    else if (line.trim() === '') out.push('.PP')
    else out.push(text(line.trim()))
  }
  return out
}

/** The first cell of a row is the term; of the others each is a sentence, with its column's name where there are several. */
function table([head, , ...rows]) {
  const names = cells(head)
  return rows.flatMap((row) => {
    const [term, ...others] = cells(row)
    const said = others.map((cell, i) =>
      others.length === 1 || i === others.length - 1 ? cell : `${names[i + 1]}: ${cell}.`,
    )
    return ['.TP', text(term), text(said.filter((cell) => !/: \.$/.test(cell)).join(' '))]
  })
}

function cells(row) {
  return row
    .slice(1, -1)
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim().replaceAll('\\|', '|'))
}

/** Text with its `code`, **strong** words and [links](...). */
function text(markdown) {
  return guard(
    escaped(markdown.replace(/\[([^\]]+)\]\([^)]*\)/g, '$1'))
      .replace(/`([^`]+)`/g, (_, code) => `\\fB${code.replaceAll('-', '\\-')}\\fR`)
      .replace(/\*\*([^*]+)\*\*/g, '\\fB$1\\fR'),
  )
}

function verbatim(line) {
  return guard(escaped(line).replaceAll('-', '\\-'))
}

function escaped(words) {
  return words.replaceAll('\\', '\\e').replaceAll('"', '\\(dq')
}

/** A line that begins with a dot or an apostrophe would be a request. */
function guard(line) {
  return /^[.']/.test(line) ? `\\&${line}` : line
}
