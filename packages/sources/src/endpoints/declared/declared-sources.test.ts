import { mkdirSync, renameSync, rmSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatName, queryMessage, Rcode, ROOT, readMasterFile } from '@windrose/dns'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { realMachine } from '@windrose/system'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { STALE_MS } from './decide-list.ts'
import { SOURCE_POLL_MS } from './declared-sources.ts'
import { FILE_OCTETS_MAX } from './file-reader.ts'

const KEY = 'plain/fra/file:asg'
const withPool = (pool) => `${CONFIG.replace('fra: [192.0.2.3]', `fra: ${pool}`)}sources: { grace: 0s }\n`
const OF_FILE = withPool('{ sources: { asg: { file: targets } } }')

let clock: TestClock
const servers = []
beforeEach(() => {
  clock = new TestClock()
})
afterEach(async () => {
  for (const server of servers.splice(0)) await server.close()
})

/** A server whose sources are polled only by `pass`, so that the test can leave it out for a while. */
async function open(config = OF_FILE, name = 'ns1', host = {}) {
  const polls = []
  const every = (ms, run) => {
    if (ms === SOURCE_POLL_MS) polls.push(run)
    return () => undefined
  }
  const disk = { ...realMachine.disk, stat: async (path) => statSync(path) }
  const server = await openFixture(config, { name, clock: { ...clock, every }, host: { disk, ...host } })
  const file = join(server.directory, 'targets')
  const opened = Object.assign(server, {
    file,
    polls,
    writes: jest.spyOn(server.sources, 'replace').mock.results,
    write(text, modifiedAt = clock.wallMs()) {
      writeFileSync(`${file}.new`, text)
      utimesSync(`${file}.new`, modifiedAt / 1000, modifiedAt / 1000)
      renameSync(`${file}.new`, file)
    },
    pool: () =>
      server.served.current.snapshot.services[1].pools[0].endpoints.map(({ label, weight }) => `${label} ${weight}`),
    failure: (key = KEY) => server.sources.failures.all.get(key)?.reason,
  })
  servers.push(opened)
  return opened
}

/** Lets time pass. All servers poll their sources, and get the lists of all others. */
async function pass(ms = 1000, among = servers) {
  for (const step of [0, ms, 0]) {
    await clock.advance(step)
    for (const server of among) {
      // The result of a lookup starts a write, and polls skip its source until the real disk has it.
      await Promise.allSettled(server.writes.map(({ value }) => value))
      await new Promise(setImmediate)
      for (const poll of server.polls) await poll()
      for (const other of among) other.sources.registry.merge(server.sources.registry.lists, 'received')
    }
  }
  for (const { served } of among) await served.joined()
}

test('a file may be missing at the start, is followed through swapped links, and keeps its list while it is wrong', async () => {
  const server = await open()
  await pass()
  expect(server.failure()).toBe(`cannot read ${server.file}: no such file`)
  symlinkSync('..data/targets', server.file)
  for (const last of [10, 11]) {
    mkdirSync(join(server.directory, `v${last}`))
    writeFileSync(join(server.directory, `v${last}/targets`), `\ufeff192.0.2.${last} 2\r\n`, 'utf16le')
    symlinkSync(`v${last}`, join(server.directory, '..new'))
    renameSync(join(server.directory, '..new'), join(server.directory, '..data'))
    await pass()
    expect([server.pool(), server.failure()]).toEqual([[`192.0.2.${last} 2`], undefined])
  }
  const many = Array.from({ length: 1001 }, (_, i) => `2001:db8:1::${i}\n`).join('')
  for (const [spoil, reason] of [
    [() => server.write('192.0.2.12\n<html>\n'), `${server.file}:2: invalid endpoint "<html>"`],
    [() => server.write(many), 'a source may have 1000'],
    [() => server.write('\n'.repeat(FILE_OCTETS_MAX + 1)), 'more than the 4 MiB allowed'],
    [() => rmSync(server.file), 'no such file'],
  ]) {
    spoil()
    await pass()
    expect([server.pool(), server.failure()]).toEqual([['192.0.2.11 2'], expect.stringContaining(reason)])
  }
  server.write('192.0.2.11 2\n')
  await pass()
  expect(server.failure()).toBeUndefined()
})

test('a file that is empty or ends in the middle of a line counts only after five seconds', async () => {
  const server = await open()
  server.write('192.0.2.12\n')
  await pass(60_000)
  for (const half of ['', '192.0.2.1']) {
    server.write(half)
    await pass(4000)
    expect(server.pool()).toEqual(['192.0.2.12 1'])
  }
  await pass()
  expect(server.pool()).toEqual(['192.0.2.1 1'])
})

