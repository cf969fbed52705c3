import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '../read-configuration.ts'
import { packRevision } from '../revision/pack-revision.ts'
import { ZONE_FILE } from '../testing/written-configuration.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-generated-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(files) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return join(folder, Object.keys(files)[0])
}

const list = (count, item) => Array.from({ length: count }, (_, i) => item(i)).join('')
const zones = (count, keys) => `zones:\n${list(count, (i) => `  z${i}.example: { ${keys(i)} }\n`)}`
const GENERATING = `${ZONE_FILE}$GENERATE 0-65535 h$ A 192.0.2.1\n`
const LIMIT = { message: expect.stringContaining('more than 1048576 records') }

test.each([
  ['$GENERATE', { 'windrose.yaml': zones(17, () => 'records: z'), z: GENERATING }],
  [
    'a shared zone file',
    { 'windrose.yaml': zones(60, () => 'records: z'), z: ZONE_FILE + list(20_000, (i) => `h${i} A 192.0.2.1\n`) },
  ],
  [
    'a shared steer file',
    {
      'windrose.yaml': zones(60, () => 'records: z, steer_file: s'),
      z: ZONE_FILE,
      s: list(20_000, (i) => `h${i} whoami\n`),
    },
  ],
])(
  'too many records from %s are refused in sent texts and in a sent revision, before any is built',
  async (_, files) => {
    const contents = new Map(Object.entries(files).map(([name, text]) => [join(folder, name), Buffer.from(text)]))
    const texts = await readConfiguration(join(folder, 'windrose.yaml'), { contents, sandbox: { databases: [] } })
    const revision = await readConfiguration(write({ 'own.yaml': 'revisions: on' }), {
      revision: { files },
      isSent: true,
    })
    for (const read of [texts, revision]) expect(read).toMatchObject({ zones: [], problems: [LIMIT] })
  },
)

test('exactly the limit of generated records is allowed', async () => {
  const own = (i) => [`z${i}`, GENERATING]
  const files = Object.fromEntries(Array.from({ length: 16 }, (_, i) => own(i)))
  const file = write({ 'windrose.yaml': zones(16, (i) => `records: z${i}`), ...files })
  expect(await packRevision(file)).toHaveProperty('files')
  write({ z0: `${GENERATING}$GENERATE 1-1 one A 192.0.2.1\n` })
  expect(await packRevision(file)).toMatchObject({ problems: [LIMIT] })
})

test("a server's own files are not held to the limit", async () => {
  // Each of these lines counts, and builds nothing.
  const z = `${ZONE_FILE}${'()\n'.repeat(20_000)}`
  const file = write({ 'windrose.yaml': zones(54, () => 'records: z'), z })
  expect((await readConfiguration(file)).zones).toHaveLength(54)
  expect(await packRevision(file)).toMatchObject({ problems: [LIMIT] })
})

test('only a line feed begins a line that counts, so a run of other separators is read once', async () => {
  const s = `# ${'\u2028x'.repeat(600_000)}${'\u2028'.repeat(500_000)}\n`
  const file = write({ 'windrose.yaml': zones(3, () => 'records: z, steer_file: s'), z: ZONE_FILE, s })
  expect(Object.keys(await packRevision(file))).toEqual(['files', 'filesFormat'])
})
