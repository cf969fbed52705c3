// @ts-check
/**
 * Prints the texts that users can see, as `FILE:LINE: TEXT`: `npm run texts -- [PACKAGE...]`. A text is a string of
 * several words, a capitalised word, or what stands between JSX tags. `{}` stands for a value that is put in.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from '@swc/core'

/** @typedef {{ type?: string, span: { start: number }, [key: string]: any }} SyntaxNode */
/** @typedef {{ offset: number, text: string }} Text */

const PACKAGES = fileURLToPath(new URL('../packages', import.meta.url))
const WITHOUT_TEXTS = new Set(['ImportDeclaration', 'ExportAllDeclaration', 'TsLiteralType', 'RegExpLiteral'])
const STYLE_ATTRIBUTES = new Set(['class', 'className', 'd', 'style', 'transform', 'viewBox'])
const PROSE = /[a-z]{2}[:,.;]? +\S|\S +[a-z]{2}|^[A-Z][a-z]+$/

/**
 * @param {SyntaxNode} node
 * @returns {string | undefined} What a literal says. Undefined for other nodes.
 */
function wordsOf(node) {
  if (node.type === 'StringLiteral' || node.type === 'JSXText') return node.value
  if (node.type === 'TemplateLiteral')
    return node.quasis.map((/** @type {SyntaxNode} */ part) => part.cooked).join('{}')
  return undefined
}

/**
 * Adds the texts of a syntax tree to `texts`, including those inside the values of a template.
 * @param {any} node
 * @param {Text[]} texts
 */
function collect(node, texts) {
  if (typeof node !== 'object' || node === null || WITHOUT_TEXTS.has(node.type)) return
  if (node.type === 'JSXAttribute' && STYLE_ATTRIBUTES.has(node.name.value)) return
  const words = wordsOf(node)
  if (words !== undefined && (node.type === 'JSXText' ? /[a-z]/i : PROSE).test(words)) {
    texts.push({ offset: node.span.start, text: words.trim().replace(/\s+/g, ' ') })
  }
  for (const key in node) if (key !== 'span') collect(node[key], texts)
}

/**
 * @param {string} path A source file, relative to `packages/`.
 * @returns {string[]} Its lines of the list.
 */
function listFile(path) {
  // The empty statement makes the tree start at the first byte, whatever comments follow.
  const source = Buffer.from(`;${readFileSync(join(PACKAGES, path), 'utf8').replace(/^#!/, '//')}`)
  const tree = parseSync(source.toString(), { syntax: 'typescript', tsx: path.endsWith('x') })
  /** @type {Text[]} */
  const texts = []
  collect(tree, texts)
  let line = 1
  let counted = 0
  return texts
    .sort((a, b) => a.offset - b.offset)
    .map(({ offset, text }) => {
      for (; counted < offset - tree.span.start; counted++) if (source[counted] === 0x0a) line++
      return `packages/${path}:${line}: ${text}`
    })
}

/**
 * @param {string} name
 * @returns {string[]} The sources of a package, without tests and their helpers.
 */
function sourcesOf(name) {
  return readdirSync(join(PACKAGES, name, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && !/(^|\/)testing\/|\.test\.tsx?$/.test(file))
    .sort()
    .map((file) => `${name}/src/${file}`)
}

const known = readdirSync(PACKAGES).sort()
const wanted = process.argv.slice(2)
const unknown = wanted.find((name) => !known.includes(name))
if (unknown === undefined) {
  console.log((wanted.length > 0 ? wanted : known).flatMap(sourcesOf).flatMap(listFile).join('\n'))
} else {
  console.error(`unknown package "${unknown}": expected one of ${known.join(', ')}`)
  process.exitCode = 2
}
