// @ts-check
/** Turns the files of the repository into the pages that the generator reads. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { anchorsOf, replaceLinks } from './markdown.mjs'

const PICTURE = /\.(png|svg)$/
const HIGHLIGHTED = /\.(json|ya?ml|ts)$/

/**
 * Follows all links from README.md. The site has no repository to link to, so a linked file or folder becomes a page too.
 * @param {string} root
 * @returns {{ pages: Map<string, string | Buffer>, errors: string[] }} The pages and pictures, by their paths in the site.
 */
export function collectPages(root) {
  /** @type {Map<string, string | Buffer>} */
  const pages = new Map()
  /** @type {string[]} */
  const errors = []
  const reached = new Set(['README.md'])
  for (const path of reached) {
    if (PICTURE.test(path)) {
      pages.set(path, readFileSync(join(root, path)))
      continue
    }
    const text = replaceLinks(markdownOf(root, path), (link, line) => {
      const [file, anchor] = link.split('#')
      const target = file ? preferReadme(root, join(dirname(path), file, '.')) : path
      const fault = findFault(root, target, anchor)
      if (fault === undefined) reached.add(target)
      else errors.push(`${path}:${line}: broken link ${link}: ${fault}`)
      return `/${pageOf(target)}${anchor === undefined ? '' : `#${anchor}`}`
    })
    pages.set(pageOf(path), text)
  }
  for (const name of readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })) {
    if (name.endsWith('.md') && !reached.has(`docs/${name}`))
      errors.push(`docs/${name}: no working link leads here: add one to docs/README.md`)
  }
  return { pages, errors }
}

/**
 * @param {string} root
 * @param {string} path
 */
function preferReadme(root, path) {
  return existsSync(join(root, path, 'README.md')) ? join(path, 'README.md') : path
}

/**
 * @param {string} root
 * @param {string} target
 * @param {string | undefined} anchor
 */
function findFault(root, target, anchor) {
  if (target.startsWith('..')) return 'it leaves the repository'
  if (!existsSync(join(root, target))) return `${target} does not exist`
  if (anchor === undefined || anchorsOf(markdownOf(root, target)).includes(anchor)) return undefined
  return `${target} has no such heading`
}

/** @param {string} path */
function pageOf(path) {
  if (PICTURE.test(path) || path.endsWith('.md')) return path.replace(/(?<=^|\/)README\.md$/, 'index.md')
  // The generator skips hidden folders, and takes a link with another extension for a download.
  return `files/${path.replaceAll('.', '-')}.md`
}

/**
 * @param {string} root
 * @param {string} path
 */
function markdownOf(root, path) {
  const head = `---\nsearch: false\nnext: false\n---\n\n# \`${path}\`\n\n`
  if (statSync(join(root, path)).isDirectory()) {
    const names = readdirSync(join(root, path)).sort()
    return head + names.map((name) => `* [\`${name}\`](${basename(path)}/${name})\n`).join('')
  }
  const text = readFileSync(join(root, path), 'utf8')
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
  if (path.endsWith('.md')) return text
  const fence = '`'.repeat(8)
  return `${head}${fence}${HIGHLIGHTED.test(path) ? extname(path).slice(1) : 'text'}\n${text.trimEnd()}\n${fence}\n`
}
