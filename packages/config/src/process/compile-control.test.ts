import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatPrefix } from '@windrose/ip'
import { listProblems, readWritten } from '../testing/written-configuration.ts'

const write = (control: string): string => `listen: 127.0.0.1:5300\nzones: {}\ncontrol: { ${control} }\n`

test('reads prefixes of readers and proxies, and finds the header in any case', async () => {
  const text = write('readers: [10.0.0.0/8], proxy: { addresses: [192.0.2.80], header: X-Auth-User }')
  const { configuration } = await readWritten(text)
  const { readers, proxy } = configuration!.control
  expect(readers.map(formatPrefix)).toEqual(['10.0.0.0/8'])
  expect(proxy!.addresses.map(formatPrefix)).toEqual(['192.0.2.80/32'])
  expect(proxy).toMatchObject({ header: 'x-auth-user', role: 'read' })
})

test('reads the roles and teams of the groups and users of a proxy', async () => {
  const grants = 'groups_header: X-Groups, groups: { sre: { role: operate } }, users: { ci: { team: shop } }'
  const { configuration } = await readWritten(write(`proxy: { addresses: [192.0.2.80], role: none, ${grants} }`))
  expect(configuration!.control.proxy).toMatchObject({
    role: 'none',
    groupsHeader: 'x-groups',
    groups: [{ name: 'sre', role: 'operate' }],
    users: [{ name: 'ci', role: 'administer', team: 'shop' }],
  })
})

test.each([
  ['"groups" needs "groups_header"', 'groups: { sre: { role: read } }'],
  ['this entry grants nothing', 'users: { bob: {} }'],
  ['no header can carry this name', 'users: { "a,b": { role: read } }'],
  [
    'more than 1000 entries',
    `users: { ${Array.from({ length: 1001 }, (_, i) => `u${i}: { role: read }`).join(', ')} }`,
  ],
])('refuses the grants of a proxy with: %s', async (message, grants) => {
  expect(await listProblems(write(`proxy: { addresses: [192.0.2.80], ${grants} }`))).toContain(message)
})

test.each(['127.0.0.0/8', '"::1"', '0.0.0.0/0'])(
  '%s is refused as a proxy: everybody here comes from there',
  async (from) => {
    expect(await listProblems(write(`proxy: { addresses: [${from}] }`))).toContain(
      'on loopback every user of this machine could use any name',
    )
  },
)

describe('with a certificate', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-control-'))
  const cert = join(folder, 'cert.pem')
  const key = join(folder, 'key.pem')
  beforeAll(() => {
    const kind = ['-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=ns1']
    execFileSync('openssl', ['req', ...kind, '-keyout', key, '-out', cert], { stdio: 'ignore' })
  })
  afterAll(() => rmSync(folder, { recursive: true }))

  const warning = 'commands on this machine, "systemctl reload" and package upgrades need a loopback address'
  test.each([
    ['192.0.2.53:8053', [[warning, 'add 127.0.0.1:8053']]],
    ['0.0.0.0:8053', [[warning, "list 127.0.0.1:8053 and this machine's own address instead"]]],
    ['[192.0.2.53:8053, 127.0.0.1:8053]', []],
  ])('warns if commands on this machine cannot use the API on %s', async (listen, expected) => {
    const { problems } = await readWritten(write(`listen: ${listen}, cert_file: ${cert}, key_file: ${key}`))
    const found = problems.filter(({ position }) => position.line === 3)
    expect(found.map(({ message, hint }) => [message.replace('control.listen: ', ''), hint])).toEqual(expected)
  })
})
