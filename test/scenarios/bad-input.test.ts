import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Running, WINDROSE } from '../support/processes.ts'
import { FILES } from '../support/zone.ts'

const REFUSED = 1
const UNREACHABLE = 3

const BROKEN = `sites:
  fra: { at: [50.11, 8.68], country: DE }
  iad: { at: [38.95, -77.45], country: US }

checks:
  http: { type: http, port: 18080, interval: 1s, timeout: 2s }

services:
  web:
    polcy: nearest
    checks: [http]
    pools:
      fra: [192.0.2.10, 192.0.2.300]
      iab: [198.51.100.10]
  api:
    policy: nearest
    pools: { fra: [192.0.2.20] }

zones:
  gslb.example:
    records: gslb.example.zone
    steer: { www: api }
  other.example:
    records: other.example.zone
    steer: { www: api }
`

const BROKEN_ZONE = `$TTL 1h
@       IN SOA  ns1 hostmaster 1 1h 15m 1w 30s
        IN NS   ns1
ns1     IN A    127.0.0.1
mail    IN MX   ten mx1
mx1     IN A    192.0.2.25
`

const STEERED_TWICE_ZONE = `$TTL 1h
@       IN SOA  ns1 hostmaster 1 1h 15m 1w 30s
        IN NS   ns1
ns1     IN A    127.0.0.1
www     IN A    192.0.2.99
`

const PROBLEMS = `windrose.yaml:6:59: checks.http.timeout: 2s is not below the interval of 1s
    http: { type: http, port: 18080, interval: 1s, timeout: 2s }
                                                            ^^
    a probe must end before the next one starts
windrose.yaml:10:5: services.web: unknown key "polcy"
    polcy: nearest
    ^^^^^
    did you mean "policy"?
windrose.yaml:13:25: services.web.pools.fra[1]: "192.0.2.300" is not an address
    fra: [192.0.2.10, 192.0.2.300]
                      ^^^^^^^^^^^
windrose.yaml:14:7: services.web.pools.iab: there is no site "iab"
    iab: [198.51.100.10]
    ^^^
    did you mean "iad"?
windrose.yaml:22:14: www.gslb.example. is steered, but has records in the zone file: A (gslb.example.zone:5)
    steer: { www: api }
             ^^^
    remove them, or do not steer the name; other types, such as MX and TXT, are allowed
other.example.zone:5:17: invalid preference "ten": expected a number from 0 to 65535
    mail    IN MX   ten mx1
                    ^^^
`

describe('a server does not start', () => {
  let folder: string

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'windrose-'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text)

  /** Runs a verb in the folder. */
  async function run(...args: string[]): Promise<{ code: number | null; output: string }> {
    const running = new Running(process.execPath, [WINDROSE, ...args], { cwd: folder })
    return { code: await running.closed, output: running.output }
  }

  test('a server does not start with errors in its configuration: serve and check list them all, with place, line and what to do', async () => {
    write('windrose.yaml', BROKEN)
    write('gslb.example.zone', STEERED_TWICE_ZONE)
    write('other.example.zone', BROKEN_ZONE)
    const [served, checked, json] = await Promise.all([run('serve'), run('check'), run('check', '--json')])
    expect(served.output).toBe(`${PROBLEMS}windrose: not started: the configuration has 6 errors\n`)
    expect(existsSync(join(folder, 'state'))).toBe(false)
    // Problems go to standard error, and the result to standard output, so their order here is random.
    const verdict = 'windrose.yaml: refused, 6 errors, 0 warnings\n'
    expect(checked.output).toContain(verdict)
    expect(checked.output.replace(verdict, '')).toBe(PROBLEMS)
    const { problems } = JSON.parse(json.output) as { problems: { position: object }[] }
    expect(problems.map(({ position }) => position)).toMatchObject([
      { line: 6, column: 59 },
      { line: 10, column: 5 },
      { line: 13, column: 25 },
      { line: 14, column: 7 },
      { line: 22, column: 14 },
      { file: 'other.example.zone', line: 5, column: 17 },
    ])
    expect([served.code, checked.code, json.code]).toEqual([REFUSED, REFUSED, REFUSED])
  })

  test('a server does not start without a configuration, or on a port that another program has, and says so in one line', async () => {
    const other = createServer()
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve))
    const { port } = other.address() as AddressInfo
    write('windrose.yaml', `listen: 127.0.0.1:${port}\nstate_dir: state\n${FILES['windrose.yaml']}`)
    write('gslb.example.zone', FILES['gslb.example.zone']!)
    const [missing, taken] = await Promise.all([run('serve', '-c', 'nowhere.yaml'), run('serve')])
    other.close()
    expect(missing).toEqual({ code: REFUSED, output: expect.stringMatching(/^.*nowhere\.yaml.*no such file/) })
    expect(taken).toEqual({
      code: UNREACHABLE,
      output: expect.stringMatching(`(?:^|\n)windrose: not started: cannot listen on tcp 127.0.0.1:${port}: .*\n$`),
    })
  })
})

test('a command ends quietly when the reader of its output has seen enough', async () => {
  const help = new Running('bash', ['-o', 'pipefail', '-c', '"$0" "$1" --help | true', process.execPath, WINDROSE])
  expect([await help.closed, help.output]).toEqual([0, ''])
})
