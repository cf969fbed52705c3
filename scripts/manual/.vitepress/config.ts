import { readFileSync } from 'node:fs'
import { type DefaultTheme, defineConfig, type MarkdownRenderer } from 'vitepress'
import manifest from '../../../package.json' with { type: 'json' }
import { slugOf } from '../markdown.mjs'
import { searchWith } from './search.ts'

const ICON = `data:image/svg+xml,${encodeURIComponent(
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><path d="M8 0l2 6 6 2-6 2-2 6-2-6-6-2 6-2z" fill="#0072b2"/></svg>',
)}`

export default defineConfig({
  title: 'windrose',
  description: 'The manual of windrose, a DNS server that answers each client with the nearest healthy data centre',
  lang: 'en-GB',
  head: [['link', { rel: 'icon', href: ICON }]],
  srcDir: 'dist/pages',
  outDir: 'dist/html',
  cacheDir: 'dist/cache',
  // Otherwise the order of the search index would differ from one build to the next.
  buildConcurrency: 1,
  metaChunk: true,
  markdown: {
    anchor: { slugify: slugOf },
    attrs: { disable: true },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-default' },
    languageAlias: { zone: 'ini' },
    config: renderPlainMarkdown,
  },
  themeConfig: {
    logo: ICON,
    nav: [
      { text: 'Contents', link: '/docs/' },
      { text: 'Troubleshooting', link: '/docs/how-to/troubleshooting' },
      { text: manifest.version, link: '/CHANGELOG' },
    ],
    sidebar: readSidebar(),
    outline: [2, 3],
    search: { provider: 'local', options: searchWith(readPage('subjects')) },
  },
  // The warnings are about the comments of libraries, and about the size of the index, which only a search loads.
  vite: { logLevel: 'error', build: { license: { fileName: 'LICENSES.txt' } } },
})

function readPage(name: string): string {
  return readFileSync(new URL(`../dist/pages/docs/${name}.md`, import.meta.url), 'utf8')
}

/** The navigation is docs/README.md: its headings, and the link that begins each item of its lists. */
function readSidebar(): DefaultTheme.SidebarItem[] {
  const [, ...sections] = readPage('index').split('\n## ')
  return sections.map((section, i) => ({
    text: section.split('\n')[0]!,
    collapsed: i > 0,
    items: [...section.matchAll(/^(?:\*|\d+\.) \[(.+?)\]\((.+?)\)/gm)].map(([, text, link]) => ({
      text: text!,
      link: link!,
    })),
  }))
}

/** Vue would evaluate double braces and tags such as `<HOST>`, so both stay text. A block of Mermaid becomes a diagram. */
function renderPlainMarkdown({ renderer: { rules }, utils }: MarkdownRenderer): void {
  rules.html_inline = rules.html_block = (tokens, i) =>
    tokens[i]!.content.replace(/<(?!br>|!--|a id="[\w-]+">|\/a>)/g, '&lt;')
  for (const name of ['text', 'code_inline', 'html_block']) {
    const render = rules[name]!
    rules[name] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;')
  }
  const renderBlock = rules.fence!
  rules.fence = (tokens, i, ...rest) =>
    tokens[i]!.info === 'mermaid'
      ? `<MermaidDiagram source="${utils.escapeHtml(tokens[i]!.content)}" />`
      : renderBlock(tokens, i, ...rest)
}
