import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { decodeText } from '@windrose/system'
import fc from 'fast-check'
import { type ImportSource, importFrom } from './import.ts'
import type { ImportOptions } from './import-options.ts'
import { CITY } from './testing/imported.ts'

const FIXTURES = join(__dirname, '../fixtures')

/** The input of each importer. */
const SOURCES: Readonly<Record<ImportSource, (folder: string) => readonly [input: string, options?: ImportOptions]>> = {
  gdnsd: (folder) => [folder],
  octodns: (folder) => [folder],
  powerdns: (folder) => [folder],
  route53: (folder) => [
    join(folder, 'record-sets.json'),
    { healthChecks: join(folder, 'health-checks.json'), cidrBlocks: join(folder, 'cidr-blocks.json') },
  ],
}

const EDIT = fc.record({
  file: fc.nat(),
  at: fc.nat(),
  length: fc.nat({ max: 30 }),
  insert: fc.oneof(
    fc.constantFrom(
      ...[
        '',
        ' ',
        '\n',
        '{',
        '}',
        '"',
        "'",
        '[',
        ']',
        '0',
        '-1',
        '99999999999',
        'é',
        '\\',
        '(',
        ')',
        '=>',
        ',',
        ': ',
        '$',
      ],
    ),
    fc.array(fc.nat(0x10ffff), { maxLength: 8 }).map((codes) => String.fromCodePoint(...codes)),
    fc.string({ maxLength: 4, unit: fc.constantFrom(...'0123456789abcXYZ.-:/') }),
  ),
})

/** An import checks its own result, and repeats that until nothing is refused. */
test.each(Object.keys(SOURCES) as ImportSource[])(
  'files of %s with random damage are imported, and findings point into them',
  async (source) => {
    await fc.assert(
      fc.property(fc.array(EDIT, { maxLength: 4 }), async (edits) => {
        const folder = mkdtempSync(join(tmpdir(), 'windrose-damaged-'))
        try {
          cpSync(join(FIXTURES, source), folder, { recursive: true })
          const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
            (path) => /[.]\w+$|config|offices|static/.test(path) && path !== 'conf.d',
          )
          for (const { file, at, length, insert } of edits) {
            const path = join(folder, paths[file % paths.length]!)
            const text = readFileSync(path, 'utf8')
            const start = at % (text.length + 1)
            writeFileSync(path, text.slice(0, start) + insert + text.slice(start + length))
          }
          const [input, options] = SOURCES[source](folder)
          const { findings, files } = await importFrom(source, input, { databases: [CITY], ...options })
          expect(files.length + findings.length).toBeGreaterThan(0)
          for (const { position } of findings) {
            const lines = decodeText(readFileSync(position.file)).split('\n')
            expect(position.line).toBeLessThanOrEqual(lines.length)
            expect(position.column).toBeLessThanOrEqual(lines[position.line - 1]!.length + 1)
          }
        } finally {
          rmSync(folder, { recursive: true })
        }
      }),
      // Each run reads databases and compiles zones.
      { numRuns: 10 },
    )
  },
  120_000,
)
