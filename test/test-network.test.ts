import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from './source-files.ts'

const SCRIPT = join(ROOT, 'scripts/test-network.mjs')
const folder = mkdtempSync(join(tmpdir(), 'windrose-network-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** A network without any route is around the one under test, so no packet leaves even if the script is wrong. */
const AROUND = ['--map-root-user', '--net', '--mount']
const canMakeNetworks = spawnSync('unshare', [...AROUND, 'true']).status === 0

function runInOwnNetwork(code, { resolver = '192.0.2.53', path = process.env['PATH'], env = [] } = {}) {
  const file = join(folder, 'resolv.conf')
  writeFileSync(file, `nameserver ${resolver}\n`)
  const script = 'mount --bind "$0" /etc/resolv.conf && exec env "$@"'
  const command = [`PATH=${path}`, ...env, process.execPath, SCRIPT, process.execPath, '-e', code]
  return spawnSync('unshare', [...AROUND, 'sh', '-c', script, file, ...command], { encoding: 'utf8' })
}

const send = (address, port) =>
  `{ const s = dgram.createSocket('udp${address.includes(':') ? 6 : 4}'); s.send('x', ${port}, '${address}', () => s.close()) }`
const destinations = (report) => report.split('\n').filter((line) => line.startsWith('  '))

;(canMakeNetworks ? describe : describe.skip)('the network of the tests', () => {
  test.each([0, 3])('passes on the exit code %i of a command that stays on loopback', (status) => {
    const code = `${send('127.0.0.2', 53)} ${send('::1', 5300)} process.exitCode = ${status}`
    expect(runInOwnNetwork(code)).toMatchObject({ status, stderr: '' })
  })

  test('keeps the extra certificate authorities of the machine from a command', () => {
    const env = ['NODE_EXTRA_CA_CERTS=/dev/null']
    expect(runInOwnNetwork('console.log(process.env.NODE_EXTRA_CA_CERTS ?? "none")', { env }).stdout).toBe('none\n')
  })

  test('fails a command that sends packets to outside addresses, and lists them', () => {
    const connect = `net.connect(443, '203.0.113.10'); setImmediate(() => setImmediate(process.exit))`
    const packets = [send('198.51.100.10', 80), send('198.51.100.10', 80), send('2001:db8::1', 53)]
    const { status, stderr } = runInOwnNetwork(`${packets.join('')} ${connect}`)
    expect(status).toBe(1)
    expect(destinations(stderr)).toEqual([
      '  198.51.100.10 udp port 80: 2 packets',
      '  2001:db8::1 udp port 53: 1 packet',
      expect.stringMatching(/^ {2}203\.0\.113\.10 tcp port 443: /),
    ])
  })

  test.each(['127.0.0.53', '::1'])('fails a command that asks the resolver of the machine at %s', (resolver) => {
    const { status, stderr } = runInOwnNetwork(`${send(resolver, 53)} ${send(resolver, 5300)}`, { resolver })
    expect([status, destinations(stderr)]).toEqual([1, [`  ${resolver} udp port 53: 1 packet`]])
  })

  test('says in one line that the system allows no network, and runs the command', () => {
    expect(runInOwnNetwork('process.exitCode = 3', { path: folder })).toMatchObject({
      status: 3,
      stderr: expect.stringMatching(/^The tests use the machine's network.*ENOENT\n$/),
    })
  })
})
