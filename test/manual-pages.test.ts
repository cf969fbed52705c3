import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import fc from 'fast-check'
import { BLOCK } from '../scripts/reference/blocks.ts'
import { ROOT } from './source-files.ts'
import { evaluate } from './support/scripts.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-manual-'))
afterAll(() => rmSync(folder, { recursive: true }))

function writeRepository(files: Record<string, string>): string {
  const root = mkdtempSync(join(folder, 'repository-'))
  mkdirSync(join(root, 'docs'))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return root
}

/** The text files below a folder, without tests and without what is installed or built. */
function listShipped(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    if (/^(node_modules|dist)$|\.test\.|\.png$/.test(entry.name)) return []
    return entry.isDirectory() ? listShipped(join(folder, entry.name)) : join(folder, entry.name)
  })
}

const collect = (root: string, part: 'pages' | 'errors') =>
  JSON.parse(evaluate(['manual/pages'], `[...collectPages(${JSON.stringify(root)}).${part}]`).stdout)

test('every link of the manual leads to a file and a heading, and every page can be reached', () => {
  expect(collect(ROOT, 'errors')).toEqual([])
})

test('every link that the source prints leads to a page and its section', () => {
  const read = (file) => readFileSync(join(ROOT, file), 'utf8')
  const sources = ['packages', 'deploy'].flatMap((folder) => listShipped(folder)).map(read)
  const links = new Set(sources.join().match(/(?<![\w/-])docs\/[\w/.-]+\.md(#[\w-]+)?/g))
  const root = writeRepository({ 'README.md': [...links].map((link) => `[a](${link})`).join('\n') })
  cpSync(join(ROOT, 'docs'), join(root, 'docs'), { recursive: true })
  expect(links.size).toBeGreaterThan(60)
  expect(collect(root, 'errors').filter((error) => error.startsWith('README.md'))).toEqual([])
})

test('the manual, its first week and the README keep to their numbers of words', () => {
  const count = (files) =>
    files.flatMap((file) => readFileSync(join(ROOT, file), 'utf8').replace(BLOCK, '').match(/\S+/g)).length
  const manual = listShipped('docs').filter((file) => /^docs\/(how-to\/)?(?!architecture)[^/]+\.md$/.test(file))
  const week = readFileSync(join(ROOT, 'docs/README.md'), 'utf8').match(/(?<=^\d+\. \[.+?\]\()[^)]+/gm)
  expect([manual.length > 60, week.length]).toEqual([true, 11])
  expect(count(manual)).toBeLessThanOrEqual(85_000)
  expect(count(week.map((file) => `docs/${file}`))).toBeLessThanOrEqual(8000)
  expect(count(['README.md'])).toBeLessThanOrEqual(850)
})

test('a broken link or an unreachable page fails the build, which names the file and the line', () => {
  const root = writeRepository({
    'README.md': '# Top\n[a](docs/a.md#one-1)\n[b](docs/b.md)\n[c](docs/a.md#two)\n[d](../outside)\n\n[e]: #bottom',
    'docs/a.md': '# One\n## One\n```\n# two\n```\n![picture](gone.png)',
    'docs/alone.md': '# Alone',
  })
  const filter = (path: string) => !/\/(node_modules|dist)$/.test(path)
  cpSync(join(ROOT, 'scripts'), join(root, 'scripts'), { recursive: true, filter })
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'scripts/docs.mjs')], { encoding: 'utf8' })
  expect(stderr.trim().split('\n')).toEqual([
    'README.md:3: broken link docs/b.md: docs/b.md does not exist',
    'README.md:4: broken link docs/a.md#two: docs/a.md has no such heading',
    'README.md:5: broken link ../outside: it leaves the repository',
    'README.md:7: broken link #bottom: README.md has no such heading',
    'docs/a.md:6: broken link gone.png: docs/gone.png does not exist',
    'docs/alone.md: no working link leads here: add one to docs/README.md',
    'The manual was not built.',
  ])
  expect(status).toBe(1)
})

test('a linked file or folder becomes a page, and a folder with a README leads to that', () => {
  const root = writeRepository({
    'README.md': '[a](docs#contents) [b](deploy/)',
    'docs/README.md': '\uFEFF# Contents\r\nText\r',
    'deploy/rules.yml': 'text: "[no link](x)"\n',
  })
  expect(Object.fromEntries(collect(root, 'pages'))).toEqual({
    'index.md': '[a](/docs/index.md#contents) [b](/files/deploy.md)',
    'docs/index.md': '# Contents\nText\n',
    'files/deploy.md': expect.stringContaining('* [`rules.yml`](/files/deploy/rules-yml.md)'),
    'files/deploy/rules-yml.md': expect.stringContaining('```yml\ntext: "[no link](x)"\n```'),
  })
})

test('in any mix of prose and code, exactly the relative links of the prose are replaced', async () => {
  const links = ['[a](LINK)', '[`a`](LINK)', '[two\nlines](LINK)', '![a](LINK "title")', '\n[a]: LINK\n']
  const code = [
    '`[a](kept)`',
    '``a ` [a](kept)``',
    '\n```sh\n[a](kept) `\n```\n',
    '\n  ````\n  ```\n[a](kept)\n  ````\n',
  ]
  const part = fc.constantFrom(...links, ...code, '[a](https://example.com)', '\n\n', '` alone\n\n', '(word) 🚨')
  const texts = (await fc.sample(fc.array(part), 200)).map((parts) => parts.join(' '))
  const { stdout } = evaluate(
    ['manual/markdown'],
    `${JSON.stringify(texts)}.map((one) => replaceLinks(one, () => 'NEW'))`,
  )
  expect(JSON.parse(stdout)).toEqual(texts.map((text) => text.replaceAll('LINK', 'NEW')))
})

test.each(['--port=80', '--port=65536', '--port=web', '--open'])('npm run docs refuses %s', (option) => {
  expect(spawnSync(process.execPath, ['scripts/docs.mjs', option], { cwd: ROOT, encoding: 'utf8' })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('usage: npm run docs'),
  })
})

test('npm start and npm test install no package of the site', () => {
  expect(readFileSync(join(ROOT, 'pnpm-lock.yaml'), 'utf8')).not.toMatch(/^ {2}(vitepress|vite|vue|mermaid)@/m)
})
