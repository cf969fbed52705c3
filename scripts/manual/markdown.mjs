// @ts-check
/** Finds the links and headings of a document. It needs no package, so the quick tests can check links without the generator. */

const BLOCKS = /^ *(`{3,})[\s\S]*?^ *\1$/gm
const CODE = /(`+)(?!`)(?:(?!\n\n)[\s\S])*?[^`]\1(?!`)/g
const LINKS = /(?<=\]\(|^\[[^\]\n]+\]: )(?![a-z]+:)[^)\s]+/gm

/**
 * Replaces the target of each link that is outside code and has no scheme.
 * @param {string} text
 * @param {(target: string, line: number) => string} replace
 */
export function replaceLinks(text, replace) {
  const prose = text.replace(BLOCKS, blank).replace(CODE, blank)
  return text.replace(LINKS, (target, at) =>
    prose.startsWith(target, at) ? replace(target, text.slice(0, at).split('\n').length) : target,
  )
}

/**
 * The anchors of the headings. A repeated heading gets a number. An `<a id>` keeps the anchor of a former heading.
 * @param {string} text
 */
export function anchorsOf(text) {
  const slugs = (text.replace(BLOCKS, '').match(/(?<=^#+ ).+/gm) ?? []).map(slugOf)
  const numbered = slugs.map((slug, i) => {
    const repeats = slugs.slice(0, i).filter((earlier) => earlier === slug).length
    return repeats === 0 ? slug : `${slug}-${repeats}`
  })
  return [...numbered, ...(text.match(/(?<=<a id=")[\w-]+(?="><\/a>)/g) ?? [])]
}

/**
 * The anchor that GitHub gives to a heading. The site uses it too, so that one link works in both.
 * @param {string} heading
 */
export function slugOf(heading) {
  return heading
    .trim()
    .toLowerCase()
    .replace(/\]\([^)]*\)|[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-')
}

/** @param {string} text */
function blank(text) {
  return text.replace(/./g, ' ')
}
