import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatName, formatRdata, queryMessage, Rcode, ROOT, Rtype, readMasterFile, readName } from '@windrose/dns'
import { ALGORITHMS, dsRdata, makeZoneKey, toKeyFileTexts } from '@windrose/dnssec'
import { openApi } from '@windrose/server/testing/control-api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const apex = readName('gslb.example.com.')
const [KEY, OTHER] = [0, 1].map(() => makeZoneKey(apex, ALGORITHMS.ecdsa, { Publish: 1, Activate: 1 }))
const dsOf = (key) => `gslb.example.com. DS ${formatRdata(Rtype.DS, dsRdata(apex, key))}\n`
const PARENT =
  '$TTL 60\nexample.com. SOA ns h 1 2 3 4 5\nexample.com. NS ns.example.com.\nns.example.com. A 192.0.2.1\n'
const OTHER_SERVER = 'example.com. 60 NS bad.example.com.\nbad.example.com. 60 A 192.0.2.66\n'

const signed = (text) => text.replace('records: gslb.zone', '$&\n    dnssec: { keys: keys }')
const OWN = `${CONFIG}revisions: on\nserver: { resolvers: [127.0.0.1], check_ds: 5m }\n`
const FLEET = CONFIG.replace(/^(listen|state_dir|geo):.*\n/gm, '')
const filesOf = (text) => ({ 'windrose.yaml': text, 'gslb.zone': ZONE })

let server
let api
let clock
/** The DS records of the parent, or how it fails. */
let parent: string
let asked: number
/** How another server of the parent fails, which is listed first. */
let other: string | undefined

async function ask({ address, qname, qtype }) {
  asked++
  const response = { ...queryMessage({ qname, qtype, id: 1 }), qr: true, aa: parent !== 'lame' }
  if (address === '192.0.2.1' && parent === 'fails') return { ...response, rcode: Rcode.SERVFAIL }
  if (address === '192.0.2.1' && parent === 'hangs') return new Promise(() => {})
  const isOfOther = formatName(qname) === 'bad.example.com.'
  if (isOfOther && other === 'has no address') return response
  if (isOfOther && other === 'has a name that fails') return { ...response, rcode: Rcode.SERVFAIL }
  if (isOfOther && other === 'has a name that hangs') return new Promise(() => {})
  if (address === '192.0.2.66') return other === 'is lame' ? { ...response, aa: false } : new Promise(() => {})
  const { records } = readMasterFile({
    file: 'zone',
    origin: ROOT,
    text: (other === undefined ? '' : OTHER_SERVER) + PARENT + (parent.includes(' ') ? parent : ''),
  })
  const isAsked = ({ owner, rtype }) => formatName(owner) === formatName(qname) && rtype === qtype
  return { ...response, answers: records.filter(isAsked) }
}

function writeKeys(...keys) {
  const folder = join(server.directory, 'keys')
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  for (const key of keys) {
    const { name } = key
    const { publicText, privateText } = toKeyFileTexts(key)
    writeFileSync(join(folder, `${name}.key`), publicText)
    writeFileSync(join(folder, `${name}.private`), privateText, { mode: 0o600 })
  }
}

/** A server that has started unsigned, and whose own file names the keys by now. */
beforeEach(async () => {
  ;[clock, parent, asked, other] = [new PatientClock(), dsOf(KEY), 0, undefined]
  server = await openFixture(OWN, { clock, host: { compression: clock.compression, dns: { ask } } })
  api = await openApi(server)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  server.lifecycle.run()
  writeKeys(KEY)
  server.writeConfig(signed(OWN))
})
afterEach(async () => {
  await api.close()
  await server.close()
})

const post = (path, body) => api.post(`/api/v1/${path}`, body)
const start = (text, more = {}) =>
  post('rollouts', { files: filesOf(text), parent: server.rollouts.list().head, ...more })
async function finish(request) {
  const reply = await request
  await clock.until(() => server.rollouts.list().settled)
  return reply
}
const isSigned = () => server.served.current.compiled.keys !== undefined
const chainsOf = async (text) => (await post('plan', { revision: { files: filesOf(text) } })).json().chains
const problems = () => server.fleet.problems.all.filter(({ kind }) => kind === 'delegation')
const refusal = (reply) => `${reply.statusCode} ${reply.json().detail}`
const NEEDS_OPTION = /^422 gslb\.example\.com\. .*validating resolvers would refuse .*--allow-broken-chain/

