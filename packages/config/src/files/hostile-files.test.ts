import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '../read-configuration.ts'
import { boundedInclude } from './bounded-include.ts'
import { createFileReader } from './file-reader.ts'

const CONFIG = `
listen: 127.0.0.1:5300
sites: { fra: { at: [50.11, 8.68], country: DE } }
services: { web: { policy: nearest, pools: { fra: [192.0.2.1] } } }
zones: { example.net: { records: example.net.zone, steer: { www: web } } }
`
const ZONE = '$TTL 60\n@ SOA ns hostmaster 1 1 1 1 1\n@ NS ns\nns A 192.0.2.53\n'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-hostile-'))
  mkdirSync(join(folder, 'conf'))
  writeFileSync(join(folder, 'conf/windrose.yaml'), CONFIG)
})
afterEach(() => rmSync(folder, { recursive: true }))

async function problemsOf(zone: string): Promise<readonly string[]> {
  writeFileSync(join(folder, 'conf/example.net.zone'), ZONE + zone)
  const { problems } = await readConfiguration(join(folder, 'conf/windrose.yaml'))
  return problems.filter(({ severity }) => severity === 'error').map((problem) => JSON.stringify(problem))
}

describe('a zone file cannot hang a reload or fill the memory', () => {
  test('a zone file cannot hang a reload with a pipe, a device or a folder', async () => {
    execFileSync('mkfifo', [join(folder, 'conf/pipe')])
    symlinkSync('/dev/zero', join(folder, 'conf/link'))
    const problems = await problemsOf('$INCLUDE pipe\n$INCLUDE link\n$INCLUDE /dev/tty\n$INCLUDE .\n')
    expect(problems).toEqual([
      expect.stringContaining('it is a pipe, expected a regular file'),
      expect.stringContaining('it is a device, expected a regular file'),
      expect.stringContaining('it is a device, expected a regular file'),
      expect.stringContaining('it is a folder'),
    ])
  })

  test('a zone file cannot hang a reload with ten files that each include the next one ten times', async () => {
    for (let i = 0; i < 10; i++) {
      writeFileSync(join(folder, `conf/${i}.inc`), i === 9 ? '' : `$INCLUDE ${i + 1}.inc\n`.repeat(10))
    }
    const problems = await problemsOf('$INCLUDE 0.inc\n')
    expect(problems.length).toBeLessThan(100)
    expect(problems[0]).toContain('the zone includes more than 10000 files')
  })

  test('a zone file cannot fill the memory with large files, or a small one many times', () => {
    writeFileSync(join(folder, 'large'), 'x'.repeat(700))
    writeFileSync(join(folder, 'other'), 'y'.repeat(700))
    const reader = createFileReader(1000)
    expect(reader.read(join(folder, 'large'))).toHaveProperty('text')
    expect(reader.read(join(folder, 'large'))).toHaveProperty('text')
    expect(reader.read(join(folder, 'other'))).toEqual({
      problem: expect.stringContaining('more than the 300 octets'),
      code: 'EFBIG',
    })
    const include = boundedInclude((path) => ({ file: path, text: 'x'.repeat(700) }), { files: 10, repeated: 1000 })
    expect(include('a', 'b')).toHaveProperty('text')
    expect(include('a', 'b')).toHaveProperty('text')
    expect(include('another name', 'b')).toEqual({
      problem: expect.stringContaining('more than 1000 characters again'),
    })
  })

  test('a zone file cannot fill the memory with a few lines that each make 65,536 records', async () => {
    const problems = await problemsOf('$GENERATE 0-65535 a A $\n'.repeat(17))
    expect(problems.at(-1)).toContain('$GENERATE makes more than 1048576 records in this zone')
  })

  test('reads a whole file in /proc, although its size is reported as 0', () => {
    expect(createFileReader().read('/proc/self/status')).toEqual({
      file: '/proc/self/status',
      text: expect.stringContaining('Name:'),
    })
  })
})

test('lists all mistakes of a zone, even if there are more than a call can take arguments', async () => {
  expect(await problemsOf('x\n'.repeat(150_000))).toHaveLength(150_000)
})

test('a configuration with many nested services or steps cannot hang a reload', async () => {
  const count = 40
  const nested = Array.from(
    { length: count },
    (_, i) => `  s${i}: { policy: weighted, pools: { a: { service: s${i + 1} }, b: { service: s${i + 1} } } }\n`,
  )
  const steps = Array(count).fill('{ failover: [fra, iad] }').join()
  writeFileSync(
    join(folder, 'conf/windrose.yaml'),
    `listen: 127.0.0.1:5300
sites: { fra: { country: DE }, iad: { country: US } }
services:
${nested.join('')}  s${count}: { policy: [${steps}], answers: 2, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }
zones: { example.net: { records: example.net.zone, steer: { www: s${count} } } }
`,
  )
  const problems = await problemsOf('')
  expect(problems[0]).toContain('more than 1000 services within one')
})

describe('a zone file cannot show what others keep secret', () => {
  const SECRETS = `root:$6$salt$hash:19000:0:99999:7:::
hunter2 TXT unquoted secrets
admin IN CNAME a.hidden.host.
admin IN A 192.0.2.77
x 99999999999 A 192.0.2.78
key "pass'word" 'sec"ret'
hidden IN MX notanumber mail.internal.
  unfinished ( confidential
`
  const WORDS = /salt|hash|19000|hunter|secret|admin|hidden|pass|word|999|192\.0\.2\.7|notanumber|internal|confidential/

  test.each(['an absolute path', 'a link'])(
    'a zone file cannot show secrets of others by including them by %s',
    async (way) => {
      const secret = join(folder, 'shadow')
      writeFileSync(secret, SECRETS)
      symlinkSync(secret, join(folder, 'conf/link'))
      const problems = await problemsOf(`$INCLUDE ${way === 'a link' ? 'link' : secret}\n`)
      expect(problems.length).toBeGreaterThan(3)
      for (const problem of problems) {
        expect(problem).not.toMatch(WORDS)
        expect(problem).toContain('is not shown')
      }
    },
  )

  test("shows the text of files in the configuration's folder", async () => {
    writeFileSync(join(folder, 'conf/own.inc'), SECRETS)
    const problems = await problemsOf('$INCLUDE own.inc\n')
    expect(problems.join()).toMatch(WORDS)
    expect(problems.join()).toContain('sourceLine')
  })
})
