import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { followFile } from '../file-watcher.ts'
import { instantDisk } from '../testing/instant-disk.ts'
import { TestClock } from '../testing/test-clock.ts'
import { formatFleetKeys, readFleetKeys } from './fleet-keys.ts'
import { formatPublicKey, readPrivateKey } from './signing-key.ts'

const [first, second, third] = [1, 2, 3].map(() => generateKeyPairSync('ed25519').publicKey) as [
  KeyObject,
  KeyObject,
  KeyObject,
]

test('fleet.yaml is read as it is printed', () => {
  const keys = new Map([
    ['server:ams/ns1', [first, second]],
    ['agent:sin/probe-1', [third]],
  ])
  const read = readFleetKeys(formatFleetKeys(keys))
  expect([...(read as typeof keys)].map(([member, own]) => [member, own.map(formatPublicKey)])).toEqual([
    ['server:ams/ns1', [first, second].map(formatPublicKey)],
    ['agent:sin/probe-1', [formatPublicKey(third)]],
  ])
  expect(readFleetKeys('')).toEqual(new Map())
})

test.each([
  ['servers: [', /./],
  ['hosts: {}', /^unknown key "hosts": expected servers, agents$/],
  ['servers: { ns1: [x] }', /^invalid member "ns1": expected VANTAGE\/NAME, or VANTAGE\/\* for replicas/],
  ['agents: { sin/*: [x] }', /^invalid member "sin\/\*"/],
  ['servers: { ams/ns1: [x] }', /^invalid keys of ams\/ns1/],
  ['servers: { ams/ns1: [] }', /^invalid keys of ams\/ns1/],
  ['servers: 7', /^invalid "servers"/],
  ['text', /^expected/],
])('%s is refused as fleet.yaml', (text, problem) => {
  expect(readFleetKeys(text)).toEqual({ problem: expect.stringMatching(problem) })
})

test('a changed file is read again; if it is invalid, the last good content stays in use and the error is logged once', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
  const file = join(folder, 'key.pem')
  const problems: string[] = []
  const clock = new TestClock()
  const start = () =>
    followFile({ clock, disk: instantDisk }, file, readPrivateKey, (problem) => problems.push(problem))
  expect(start).toThrow(/key\.pem: ENOENT/)
  const [a, b] = [1, 2].map(() => generateKeyPairSync('ed25519').privateKey)
  writeFileSync(file, a!.export({ format: 'pem', type: 'pkcs8' }))
  const current = start()
  writeFileSync(file, 'garbage')
  await clock.advance(1000)
  expect([current().equals(a!), problems.length]).toEqual([true, 1])
  writeFileSync(file, b!.export({ format: 'pem', type: 'pkcs8' }))
  await clock.advance(1000)
  expect(current().equals(b!)).toBe(true)
  expect(problems).toEqual([`${file}: no private key in PEM format`])
  rmSync(folder, { recursive: true })
})