test.each([
  ['stops signing', FLEET, 'unsigned'],
  ['removes the zone', FLEET.replace('gslb.example.com', 'other.example.com'), 'removed'],
])('a revision that %s is planned as harm, and needs the option', async (_, text, change) => {
  await finish(start(signed(FLEET)))
  expect(await chainsOf(text)).toMatchObject([{ zone: 'gslb.example.com.', change, outcome: 'breaks' }])
  expect(refusal(await start(text))).toMatch(NEEDS_OPTION)
  expect(isSigned()).toBe(true)
  await finish(start(text, { allowBrokenChain: true }))
  expect(isSigned()).toBe(false)
})

test('a rollback that stops signing has a plan of its own, and needs the option', async () => {
  await finish(start(signed(FLEET)))
  expect((await post('rollbacks/plan', {})).json()).toMatchObject({
    chains: [{ outcome: 'breaks' }],
    settings: expect.arrayContaining(['zone gslb.example.com.: no longer signed']),
  })
  expect(refusal(await post('rollbacks', {}))).toMatch(NEEDS_OPTION)
  const done = await finish(post('rollbacks', { allowBrokenChain: true, plan: 'Plan: x' }))
  expect([done.json().plan, isSigned()]).toEqual(["Back to each server's local configuration.\nPlan: x", false])
})

test.each([
  ['has no DS record', '', 'harmless'],
  ['names another key, so that the chain is broken already', dsOf(OTHER), 'harmless'],
  ['answers with an error', 'fails', 'unknown'],
  ['is lame', 'lame', 'unknown'],
  ['does not answer', 'hangs', 'unknown'],
])('signing may stop if the parent %s', async (_, records, outcome) => {
  await finish(start(signed(FLEET)))
  parent = records
  let reply: Awaited<ReturnType<typeof start>> | undefined
  void start(FLEET).then((started) => {
    reply = started
  })
  await clock.until(() => reply !== undefined)
  expect([reply.statusCode, reply.json().chains]).toMatchObject([201, [{ outcome }]])
})

test.each(['has no address', 'has a name that fails', 'has a name that hangs', 'is lame', 'is silent'])(
  'signing may not stop if one server of the parent %s, and the other has the DS record',
  async (fault) => {
    await finish(start(signed(FLEET)))
    other = fault
    let reply: Awaited<ReturnType<typeof start>> | undefined
    void start(FLEET).then((started) => {
      reply = started
    })
    await clock.until(() => reply !== undefined)
    expect(refusal(reply)).toMatch(NEEDS_OPTION)
  },
)

test('a change that keeps the keys asks no parent', async () => {
  await finish(start(signed(FLEET)))
  asked = 0
  expect(await chainsOf(signed(FLEET).replace('60s', '61s'))).toEqual([])
  expect(asked).toBe(0)
})

/** Its new endpoint never gets a result, so its rollout goes on. */
const waiting = (text) => text.replace('192.0.2.2', '192.0.2.9')

test('a running rollout that has signed the zone is ended without the option', async () => {
  await start(waiting(signed(FLEET)))
  await clock.until(isSigned)
  expect(refusal(await post('rollbacks/plan', {}))).toMatch(/^409 a rollback would only end rollout/)
  expect((await finish(post('rollbacks', {}))).statusCode).toBe(200)
  expect(isSigned()).toBe(false)
})

test('a rollback to an unsigned revision ends the running rollout, and goes no further', async () => {
  const unsigned = (await finish(start(FLEET))).json()
  await finish(start(signed(FLEET)))
  const running = (await start(waiting(signed(FLEET)))).json()
  expect(refusal(await finish(post('rollbacks', { to: unsigned.id })))).toContain(`rollout ${running.id} was ended`)
  expect([server.rollouts.list().rollouts[0].phase, isSigned()]).toEqual(['aborted', true])
})

test.each([
  ['replaces the key', [OTHER]],
  ['gives the key an end', [{ ...KEY, times: { ...KEY.times, Delete: 4e9 } }, OTHER]],
])('a reload that %s is refused until the parent names the new key', async (_, keys) => {
  await post('reload')
  writeKeys(...keys)
  expect(refusal(await post('reload'))).toMatch(NEEDS_OPTION)
  expect(await server.reloader.reload('SIGHUP')).toMatchObject({ reloaded: false })
  parent += dsOf(OTHER)
  expect((await post('reload')).statusCode).toBe(200)
})

test('keys that a reload was refused for are not served by a renewal or a learnt map either', async () => {
  await post('reload')
  writeKeys(OTHER)
  expect(refusal(await post('reload'))).toMatch(NEEDS_OPTION)
  await server.zoneRenewer.renewZones()
  expect(await server.reloader.reload('learnt')).toMatchObject({ reloaded: true })
  expect(server.served.current.compiled.keys.signers[0].entryKeys).toMatchObject([{ tag: KEY.tag }])
})

