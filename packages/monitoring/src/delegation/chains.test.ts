import { chmodSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Lifecycle } from '@windrose/core'
import {
  formatName,
  formatRdata,
  queryMessage,
  ROOT,
  Rtype,
  readMasterFile,
  readName,
  signatureHead,
} from '@windrose/dns'
import { ALGORITHMS, dsRdata, makeZoneKey, toKeyFileTexts } from '@windrose/dnssec'
import { compileFirst, startFeatures, withSavedState } from '@windrose/server'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const apex = readName('gslb.example.com.')
const [OLD, NEW] = [1, 2].map((time) => makeZoneKey(apex, ALGORITHMS.ecdsa, { Publish: time, Activate: time }))
const WITHDRAWN = { ...OLD, times: { ...OLD.times, Inactive: 3, Delete: 4 } }
const RETIRED = { ...OLD, times: { ...OLD.times, Inactive: 3, Delete: 4e9 } }
const UNSIGNED = `${CONFIG}server: { resolvers: [127.0.0.1], check_delegation: 5m }\n`
const signedWith = (folder) => UNSIGNED.replace('records: gslb.zone', `$&\n    dnssec: { keys: ${folder} }`)

let fixture
let server
let clock
/** The keys that the DS records of the parent name; undefined while it is silent. */
let named: object[] | undefined

/** What the zone's name server at 192.0.2.53 publishes and signs with. */
let elsewhere: { published: object[]; signing: object[]; rcode?: number } | undefined

function answerElsewhere({ qname, qtype, dnssecOk }) {
  const { published, signing, rcode = 0 } = elsewhere
  const record = (rtype, rdata) => ({ owner: apex, rclass: 1, ttl: 60, rtype, rdata })
  const keys = published.map(({ dnskey }) => record(Rtype.DNSKEY, dnskey))
  const times = { originalTtl: 60, inception: 0, expiration: 0, signer: apex }
  const signatures = (dnssecOk ? signing : []).map(({ algorithm, tag }) =>
    record(Rtype.RRSIG, signatureHead(keys, { ...times, algorithm, keyTag: tag })),
  )
  return { ...queryMessage({ qname, qtype }), qr: true, aa: true, rcode, answers: [...keys, ...signatures] }
}

async function ask({ qname, qtype, address, dnssecOk }) {
  if (elsewhere !== undefined && address === '192.0.2.53' && qtype === Rtype.DNSKEY)
    return answerElsewhere({ qname, qtype, dnssecOk })
  if (named === undefined) throw Object.assign(new Error('no response'), { reason: 'no response' })
  const text = `$TTL 60
example.com. SOA ns h 1 2 3 4 5
example.com. NS ns.example.com.
ns.example.com. A 127.0.1.1
gslb.example.com. NS ns1.gslb.example.com.
ns1.gslb.example.com. A 192.0.2.53
${named.map((key) => `gslb.example.com. DS ${formatRdata(Rtype.DS, dsRdata(apex, key))}\n`).join('')}`
  const { records } = readMasterFile({ file: 'zone', origin: ROOT, text })
  const answers = records.filter(({ owner, rtype }) => formatName(owner) === formatName(qname) && rtype === qtype)
  return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, aa: true, answers }
}

const pathOf = (...names) => join(fixture.directory, ...names)

function writeKeys(keys, folder = 'keys') {
  rmSync(pathOf(folder), { recursive: true, force: true })
  mkdirSync(pathOf(folder))
  for (const key of keys) {
    const { publicText, privateText } = toKeyFileTexts(key)
    writeFileSync(pathOf(folder, `${key.name}.key`), publicText)
    writeFileSync(pathOf(folder, `${key.name}.private`), privateText, { mode: 0o600 })
  }
}

/** Stops the server, and starts it from its files while the parent is silent. */
async function restart() {
  await server.lifecycle.stop()
  named = undefined
  const { log, configFile, self } = fixture
  const host = { ...fixture.host, clock }
  const options = { host, log, configFile }
  const compiled = await withSavedState(await compileFirst(options), options)
  server = startFeatures({ ...options, self, compiled, lifecycle: new Lifecycle(host.clock, true) }).run.server
}

