import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG } from '@windrose/server/testing/server'
import { formatPublicKey } from '@windrose/system'

const KEYS = Object.fromEntries(['a', 'b'].map((name) => [name, generateKeyPairSync('ed25519')]))
const DAY_S = 86_400

let fleet
let folder
beforeEach(() => {
  fleet = new ProbingFleet()
  folder = mkdtempSync(join(tmpdir(), 'windrose-replicas-'))
})
afterEach(async () => {
  await fleet.close()
  rmSync(folder, { recursive: true })
})

/** `ns1` is at fra, and the others are at iad. `members` has the name of each member's key. */
function start(name, key, members) {
  const write = (file, text) => {
    writeFileSync(join(folder, `${name}.${file}`), text, { mode: 0o600 })
    return join(folder, `${name}.${file}`)
  }
  const listed = Object.entries(members ?? {}).map(([member, own]) => [member, [formatPublicKey(KEYS[own].publicKey)]])
  const health = {
    control: [],
    stores: ['redis://127.0.0.1:1'],
    keys: members && write('yaml', JSON.stringify({ servers: Object.fromEntries(listed) })),
    signing_key: key && write('pem', KEYS[key].privateKey.export({ format: 'pem', type: 'pkcs8' })),
  }
  return fleet.start(name, `${CONFIG}health: ${JSON.stringify(health)}\n`)
}

const pass = (seconds) => fleet.clock.advance(seconds * 1000)
const heard = (server) =>
  server.fleet.roster.members.map(({ name, isAlive }) => `${name}${isAlive ? '' : ' lost'}`).sort()
const problems = (server) => server.fleet.problems.all.map(({ kind, message }) => `${kind}: ${message}`)
const SITES = { 'fra/ns1': 'a', 'iad/*': 'b' }

test('replicas share the key of their vantage, count as one, and are not missed after a clean stop', async () => {
  const ns1 = await start('ns1', 'a', SITES)
  const first = await start('pod-0', 'b', SITES)
  const second = await start('pod-1', 'b', SITES)
  await pass(20)
  expect([heard(ns1), heard(first)]).toEqual([
    ['pod-0', 'pod-1'],
    ['ns1', 'pod-1'],
  ])
  expect(ns1.fleet.contact.vantages).toMatchObject({ known: 2, voting: 2 })
  await second.close()
  await pass(20)
  expect([heard(ns1), problems(ns1), problems(first)]).toEqual([['pod-0'], [], []])
  const later = ns1.fleet.clock.timeMs() + 2 * DAY_S * 1000
  ns1.fleet.roster.update(new Map(), [], ns1.fleet.clock.now(), later)
  expect(heard(ns1)).toEqual([])
  await start('pod-1', 'b', SITES)
  await pass(20)
  expect(heard(ns1)).toEqual(['pod-0', 'pod-1'])
})

test('a server with a key of its own, and a replica that stops without a word, are lost', async () => {
  const ns1 = await start('ns1', 'a', SITES)
  const first = await start('pod-0', 'b', SITES)
  const second = await start('pod-1', 'b', SITES)
  await pass(20)
  await ns1.close()
  await second.lifecycle.leave()
  await pass(20)
  expect(heard(first)).toEqual(['ns1 lost', 'pod-1 lost'])
})

test("the key of one vantage's replicas signs for no other vantage, and not for a server that has its own", async () => {
  const members = { 'iad/*': 'b', 'iad/own': 'a' }
  const reader = await start('pod-0', 'b', members)
  await start('ns1', 'b', members)
  await start('own', 'b', members)
  await pass(20)
  expect(heard(reader)).toEqual([])
})

test.each([
  ['its own list lacks its key', 'a', SITES, 'health.keys of fra/ns1 does not list its signing key'],
  [
    'only the list of another server lacks its key',
    'a',
    { ...SITES, 'iad/*': 'a' },
    'health.keys of fra/ns1 does not list its signing key',
  ],
  ['it does not sign', undefined, undefined, 'it has no health.signing_key'],
])('a server has a problem if %s', async (_, key, members, reason) => {
  const ns1 = await start('ns1', 'a', SITES)
  const ignored = await start('pod-0', key, members)
  await pass(20)
  expect(problems(ns1)).toEqual([])
  expect(problems(ignored)).toEqual([
    `own_key_not_trusted: other servers ignore the drains, endpoints and votes of iad/pod-0: ${reason}`,
  ])
})

test('a server that hears nobody knows from its own list that it is ignored', async () => {
  const alone = await start('pod-0', 'a', SITES)
  await pass(4)
  expect(problems(alone)).toEqual([expect.stringMatching(/^own_key_not_trusted: .*: health.keys does not list/)])
})