const signingTags = () => server.served.current.compiled.keys.signers[0].entryKeys.map(({ tag }) => tag)
const servedRevision = () => server.served.current.compiled.configuration.revision

test('an apply, a rollback and their plans use the keys that are served, whatever is on the disk', async () => {
  const other = signed(FLEET).replace('60s', '61s')
  await finish(start(signed(FLEET)))
  const first = servedRevision()
  const plan = async () => (await post('plan', { revision: { files: filesOf(other) } })).json()
  const { after, settings } = await plan()
  writeKeys(OTHER)
  expect(await plan()).toMatchObject({ after, settings, chains: [] })
  expect((await finish(start(other))).statusCode).toBe(201)
  expect([signingTags(), servedRevision()]).toEqual([[KEY.tag], after.revision])
  expect((await post('rollbacks/plan', {})).json().chains).toEqual([])
  expect((await finish(post('rollbacks', {}))).statusCode).toBe(201)
  expect([signingTags(), servedRevision()]).toEqual([[KEY.tag], first])
})

test('a rollback to the own files keeps the keys that are served', async () => {
  await post('reload')
  await finish(start(signed(FLEET).replace('60s', '61s')))
  writeKeys(OTHER)
  expect((await post('rollbacks/plan', {})).json().chains).toEqual([])
  expect((await finish(post('rollbacks', {}))).statusCode).toBe(201)
  expect(signingTags()).toEqual([KEY.tag])
})

test('a zone that is signed again after a pause gets the keys of its folder', async () => {
  parent = ''
  await finish(start(signed(FLEET)))
  await finish(start(FLEET))
  writeKeys(OTHER)
  await finish(start(signed(FLEET)))
  expect(signingTags()).toEqual([OTHER.tag])
})

test('a reload that stops signing is a warning if the parent cannot be asked', async () => {
  await post('reload')
  server.writeConfig(OWN)
  parent = 'fails'
  expect((await post('reload')).json().warnings.at(-1).message).toContain('the DS records of its parent are unknown (')
})

test('a chain that was broken with the option is an error within seconds, and until the DS record goes', async () => {
  await post('reload')
  await clock.advance(3000)
  expect(problems()).toEqual([])
  server.writeConfig(OWN)
  expect((await post('reload', { allowBrokenChain: true })).statusCode).toBe(200)
  await clock.advance(3000)
  expect(problems()).toMatchObject([{ level: 'error', message: expect.stringContaining('is not signed') }])
  parent = ''
  await clock.advance(300_000)
  expect(problems()).toEqual([])
})

test('a parent that cannot be asked is a warning only for a signed zone', async () => {
  parent = 'fails'
  await clock.advance(3000)
  expect(problems()).toEqual([])
  await post('reload')
  await clock.advance(3000)
  expect(problems()).toMatchObject([{ level: 'warn', message: expect.stringContaining('cannot check the DS record') }])
})

test('a parent that is served here is not asked, and its DS record cannot be replaced by a wrong one', async () => {
  const withParent = (ds) => ({
    ...filesOf(`${signed(FLEET)}  example.com: { records: parent.zone }\n`),
    'parent.zone': `${PARENT}gslb NS ns1.gslb\nns1.gslb A 192.0.2.53\n${ds}`,
  })
  const outcomes = async (ds) => (await post('plan', { revision: { files: withParent(ds) } })).json().chains
  await finish(post('rollouts', { files: withParent(dsOf(KEY)), parent: null }))
  parent = 'fails'
  expect(await outcomes(dsOf(OTHER))).toMatchObject([{ change: 'ds', outcome: 'breaks' }])
  expect(await outcomes('')).toMatchObject([{ change: 'ds', outcome: 'harmless' }])
  expect(await outcomes(dsOf(KEY) + dsOf(OTHER))).toEqual([])
})

test('a signed zone that is planned as text keeps its names', async () => {
  await post('reload')
  const plan = (await post('plan', { config: 'new.yaml', files: { 'new.yaml': signed(OWN) } })).json()
  expect(plan).toMatchObject({ names: [], namesGone: [], zonesGone: [], records: [], chains: [] })
  const unsigned = (await post('plan', { config: 'new.yaml', files: { 'new.yaml': OWN } })).json()
  expect(unsigned.chains).toMatchObject([{ change: 'unsigned', outcome: 'breaks' }])
})
