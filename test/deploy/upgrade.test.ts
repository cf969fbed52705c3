import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { VERSION } from '../../packages/server/src/version.ts'
import { ROOT } from '../source-files.ts'
import { askOn } from '../support/ask-on.ts'
import { TestFleet } from '../support/fleet.ts'
import { endProcess, eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

const NEXT = '99.0.0'
const folder = mkdtempSync(join(tmpdir(), 'windrose-upgrade-'))
const programOf = (version: string): string => join(folder, version, 'bin/windrose.js')
const servers: TestServer[] = []
let fleet: TestFleet

/** Adds a field to every object that is shared: beats, check lists, details, overrides, challenges, pushes. */
const ADD_FIELD = '(_,one)=>one&&typeof one=="object"&&!Array.isArray(one)?{...one,later:"next"}:one'

/** The package of this tree, and the next version, which adds a field to all that it sends to other servers. */
async function makePackages(): Promise<void> {
  const write = `import { writePackage } from '${join(ROOT, 'scripts/release/npm-package.mjs')}'
    await writePackage(${JSON.stringify(join(folder, 'now'))}, { version: '1.0.0', processors: [process.arch] })`
  const writing = new Running(process.execPath, ['--input-type=module', '--eval', write])
  expect([await writing.closed, writing.output]).toEqual([0, ''])
  cpSync(join(folder, 'now'), join(folder, 'next'), { recursive: true })
  const program = join(folder, 'next/dist/bundle')
  let fields = 0
  let versions = 0
  for (const name of readdirSync(program).filter((file) => file.endsWith('.js'))) {
    const text = readFileSync(join(program, name), 'utf8')
    const later = text
      .replace(/(publish(?:Part)?\((?:\w+,)?(\w+)(?:,\w+=!1)?\)\{[^;}]*?=JSON\.stringify\()\2\)/g, `$1$2,${ADD_FIELD})`)
      .replace(`"${VERSION}"`, `"${NEXT}"`)
    if (later === text) continue
    fields += later.split(ADD_FIELD).length - 1
    if (later.includes(`"${NEXT}"`)) versions++
    writeFileSync(join(program, name), later)
  }
  expect([fields, versions]).toEqual([2, 1])
}

beforeAll(async () => {
  ;[fleet] = await Promise.all([TestFleet.start({ servers: ['ams', 'ord'] }), makePackages()])
  for (const vantage of ['ams', 'ord']) {
    const files = {
      'windrose.yaml': `
sites: { ams: { country: NL }, ord: { country: US } }
services: { web: { policy: failover, pools: { ams: [192.0.2.1], ord: [192.0.2.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web }, acme: [www] } }
${fleet.health(vantage)}
`,
      zone: '$TTL 1h\n@ IN SOA ns1 hostmaster 1 1h 15m 1w 30s\n  IN NS ns1\nns1 IN A 127.0.0.1\n',
    }
    servers.push(await startServer(files, { program: programOf('now') }))
  }
})
afterAll(async () => {
  for (const server of servers) {
    const { pid } = await statusOf(server)
    await endProcess(pid)
    await server.stop()
  }
  await fleet.stop()
  rmSync(folder, { recursive: true })
})

test('the next version takes over under load, works in one fleet with this one, and goes back; no query is lost', async () => {
  const [ams, ord] = servers as [TestServer, TestServer]
  const stop = askOn(ams.port, 'www.gslb.example')
  for (const [program, version] of [
    ['next', NEXT],
    ['now', VERSION],
  ] as const) {
    const upgrade = new Running(process.execPath, [programOf(program), 'upgrade', '--api', ams.api])
    expect([await upgrade.closed, upgrade.output]).toEqual([0, expect.stringContaining(`to ${version} `)])
    // Each receives what the other one was told.
    await ord.verb('drain', 'ams', '--reason', version)
    await ams.verb('drain', 'ord', '--reason', version)
    const challenge = program.padEnd(43, '-')
    await ams.verb('acme', 'present', 'www.gslb.example', challenge)
    await eventually(
      () => ord.verb('acme', 'list'),
      ({ output }) => output.includes(challenge),
    )
    for (const server of servers) {
      const { servers: known, overrides } = await eventually(
        () => statusOf(server),
        (status) => status.overrides.filter(({ reason }) => reason === version).length === 2,
      )
      expect(known.map((member) => member.version).sort()).toEqual([VERSION, version].sort())
      expect(overrides).toHaveLength(version === NEXT ? 2 : 4)
    }
  }
  const { asked, lost } = await stop()
  expect(asked).toBeGreaterThan(100)
  expect(lost).toBe(0)
})