test('servers with different files do not fight, and the newer file counts until an older one is put back', async () => {
  const a = await open()
  const b = await open(OF_FILE, 'ns2')
  const old = clock.wallMs() - 60_000
  a.write('192.0.2.11\n')
  b.write('192.0.2.10\n', old)
  await pass(60_000)
  const { at } = b.sources.registry.get(KEY)
  b.write('192.0.2.10 # written again\n')
  await pass()
  expect([b.pool(), b.sources.registry.get(KEY).at]).toEqual([['192.0.2.11 1'], at])
  await pass(STALE_MS / 2)
  expect(b.sources.registry.get(KEY)).toMatchObject({ server: 'fra/ns1', staleAt: clock.wallMs() + STALE_MS })
  a.write('192.0.2.9\n', old - 1000)
  await pass()
  expect(b.pool()).toEqual(['192.0.2.9 1'])
  await pass(2 * STALE_MS, [b])
  expect([b.pool(), b.failure()]).toEqual([
    ['192.0.2.9 1'],
    expect.stringContaining('older than the list from fra/ns1'),
  ])
  b.write('192.0.2.10\n')
  await pass(1000, [b])
  expect(b.pool()).toEqual(['192.0.2.10 1'])
})

test('a list has the time of its content in a field, which decides, and in its author', async () => {
  const server = await open()
  server.write('192.0.2.10\n')
  await pass(60_000)
  const { content, ...list } = server.sources.registry.get(KEY)
  const authorAt = (at) => `${content.file} of ${new Date(at).toISOString()}`
  expect(list.author).toBe(authorAt(content.at))
  let at = list.at
  async function poolAfter(version) {
    at += 60_000
    const other = { ...list, endpoints: [{ address: '192.0.2.11' }], at, server: 'iad/ns2', ...version }
    server.sources.registry.merge([other], 'received')
    await pass()
    return server.pool()
  }
  expect(await poolAfter({ content: { ...content, at: content.at + 1 } })).toEqual(['192.0.2.11 1'])
  expect(await poolAfter({ author: 'any', content: { ...content, at: content.at - 1 } })).toEqual(['192.0.2.10 1'])
})

test('an old file that was renewed behind a partition does not undo a newer one', async () => {
  const a = await open()
  const b = await open(OF_FILE, 'ns2')
  for (const server of [a, b]) server.write('192.0.2.10\n')
  await pass(60_000)
  a.write('192.0.2.11\n')
  await pass(1000, [a])
  await pass(STALE_MS, [b])
  await pass()
  expect([a.pool(), b.pool()]).toEqual([['192.0.2.11 1'], ['192.0.2.11 1']])
})

test('a source that leaves the configuration takes its endpoints with it, on each server when it reloads', async () => {
  const a = await open()
  const b = await open(OF_FILE, 'ns2')
  const revisionOf = ({ served }) => served.current.compiled.configuration.revision
  for (const [own, other] of [servers, servers.toReversed()]) {
    own.write('192.0.2.10\n')
    const peers = () => [{ kind: 'server', isAlive: true, body: { revision: revisionOf(other) } }]
    jest.spyOn(own.fleet, 'peers', 'get').mockImplementation(peers)
  }
  await pass(60_000)
  for (const server of [a, b]) {
    expect(b.pool()).toEqual(['192.0.2.10 1'])
    server.writeConfig(withPool('[]'))
    await server.reloader.reload('api')
    await pass(10_000)
    expect(server.pool()).toEqual([])
  }
  expect([a.pool(), b.pool(), a.sources.registry.endpointCount]).toEqual([[], [], 0])
  a.writeConfig(OF_FILE)
  await a.reloader.reload('api')
  // The reload starts a poll that `pass` cannot wait for.
  for (let i = 0; i < 20 && a.pool().length === 0; i++) await pass(10_000)
  expect(a.pool()).toEqual(['192.0.2.10 1'])
})

test('an SRV name is asked again after its TTL; NXDOMAIN empties its list, and other failures keep it', async () => {
  const records = (text) => readMasterFile({ file: '', origin: ROOT, text }).records
  const zone = records(`$TTL 30
_web. SRV 1 0 80 a.\n_web. SRV 1 5 80 b.\n_web. SRV 1 2 81 b.\n_web. SRV 1 1 80 gone.\n_web. SRV 2 1 80 c.
b. A 192.0.2.11\nb. AAAA 2001:db8::11\nc. A 192.0.2.12`)
  const rcodes = new Map()
  const ask = async ({ qname, qtype }) => {
    const rcode = rcodes.get(formatName(qname)) ?? Rcode.NOERROR
    const answers = zone.filter(
      (record) => !rcode && formatName(record.owner) === formatName(qname) && record.rtype === qtype,
    )
    const additionals = records('a. 30 A 192.0.2.10\nother. 30 A 192.0.2.66')
    return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, rcode, answers, additionals }
  }
  const server = await open(withPool('{ sources: { c: { srv: _web, resolver: 127.0.0.1 } } }'), 'ns1', { dns: { ask } })
  const all = ['192.0.2.10 1', '192.0.2.11 7', '192.0.2.12 1', '2001:db8::11 7']
  const state = () => [server.pool(), server.failure('plain/fra/srv:c')]
  await pass()
  rcodes.set('b.', Rcode.SERVFAIL)
  await pass(20_000)
  expect(state()).toEqual([all, undefined])
  await pass(20_000)
  expect(state()).toEqual([all, expect.stringContaining('cannot resolve b. (SERVFAIL)')])
  rcodes.set('_web.', Rcode.NXDOMAIN)
  await pass(5000)
  expect(state()).toEqual([[], undefined])
})