const refusal = () => restart().catch(({ problems }) => problems.at(-1).message)
const reload = async (options) => (await server.loader.reloader.reload('api', 'alice', options)).reloaded

/** The keys that sign the DNSKEY records for good, whether the server pages, and whether it says that it holds a key. */
function state() {
  const { entryKeys = [] } = server.served.current.compiled.keys?.signers[0] ?? {}
  const signs = (key) =>
    entryKeys.some(({ handle, withdrawnAt }) => handle.equals(key.privateKey) && withdrawnAt === undefined)
  const pages = server.fleet.problems.all.some(({ kind, isDormant }) => kind === 'zone_unresolvable' && !isDormant)
  const holds = /still signed with its former key/.test(server.loader.loadStatus.lastFailure?.message)
  return [signs(OLD) && 'old', signs(NEW) && 'new', pages && 'pages', holds && 'holds'].filter(Boolean).join(' ')
}

beforeEach(async () => {
  ;[clock, named, elsewhere] = [new TestClock(), [OLD], undefined]
  server = fixture = await openFixture(UNSIGNED, { clock, host: { dns: { ask } } })
  writeKeys([OLD])
  fixture.writeConfig(signedWith('keys'))
  expect(await reload()).toBe(true)
  await clock.advance(61_000)
})
afterEach(async () => {
  await server.lifecycle.stop()
  await fixture.close()
})

const inOtherFolder = () => {
  writeKeys([NEW], 'other')
  fixture.writeConfig(signedWith('other'))
}
const inMovedFolder = () => {
  renameSync(pathOf('keys'), pathOf('other'))
  fixture.writeConfig(signedWith('other'))
}

test.each([
  ['no change', () => {}, 'old'],
  ['a second key', () => writeKeys([OLD, NEW]), 'old new'],
  ['a folder that has moved', inMovedFolder, 'old'],
  ['a rollover that was finished too early', () => writeKeys([RETIRED, NEW]), 'old new holds'],
  ['a key whose dates have passed', () => writeKeys([WITHDRAWN, NEW]), 'old new holds'],
  ['no other key than that', () => writeKeys([WITHDRAWN]), 'old holds'],
  ['a zone that has lost its setting "dnssec"', () => fixture.writeConfig(UNSIGNED), 'old holds'],
  ['another folder with another key', inOtherFolder, 'old new holds'],
  ['a key that was replaced', () => writeKeys([NEW]), 'new pages'],
  ['an empty folder', () => writeKeys([]), 'pages'],
  ['no folder', () => rmSync(pathOf('keys'), { recursive: true }), 'pages'],
])('each start with %s keeps the chain of trust, or pages at once', async (_, change, expected) => {
  change()
  await restart()
  expect(state()).toBe(expected)
  await clock.advance(61_000)
  await server.loader.zoneRenewer.renewZones()
  expect(state()).toBe(expected)
  await restart()
  expect(state()).toBe(expected)
})

test.each([
  ['a retired key', () => writeKeys([RETIRED, NEW]), 'new'],
  ['a zone that is no longer signed', () => fixture.writeConfig(UNSIGNED), ''],
])('%s is held until a reload finds that the parent allows it', async (_, change, expected) => {
  change()
  await restart()
  named = [OLD]
  expect(await reload()).toBe(false)
  named = expected === '' ? [] : [NEW]
  expect([await reload(), state()]).toEqual([true, expected])
  await restart()
  expect(state()).toBe(expected)
})

test('a start does not undo a chain that was broken on purpose', async () => {
  fixture.writeConfig(UNSIGNED)
  expect(await reload({ allowBrokenChain: true })).toBe(true)
  await restart()
  expect(state()).toBe('')
})

test('a start takes the key of any DS record that was seen', async () => {
  named = [OLD, NEW]
  await clock.advance(300_000)
  writeKeys([NEW])
  await restart()
  expect(state()).toBe('new')
})

test('the page ends within seconds if the DS record was replaced while the server was stopped', async () => {
  writeKeys([NEW])
  await restart()
  named = [NEW]
  await clock.advance(3000)
  expect(state()).toBe('new')
})

