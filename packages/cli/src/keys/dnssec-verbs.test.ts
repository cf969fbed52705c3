import { chownSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Algorithm, type Name, readName } from '@windrose/dns'
import { makeZoneKey, toKeyFileTexts } from '@windrose/dnssec'
import { generateKey, importKey, listZoneKeys, printDs, rollOver } from './dnssec-verbs.ts'

const zone = 'example.org'

let folder: string
const printed: string[] = []
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-dnssec-'))
  jest.useFakeTimers({ now: Date.UTC(2027, 0, 1), doNotFake: ['nextTick', 'setImmediate'] })
  jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0)
})
afterEach(() => {
  jest.restoreAllMocks()
  jest.useRealTimers()
  rmSync(folder, { recursive: true })
})

function outputOf(verb: () => void): string {
  printed.length = 0
  verb()
  return printed.join('')
}

test('a key can be made, replaced step by step, and copied to another folder', () => {
  const keys = join(folder, 'keys')
  const states = (dir = keys): string[] =>
    outputOf(() => listZoneKeys({ zone, dir })).match(/active|not yet published|published|retired|deleted/g) ?? []
  const days = (count: number): void => void jest.setSystemTime(Date.now() + count * 86_400_000)

  const first = outputOf(() => generateKey({ zone, dir: keys, algorithm: 'ecdsa' }))
  expect(first).toMatch(/^example\.org\. IN DS \d+ 13 2 [0-9A-F]{64}\n$/)
  const secret = readdirSync(keys).find((file) => file.endsWith('.private'))!
  expect(statSync(join(keys, secret)).mode & 0o777).toBe(0o600)
  expect(() => generateKey({ zone, dir: keys, algorithm: 'ecdsa' })).toThrow(/has a key/)
  expect(() => rollOver({ zone, dir: keys, finish: true })).toThrow(/no rollover is in progress/)

  const second = outputOf(() => rollOver({ zone, dir: keys }))
  expect(second).not.toBe(first)
  expect(outputOf(() => printDs({ zone, dir: keys }))).toBe(first)
  expect(states().sort()).toEqual(['active', 'published'])
  expect(() => rollOver({ zone, dir: keys, finish: true })).toThrow(/the new key signs from 2027-01-02 00:00 UTC/)

  days(1)
  expect(outputOf(() => printDs({ zone, dir: keys }))).toBe(second)
  expect(states().sort()).toEqual(['active', 'retired'])
  expect(() => rollOver({ zone, dir: keys })).toThrow(/--finish/)
  rollOver({ zone, dir: keys, finish: true })
  expect(() => rollOver({ zone, dir: keys, finish: true })).toThrow(
    /the old key leaves the zone on 2027-01-04 00:00 UTC/,
  )
  expect(() => rollOver({ zone, dir: keys })).toThrow(/the old key .* on 2027-01-04 00:00 UTC/)
  days(1)
  expect(states().sort()).toEqual(['active', 'retired'])
  days(1)
  expect(states().sort()).toEqual(['active', 'deleted'])

  const copy = join(folder, 'copy')
  for (const file of readdirSync(keys).filter((name) => name.endsWith('.key')))
    importKey({ file: join(keys, file), dir: copy })
  expect(states(copy)).toEqual(states())
})

test('the first key of a zone signs at once, also on servers whose clocks are behind', () => {
  generateKey({ zone, dir: folder, algorithm: 'ecdsa' })
  jest.setSystemTime(Date.now() - 3_600_000)
  expect(outputOf(() => listZoneKeys({ zone, dir: folder }))).toMatch(/ active /)
})

test('root leaves all keys to the owner of the folder, then to that of the old key: the server can read them', () => {
  const root = process.getuid!()
  const rootGroup = process.getgid!()
  // Only root can have keys of another user.
  const server = root === 0 ? 65_534 : root
  const keys = join(folder, 'keys')
  mkdirSync(keys)
  chownSync(keys, server, rootGroup)
  generateKey({ zone, dir: keys, algorithm: 'ecdsa' })
  chownSync(keys, root, rootGroup)
  rollOver({ zone, dir: keys })
  expect(readdirSync(keys).map((file) => statSync(join(keys, file)).uid)).toEqual([server, server, server, server])
})

test('a rollover names the standby key that it cannot replace', () => {
  generateKey({ zone, dir: folder, algorithm: 'ecdsa' })
  const apex = readName('example.org.') as Name
  const standby = makeZoneKey(apex, Algorithm.ECDSAP256SHA256, { Publish: 1 })
  const { publicText, privateText } = toKeyFileTexts(standby)
  writeFileSync(join(folder, `${standby.name}.private`), privateText, { mode: 0o600 })
  writeFileSync(join(folder, `${standby.name}.key`), publicText)
  expect(() => rollOver({ zone, dir: folder })).toThrow(`also has the key ${standby.name}`)
  expect(() => rollOver({ zone, dir: folder, finish: true })).toThrow(/no rollover is in progress/)
})

test('a rollover asks for the copies two hours before the new key signs, so that no resolver misses it', () => {
  generateKey({ zone, dir: folder, algorithm: 'ecdsa' })
  rollOver({ zone, dir: folder })
  expect(() => rollOver({ zone, dir: folder, finish: true })).toThrow(/the new key signs from 2027-01-02 00:00 UTC/)
  const steps = jest.mocked(process.stderr.write).mock.calls.join('')
  expect(steps).toContain(`1. before 2027-01-01 22:00 UTC: copy ${folder} to every server and reload`)
})