describe('an SRV target that does not resolve', () => {
  const OF_SRV = withPool('{ sources: { c: { srv: _web, resolver: 127.0.0.1 } } }')
  /** Target `nN.` has the address 192.0.2.N, and a later priority from 20 on. */
  let hosts: number[]
  let failing: number[]
  const ask = async ({ qname, qtype }) => {
    const lines = hosts.map((n) => `_web. 1 SRV ${n < 20 ? 1 : 2} 1 80 n${n}.\nn${n}. 1 A 192.0.2.${n}`)
    const { records } = readMasterFile({ file: '', origin: ROOT, text: lines.join('\n') })
    const answers = records.filter((record) => formatName(record.owner) === formatName(qname) && record.rtype === qtype)
    const rcode = failing.some((n) => formatName(qname) === `n${n}.`) ? Rcode.SERVFAIL : Rcode.NOERROR
    return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, rcode, answers }
  }
  const listOf = ({ sources }) =>
    sources.registry
      .endpointsOf('plain/fra/srv:c')
      .map(({ address, standby }) => `${address.slice(8)}${standby ? 's' : ''}`)
      .join(' ')
  async function start(name, ...state) {
    ;[hosts, failing] = state
    return open(OF_SRV, name, { dns: { ask } })
  }
  async function listAfter(server, ...state) {
    ;[hosts, failing] = state
    await pass(6000, [server])
    return listOf(server)
  }

  test('is reported and keeps its address until its record goes, while other targets come and go', async () => {
    const server = await start('ns1', [10, 11, 12], [12])
    expect(await listAfter(server, [10, 11, 12], [12])).toBe('10 11')
    expect(server.failure('plain/fra/srv:c')).toMatch(/target n12\.: .*SERVFAIL/)
    expect(await listAfter(server, [11, 12, 13], [11, 12])).toBe('11 13')
    expect(await listAfter(server, [11, 12, 13], [11, 12, 13])).toBe('11 13')
    expect(await listAfter(server, [12, 13], [12])).toBe('13')
    expect([await listAfter(server, [12, 13], []), server.failure('plain/fra/srv:c')]).toEqual(['12 13', undefined])
  })

  test('does not promote the standby targets', async () => {
    const server = await start('ns1', [10, 20], [])
    await pass(6000)
    expect(await listAfter(server, [10, 20, 21], [10])).toBe('10 20s 21s')
  })

  test('keeps its address on a new server that gets the list after its first lookup', async () => {
    const old = await start('ns1', [10, 11], [])
    await pass(6000)
    const fresh = await start('ns2', [10, 11], [11])
    await pass(0, [fresh])
    await pass(1, [])
    const list = old.sources.registry.get('plain/fra/srv:c')
    fresh.sources.registry.merge([{ ...list, at: clock.wallMs() + 1 }], 'received')
    await pass(0, [fresh])
    expect(listOf(fresh)).toBe('10 11')
    expect(await listAfter(fresh, [11, 12], [11])).toBe('11 12')
  })

  test('does not keep the addresses of other targets when the source is changed', async () => {
    const server = await start('ns1', [10, 11], [11])
    await pass(6000)
    hosts = [11, 12]
    server.writeConfig(OF_SRV.replace('resolver: 127.0.0.1', 'resolver: 127.0.0.2'))
    await server.reloader.reload('api')
    expect(await listAfter(server, [11, 12], [11])).toBe('12')
  })
})

const MANY = Array.from({ length: 1001 }, (_, i) => `s${i}: { file: a }`).join(', ')

test.each([
  ['a source has one of "file" and "srv"', '{ sources: { a: { file: a, srv: b } } }'],
  ['labels: only for a source with "file"', '{ sources: { a: { srv: b, labels: { a: b } } } }'],
  ['resolver: only for a source with "srv"', '{ sources: { a: { file: a, resolver: 127.0.0.1 } } }'],
  ['"consul" is not an address', '{ sources: { a: { srv: b, resolver: [consul] } } }'],
  ['"a..b" is not a name', '{ sources: { a: { srv: a..b } } }'],
  ['this pool has a CNAME endpoint', '{ endpoints: [{ cname: a.example.net }], sources: { a: { file: a } } }'],
  ['more than 1000 files and SRV names', `{ sources: { ${MANY} } }`],
])('a declaration is refused: %s', async (message, pool) => {
  await expect(open(withPool(pool))).rejects.toThrow(JSON.stringify(message).slice(1, -1))
})

test('compiling a configuration does not read the files of its sources', async () => {
  const server = await open()
  server.write('secret\n')
  await server.reloader.reload('api')
  const { configuration, contents } = server.served.current.compiled
  expect([...configuration.files, ...contents.keys()]).not.toContain(server.file)
})

test('a file that is read while the server leaves changes no list', async () => {
  const server = await open()
  server.write('192.0.2.10\n')
  await pass()
  server.write('192.0.2.11\n')
  server.lifecycle.leave()
  await pass()
  expect(server.pool()).toEqual(['192.0.2.10 1'])
})