test('a zone without a DS record starts with any key, and not without one', async () => {
  named = []
  await clock.advance(300_000)
  writeKeys([NEW])
  await restart()
  expect(state()).toBe('new')
  writeKeys([])
  expect(await refusal()).toContain('holds no key')
})

test('a key that everybody can read still refuses a start', async () => {
  chmodSync(pathOf('keys', `${OLD.name}.private`), 0o644)
  expect(await refusal()).toContain('world-readable')
})

describe('a server that lacks the key which the DS record names', () => {
  const WITH_OLD = { published: [OLD], signing: [OLD] }
  const isRefused = () => server.served.current.snapshot.keyless?.[0] === true
  async function restartWith(change, other = WITH_OLD) {
    change()
    elsewhere = other
    await restart()
    await clock.advance(1)
  }
  const loseKeys = () => writeKeys([])

  test.each([
    ['an empty folder', loseKeys],
    ['another key', () => writeKeys([NEW])],
  ])('with %s it sends SERVFAIL while another name server signs, and answers while none does', async (_, change) => {
    await restartWith(change)
    const problem = server.fleet.problems.all.find(({ kind }) => kind === 'zone_unresolvable')
    expect([isRefused(), problem.message]).toEqual([true, expect.stringContaining('gets SERVFAIL from this server')])
    elsewhere = undefined
    await clock.advance(2000)
    expect(isRefused()).toBe(false)
    elsewhere = WITH_OLD
    await clock.advance(2000)
    expect(isRefused()).toBe(true)
  })

  test.each([
    ['has lost its keys too', { published: [], signing: [] }],
    ['sends SERVFAIL', { ...WITH_OLD, rcode: 2 }],
    ['signs with a key that no DS record names', { published: [NEW], signing: [NEW] }],
    ['only publishes the key', { published: [OLD, NEW], signing: [NEW] }],
  ])('it answers if the other name server %s', async (_, other) => {
    await restartWith(loseKeys, other)
    expect(isRefused()).toBe(false)
  })

  test('it answers as soon as a reload finds the key', async () => {
    await restartWith(loseKeys)
    writeKeys([OLD])
    expect([await reload(), isRefused()]).toEqual([true, false])
    await clock.advance(5000)
    expect(isRefused()).toBe(false)
  })

  test('it answers once the parent has no DS record', async () => {
    await restartWith(loseKeys)
    named = []
    await clock.advance(3000)
    expect(isRefused()).toBe(false)
  })

  test('it sends SERVFAIL if it has lost its state too, once it has asked the parent', async () => {
    await server.lifecycle.stop()
    await restartWith(() => {
      writeKeys([NEW])
      for (const name of ['chains.json', 'delegations.json']) rmSync(pathOf('state', name))
    })
    named = [OLD]
    await clock.advance(61_000)
    expect(isRefused()).toBe(true)
  })

  test('it answers if signing was turned off, though another name server still signs', async () => {
    await restartWith(() => {
      loseKeys()
      fixture.writeConfig(UNSIGNED)
    })
    named = [OLD]
    await clock.advance(61_000)
    expect(isRefused()).toBe(false)
  })

  test('no step of a rollover makes it send SERVFAIL, though another name server lags behind', async () => {
    elsewhere = { published: [OLD, NEW], signing: [OLD, NEW] }
    const seen = []
    server.served.follow(() => seen.push(isRefused()))
    for (const [ds, keys] of [
      [OLD, [OLD, NEW]],
      [NEW, [RETIRED, NEW]],
      [NEW, [NEW]],
    ]) {
      named = [ds]
      writeKeys(keys)
      expect(await reload()).toBe(true)
      await clock.advance(61_000)
    }
    expect(new Set(seen)).toEqual(new Set([false]))
  })

  test('it offers secondaries no unsigned copy', async () => {
    await restartWith(() => {
      loseKeys()
      fixture.writeConfig(
        signedWith('keys').replace('records: gslb.zone', '$&\n    secondaries: { allow: [127.0.0.1] }'),
      )
    })
    expect(server.served.current.snapshot.copies).toEqual([])
    elsewhere = undefined
    await clock.advance(2000)
    expect(server.served.current.snapshot.copies).toHaveLength(1)
  })
})
