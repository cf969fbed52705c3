import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { composeMmdb } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { formatProblems } from '@windrose/system'
import { planFromFile } from '@windrose/what-if'
import { parse, stringify } from 'yaml'
import { allCommands, createProgram } from '../packages/cli/src/program.ts'
import { readSteps } from './manual/lab/page.ts'
import { ROOT } from './source-files.ts'
import { windrose } from './support/processes.ts'

type Command = ReturnType<typeof createProgram>

const DOCUMENTS = [
  ...readdirSync(ROOT).filter((name) => name.endsWith('.md')),
  'geo-data/README.md',
  'deploy/README.md',
  'examples/README.md',
  'test/README.md',
  ...readdirSync(join(ROOT, 'bench'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('bench', name)),
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('docs', name)),
].sort()

const SCHEMA = JSON.parse(readFileSync(join(ROOT, 'packages/config/schema/windrose.schema.json'), 'utf8'))

/** A fenced code block: its info string and its content. */
interface Block {
  readonly info: string
  readonly text: string
}

describe('configurations in the documents', () => {
  const examples = DOCUMENTS.flatMap((document) =>
    blocksOf(document)
      .filter(({ info, text }) => info === 'yaml' && text.startsWith('# windrose.yaml'))
      .map(({ text }, index) => ({ document, number: index + 1, text })),
  )

  test('the reference has a whole configuration, with its zone', () => {
    expect(blocksOf('docs/configuration.md').filter(({ info }) => info === 'yaml')).not.toEqual([])
    expect(zoneFilesOf('docs/configuration.md').map(({ file }) => file)).toEqual(['zones/gslb.example.com.zone'])
  })

  test.each(examples)('$document: configuration $number is valid without a warning', async ({ document, text }) => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-docs-'))
    try {
      for (const { file, text: zone } of [...zoneFilesOf('docs/configuration.md'), ...zoneFilesOf(document)]) {
        mkdirSync(dirname(join(folder, file)), { recursive: true })
        writeFileSync(join(folder, file), zone)
      }
      writeFileSync(join(folder, 'windrose.yaml'), text)
      const { configuration, problems } = await readConfiguration(join(folder, 'windrose.yaml'))
      expect(formatProblems(problems, { color: false })).toBe('')
      expect(configuration).toBeDefined()
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  test('windrose check accepts the configuration of the README, with no other files than it shows', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-docs-'))
    try {
      const settings = { ...examples.find(({ document }) => document === 'README.md')!, file: 'windrose.yaml' }
      for (const { file, text } of [settings, ...zoneFilesOf('README.md')]) writeFileSync(join(folder, file), text)
      expect(await windrose('check', join(folder, settings.file))).toEqual({
        code: 0,
        output: expect.stringContaining('valid, 0 warnings'),
      })
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  test('docs/checks.md has an example of every type of check, and all are valid', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-docs-'))
    try {
      const types = new Set<string>()
      for (const { info, text } of blocksOf('docs/checks.md')) {
        if (info !== 'yaml') continue
        writeFileSync(join(folder, 'windrose.yaml'), text)
        const { configuration, problems } = await readConfiguration(join(folder, 'windrose.yaml'))
        expect(formatProblems(problems.filter(({ severity }) => severity === 'error'))).toBe('')
        for (const { type } of configuration!.checks) types.add(type)
      }
      const checks = SCHEMA.properties.checks.additionalProperties
      const known: string[] = checks.properties.type.enum
      expect([...new Set(types)].sort()).toEqual([...known].sort())
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})

describe('plans of the configurations in the documents', () => {
  const [reference] = blocksOf('docs/configuration.md').map(({ text }) => text)
  /** Parts that are valid only with files or services that their page does not show. */
  const INCOMPLETE = /^(?:include|guarantees):|dnssec:|cert_file:|source: { check|offices\.csv/m
  // The included database would take seconds for each block.
  const entries = [{ prefix: readPrefix('80.0.0.0/8').prefix, record: { country_code: 'DE' } }]
  const database = composeMmdb({ databaseType: 'made', buildEpoch: 1, ipVersion: 6, recordSize: 24, entries })
  const configurations = DOCUMENTS.flatMap((document) =>
    blocksOf(document)
      .filter(({ info, text }) => /^yaml( not-run=outside)?$/.test(info) && !text.includes('\n---\n'))
      .filter(({ text }) => text.startsWith('# windrose.yaml') || !INCOMPLETE.test(text))
      .map(({ text }, index) => ({ document, number: index + 1, text, settings: parse(text, { merge: true }) }))
      .filter(({ settings }) => Object.keys(settings).every((key) => key in SCHEMA.properties || key.startsWith('x-'))),
  )

  /** A part of a configuration is laid over the first one of the reference. */
  function completed(text, settings) {
    if (text.startsWith('# windrose.yaml')) return text
    const base = parse(reference)
    const checks = { ...base.checks, home: base.checks.https, ...settings.checks }
    const [sites, services] = ['sites', 'services'].map((key) => ({ ...base[key], ...settings[key] }))
    const geo = { ...settings.geo, databases: ['small.mmdb'] }
    return stringify({ ...base, ...settings, checks, sites, services, geo, state_dir: 'state' })
  }

  test.each(configurations)('$document: block $number has no changes against itself', async (block) => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-docs-'))
    const write = (file, text) => {
      mkdirSync(dirname(join(folder, file)), { recursive: true })
      writeFileSync(join(folder, file), text, { mode: 0o600 })
      return join(folder, file)
    }
    try {
      for (const { file, text } of [...zoneFilesOf('docs/configuration.md'), ...zoneFilesOf(block.document)])
        write(file, text)
      for (const [, file, name] of block.text.matchAll(/tsig: ((\w+)\.key)/g))
        write(file, `key "${name}" { algorithm hmac-sha256; secret "${Buffer.alloc(32, 1).toString('base64')}"; };`)
      write('small.mmdb', database)
      const file = write('windrose.yaml', completed(block.text, block.settings))
      expect(await planFromFile(file, file)).toMatchObject({ changed: false, moved: 0, losses: [] })
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})

test('the figures of the README are those of the benchmarks', () => {
  const read = (page) => readFileSync(join(ROOT, page), 'utf8')
  /** The rows of a table from the one with this title on, each with the first word of its other cells. */
  const rowsFrom = (page, title) =>
    read(page)
      .slice(read(page).indexOf(`| ${title}`))
      .split('\n\n')[0]
      .split('\n')
      .map((row) =>
        row
          .split('|')
          .slice(2, -1)
          .map((cell) => cell.trim().split(' ')[0]),
      )
  const unreliable = [
    'seconds until first left: dead',
    '% of requests that fail: 40 % packet loss',
    'needless moves: 50 % errors for 10 s',
  ].map((title) => rowsFrom('bench/UNRELIABLE-SITES.md', title)[0])
  const titles = /^\| figure .*/m
    .exec(read('bench/UNRELIABLE-SITES.md'))[0]
    .split('|')
    .slice(2)
    .map((cell) => cell.trim())
  const columns = [
    'windrose',
    'gdnsd, defaults',
    'gdnsd, `down_thresh` 1',
    'PowerDNS, defaults',
    'PowerDNS, interval 1',
  ].map((title) => titles.indexOf(title))
  const steered = rowsFrom('bench/QUERIES.md', 'steered A, IPv4 subnet')
  const costs = ['windrose', 'gdnsd', 'gdnsd', 'powerdns', 'powerdns'].map((name) =>
    steered.find(([server]) => server === name),
  )
  expect(rowsFrom('README.md', '[Seconds')).toEqual([
    ...unreliable.map((row) => columns.map((column) => row[column])),
    costs.map(([, , , , ratio]) => (1 / (ratio || 1)).toPrecision(2)),
    costs.map((row) => row.at(-1)),
  ])
})

test.each(readdirSync(join(ROOT, 'docs/how-to')))(
  'the how-to %s has a test, and each block is run or marked',
  (file) => {
    const name = basename(file, '.md')
    if (name === 'clusters' || name === 'docker') {
      // These need a container engine, so "npm run test:clusters" runs them.
      const scenario = `scripts/release/clusters/${name === 'docker' ? name : 'kubernetes'}.mjs`
      expect([readSteps(name), readFileSync(join(ROOT, scenario), 'utf8')]).toEqual([
        [],
        expect.stringContaining(`new Page('${name}'`),
      ])
      return
    }
    expect(readSteps(name)).not.toEqual([])
    expect(readFileSync(join(ROOT, `test/manual/${name}.test.ts`), 'utf8')).toMatch(
      new RegExp(`testHowTo\\(\\s*'${name}'`),
    )
  },
)

test('packages and images are always mentioned with the present version', () => {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  const named = [...DOCUMENTS, 'deploy/container/compose.yaml'].flatMap((file) =>
    [...readFileSync(join(ROOT, file), 'utf8').matchAll(/windrose[-_:](\d+\.\d+\.\d+)/g)].map(([, found]) => found),
  )
  expect([...new Set(named)]).toEqual([version])
})

test('only the page on upgrades names a release before the last one', () => {
  // An address such as 10.0.1.0 is not a version.
  const earlier = /(?<![\d.])0\.[1-6]\.0(?!\.?\d)/
  const naming = DOCUMENTS.filter((page) => earlier.test(readFileSync(join(ROOT, page), 'utf8')))
  expect(naming).toEqual(['docs/how-to/upgrade.md'])
})

test('CONTRIBUTING.md names every Debian package that npm test unpacks', () => {
  const script = readFileSync(join(ROOT, 'scripts/peers.mjs'), 'utf8')
  const packages = [.../const PEERS = \{([^}]*)\}/.exec(script)![1]!.matchAll(/: '([^']+)'/g)].map(([, name]) => name!)
  expect(packages).toContain('redis-server')
  const listed = /these Debian\s+packages:\s+([^.]*)\./.exec(readFileSync(join(ROOT, 'CONTRIBUTING.md'), 'utf8'))!
  expect(packages.filter((name) => !listed[1]!.split(/,\s+/).includes(name))).toEqual([])
})

describe('the command', () => {
  const program = createProgram()
  const documented = [...readFileSync(join(ROOT, 'docs/cli.md'), 'utf8').matchAll(/^## windrose (.+)$/gm)].map(
    ([, verb]) => verb!,
  )

  test('the command has exactly the commands in docs/cli.md', () => {
    expect([...documented].sort()).toEqual([...verbsOf(program)].sort())
  })

  test('the command has every option in docs/cli.md', () => {
    const text = readFileSync(join(ROOT, 'docs/cli.md'), 'utf8')
    const options = new Set(allCommands(program).flatMap(({ options }) => options.map(({ long }) => long)))
    const mentioned = [...text.matchAll(/(?<![\w-])--[a-z][a-z-]*/g)].map(([option]) => option)
    expect(mentioned).toContain('--live')
    expect(mentioned.filter((option) => option !== '--help' && !options.has(option))).toEqual([])
  })

  test('the options of each verb stand in the section of that verb', () => {
    const sections = readFileSync(join(ROOT, 'docs/cli.md'), 'utf8')
      .split(/^#{2,3} (?=windrose )/m)
      .slice(1)
    const pairs = sections.flatMap((text) =>
      (text.match(/(?<=generated: ).*(?= -->)/g) ?? []).map((block) => [text.split('\n')[0], block]),
    )
    expect(pairs.length).toBeGreaterThan(50)
    expect(pairs.filter(([heading, block]) => heading !== block)).toEqual([])
  })

  test('the command has every verb that the documents mention', () => {
    const typed = DOCUMENTS.flatMap((document) => {
      const text = readFileSync(join(ROOT, document), 'utf8')
      return [...text.matchAll(/(?:npx windrose|`windrose) ([a-z][a-z-]*)/g)].map(([, verb]) => verb!)
    })
    const known = new Set(['help', ...program.commands.map((command) => command.name())])
    expect([...new Set(typed)].filter((verb) => !known.has(verb))).toEqual([])
  })
})

/**
 * `serve`, `geo update`: all commands that can be typed. A command with subcommands counts too if it has an action of its own.
 */
function verbsOf(program: Command): string[] {
  return program.commands.flatMap((command) => {
    const inner = command.commands.map((verb) => `${command.name()} ${verb.name()}`)
    return inner.length > 0 && command.name() !== 'demo' ? inner : [command.name(), ...inner]
  })
}

function blocksOf(document: string): Block[] {
  const text = readFileSync(join(ROOT, document), 'utf8')
  return [...text.matchAll(/^( *)```(.*)\n([\s\S]*?)^\1```$/gm)].map(([, , info, body]) => ({
    info: info!.trim(),
    text: body!,
  }))
}

function zoneFilesOf(document: string): { file: string; text: string }[] {
  return blocksOf(document).flatMap(({ info, text }) => {
    const file = /^zone file=(\S+)$/.exec(info)?.[1]
    return file === undefined ? [] : [{ file, text }]
  })
}
