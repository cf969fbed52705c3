import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { changeMachine } from '../folder/changes/change-machine.ts'
import { FileEdits } from '../folder/edits/edits.ts'
import { readMachineFolder } from '../folder/machine-folder.ts'
import { hashPassword, makeSecrets } from '../folder/member.ts'
import { changeRemoved } from '../folder/removed-keys.ts'
import { init } from '../init/init-verb.ts'
import { removeMachine } from '../members/remove-verb.ts'
import { renew } from '../members/renew-verb.ts'
import { loadFiles } from '../remote/transfer.ts'
import { titleOf } from '../steps/step.ts'
import {
  ALL,
  ANSWERS,
  addServer,
  copy,
  dir,
  erase,
  etc,
  made,
  OFFER,
  other,
  plan,
  quietly,
  STATUS,
  sightOf,
} from '../testing/planned-fleet.ts'
import { noteSending } from './files/compare-files.ts'

function tell(names, change) {
  const edits = new FileEdits()
  for (const name of names) for (const edit of [changeRemoved, changeMachine]) edit(edits, join(etc, name), change)
  edits.write()
}
const NS1 = { kind: 'server', vantage: 'fra', name: 'ns1' }
const NS3 = { kind: 'server', vantage: 'sin', name: 'ns3' }
const newKey = () => ({ publicKey: makeSecrets().publicKey, passwordHash: hashPassword('x') })
const forgetRemovals = () => ALL.map((name) => erase(join(etc, name, 'windrose/removed-keys')))
function rotate(member) {
  tell(ALL, { member })
  tell(ALL, { member, joins: newKey() })
  forgetRemovals()
}
const otherFleet = () => {
  erase(other)
  return quietly(init, { ...ANSWERS, dir: other })
}

test('a fleet that matches its folder needs no step, also after a rotation of a key', async () => {
  rotate(NS1)
  expect(await plan()).toMatchObject({ steps: [], errors: '' })
})

test('the steps of sync are those that "fleet add" has printed', async () => {
  await addServer({ store: true })
  const { steps, tasks } = await plan()
  expect(tasks).toEqual([`tell ${ALL}`, 'set up ns3', 'reach ns3', `restart ${ALL}`, 'await ns3', 'publish ns1'])
  const printed = readFileSync(join(dir, 'ns3/NEXT-STEPS.txt'), 'utf8').match(/(?<=^\d+\. ).*/gm)
  expect(steps.map(titleOf)).toEqual(printed.map((text) => titleOf({ text })))
})

test('a lost server is not contacted, and is replaced before the upgrade, with one restart, even after a rotation', async () => {
  rotate(NS1)
  await quietly(removeMachine, { machine: 'ns1' })
  await quietly(removeMachine, { machine: 'ns1', lost: true })
  erase(join(dir, 'ns1.removed/sync.json'))
  await addServer({ store: true })
  const rest = 'ns2,agent-sin'
  expect(await plan({ offer: OFFER })).toMatchObject({
    contacted: ['ns2', 'ns3', 'agent-sin'],
    tasks: [
      `tell ${rest}`,
      `tell ${rest}`,
      'set up ns3',
      'reach ns3',
      `restart ${rest}`,
      'await ns3',
      'publish ns2',
      `install ${rest}`,
    ],
  })
})

test("a stale folder does not remove the successor that has a lost server's name", async () => {
  tell(ALL, { member: NS1 })
  tell(ALL, { member: NS1, joins: newKey() })
  await quietly(removeMachine, { machine: 'ns1', lost: true })
  expect(await plan()).toMatchObject({ tasks: [], notes: expect.stringContaining('also has ns1') })
})

test('a machine that was restored from an old backup learns who has joined and who has left', async () => {
  await addServer()
  await quietly(removeMachine, { machine: 'agent-sin', lost: true })
  tell(['ns2'], { member: { kind: 'agent', vantage: 'sin', name: 'agent' } })
  copy(dir, etc)
  ;(await plan()).remember()
  copy(join(made, 'ns1'), join(etc, 'ns1'))
  expect(await plan()).toMatchObject({ tasks: ['tell ns1', 'tell ns1'], errors: '' })
})

test.each([
  ['NS records of gslb.example name it', { zone: { anywhere: ['198.51.100.53'] } }],
  ['are unknown .timeout', { zone: { problem: 'timeout' } }],
  ['may remember it until', {}],
  ['may remember it until', { states: { ns2: { activeUnits: [], status: undefined } } }],
  ['may remember it until.*--lost', { states: { ns2: null } }],
  ['no other server and store are ready', { zone: { ttl: 0 }, states: { ns1: null } }],
])('a server that leaves is neither stopped nor distrusted: "%s"', async (text, situation) => {
  await quietly(removeMachine, { machine: 'ns2' })
  expect(await plan(situation)).toMatchObject({
    tasks: [expect.stringContaining('publish')],
    notes: expect.stringMatching(new RegExp(text, 's')),
  })
})

test('a removed server whose sync.json is lost is retired when resolvers have forgotten it', async () => {
  await quietly(removeMachine, { machine: 'ns2' })
  erase(join(dir, 'ns2.removed/sync.json'))
  copy(join(dir, 'gslb'), join(etc, 'gslb'))
  expect((await plan({ zone: { ttl: 0 } })).tasks).toEqual([
    'stop ns2',
    'tell ns1,agent-sin',
    'restart ns1,agent-sin',
    'stop store ns2',
  ])
  copy(dir, etc)
  expect(await plan()).toMatchObject({ steps: [], contacted: ['ns1', 'agent-sin'] })
})

const none = () => undefined
const bare =
  (...names) =>
  () =>
    names.map((name) => erase(join(etc, name)))
const inTurn =
  (...actions) =>
  async () => {
    for (const action of actions) await action()
  }
const distrustNs1 = () => tell(['ns2', 'agent-sin'], { member: NS1 })
const takeAuthority = () => ALL.map((name) => copy(join(other, 'operator/ca.crt'), join(etc, name, 'windrose/ca.crt')))

test.each([
  ['ns1 was removed from the fleet', inTurn(distrustNs1, bare('ns1')), {}],
  ['ns1 is not trusted on ns2 and agent-sin', inTurn(distrustNs1, forgetRemovals), {}],
  ['run this there: windrose fleet trust server:', inTurn(distrustNs1, forgetRemovals), {}],
  ['ns1 is not trusted on ns2,', inTurn(() => tell(['ns2'], { member: NS1 }), forgetRemovals), {}],
  [
    'has another ns3 already',
    inTurn(addServer, () => tell(ALL, { member: { ...NS3, vantage: 'gru' }, joins: newKey() })),
    {},
  ],
  ['knows ns1 by another key or password', inTurn(() => rotate(NS1), bare('ns1')), {}],
  [
    'knows ns1 by another key or password',
    inTurn(() => writeFileSync(join(dir, 'ns1/windrose/redis.password'), 'x'), bare('ns1')),
    {},
  ],
  ['a machine that does not have 203.0.113.53.*NAT', addServer, { states: { ns3: { addresses: ['10.0.0.1'] } } }],
  ['ssh leads to "ns9"', none, { states: { ns2: { identity: 'ns9' } } }],
  ['ns2 of another fleet', inTurn(otherFleet, () => copy(join(other, 'ns2'), join(etc, 'ns2'))), {}],
  ['ns3 is left out: no route', addServer, { states: { ns3: null } }],
  ['it has no windrose', addServer, { states: { ns3: { program: '' } } }],
  ['ns2 may have newer tokens', bare('ns1'), { states: { ns2: null } }],
  ['does not trust operator/ca.crt', inTurn(otherFleet, takeAuthority, addServer), {}],
  ['ns3 is not set up: .* older.*--allow-downgrade', addServer, { offer: { ...OFFER, effect: 'downgrade' } }],
  [
    'ns3 is not set up: for arm64.*ns1 keeps its version: for arm64',
    addServer,
    { offer: { ...OFFER, problem: 'for arm64' } },
  ],
  ['not from this kind of package', none, { offer: { ...OFFER, installed: '' } }],
  ['ns1 and agent-sin yet: first repair or remove ns2', none, { offer: OFFER, states: { ns2: null } }],
  [
    'ns2 is not ready: it waits for x',
    none,
    { states: { ns2: { status: { ...STATUS, ready: false, waitingFor: ['x'] } } } },
  ],
  ['ns2 does not respond', none, { states: { ns2: { status: undefined } } }],
  ['agent-sin is heard by no server', none, { states: { ns2: null, ns1: { status: { ...STATUS, agents: [] } } } }],
  [
    'authority from another folder',
    inTurn(
      () => quietly(renew),
      () => quietly(renew, { dir: other }),
      takeAuthority,
    ),
    {},
  ],
])('"%s" holds the steps back', async (text, prepare, situation) => {
  await prepare()
  expect(await plan(situation)).toMatchObject({ tasks: [], errors: expect.stringMatching(new RegExp(text, 's')) })
})

test.each([
  ['ssh leads to the former ns2', true, none],
  ['the former ns2 has its name or address', false, bare('ns2')],
])('"%s" keeps a namesake from being set up', async (text, lost, prepare) => {
  await quietly(removeMachine, { machine: 'ns2', lost })
  await addServer({ server: ['ns2@iad=203.0.113.53'] })
  prepare()
  const { tasks, errors } = await plan({ states: { '198.51.100.53': null } })
  expect([tasks.includes('set up ns2'), errors]).toEqual([false, expect.stringContaining(text)])
})

test('the stores get new certificates only when all members can trust them, and the APIs only after the confirmation', async () => {
  await quietly(renew)
  await expect(quietly(renew)).rejects.toThrow('has begun already')
  const stages = [`add authority ${ALL}`, 'renew store ns1,ns2', 'renew api ns1,ns2', `drop authority ${ALL}`]
  expect((await plan({ clientsTrustCa: true })).tasks).toEqual(stages)
  expect((await plan()).tasks).toEqual(stages.slice(0, 2))
  expect((await plan({ clientsTrustCa: true, states: { 'agent-sin': null } })).tasks).toEqual(['add authority ns1,ns2'])
  tell(ALL, { member: NS3, joins: newKey() })
  expect((await plan()).tasks).toEqual(stages.slice(0, 1))
  expect((await plan({ clientsTrustCa: true })).tasks).toEqual(stages.slice(0, 3))
})

test('an edit that has stopped a run can be taken back in the folder', async () => {
  const own = 'ns1/windrose/windrose.yaml'
  ;(await plan()).remember()
  appendFileSync(join(dir, own), '# harmful')
  noteSending((await plan()).running[0], loadFiles(readMachineFolder(join(dir, 'ns1')).files))
  copy(join(dir, own), join(etc, own))
  copy(join(made, own), join(dir, own))
  expect((await plan()).tasks).toEqual(['update ns1'])
})

test('a member that is left alone still learns of a lost one', async () => {
  tell(['ns2'], { member: NS1 })
  forgetRemovals()
  await quietly(removeMachine, { machine: 'agent-sin', lost: true })
  expect((await plan()).tasks[0]).toBe('tell ns1,ns2')
})

test('a server starts from its folder alone only if all others are lost, and the user is told what it lacks', async () => {
  await addServer({ store: true })
  for (const machine of ['ns1', 'ns2']) await quietly(removeMachine, { machine })
  expect((await plan({ states: { ns1: null, ns2: null } })).errors).toContain('ns1 and ns2 may have newer tokens')
  for (const machine of ['ns1', 'ns2']) await quietly(removeMachine, { machine, lost: true })
  const { tasks, steps } = await plan()
  expect([tasks.includes('set up ns3'), steps[0].text]).toEqual([true, expect.stringContaining('starts with gslb/')])
})

test('a setup that a loss of power has cut short is repeated', async () => {
  await addServer()
  copy(dir, etc)
  const files = sightOf('ns3').files.set('windrose/.setup/installed.json', {
    content: Buffer.from('{\n  "digests": {},'),
  })
  expect((await plan({ states: { ns3: { files } } })).tasks).toEqual(['set up ns3', 'await ns3'])
})

test('a retry takes no change to the next machine until the last one was seen to come back', async () => {
  const { tasks } = await plan({ offer: OFFER, states: { ns2: { baseline: {} } } })
  expect([tasks, (await plan({ states: { ns2: { baseline: {} } } })).tasks]).toEqual([['install ns2'], ['confirm ns2']])
})

test('a lost server in an included file stays an error until that is corrected', async () => {
  await quietly(removeMachine, { machine: 'ns1', lost: true })
  copy(dir, etc)
  appendFileSync(join(etc, 'gslb/gslb.example.zone'), '$INCLUDE servers.zone\n')
  writeFileSync(join(etc, 'gslb/servers.zone'), '@ NS ns1.gslb.example.\n')
  ;(await plan()).remember()
  expect((await plan()).errors).toContain('ns1 still has an NS record in servers.zone')
})

test('a server with a mistyped address leaves at once, and its successor keeps its records', async () => {
  await addServer({ server: ['sin=203.0.113.35'] })
  for (const name of ALL) copy(join(dir, name), join(etc, name))
  writeFileSync(join(dir, 'ns3/sync.json'), JSON.stringify({ phase: 'joining', agreed: { a: 'b' } }))
  await quietly(removeMachine, { machine: 'ns3' })
  await addServer({ server: ['ns3@sin=203.0.113.53'] })
  const states = { '203.0.113.35': null }
  expect(await plan({ states })).toMatchObject({
    tasks: [`tell ${ALL}`],
    notes: expect.stringContaining('remove ns3.removed --lost'),
  })
  await quietly(removeMachine, { machine: 'ns3.removed', lost: true })
  const { tasks, steps } = await plan({ states })
  expect([tasks.includes('set up ns3'), steps.find(({ text }) => text.startsWith('Remove these')).lines]).toEqual([
    true,
    ['ns3.gslb.example. 300 IN A 203.0.113.35'],
  ])
})

test('a renewal of machines takes no --finish', async () => {
  await expect(quietly(renew, { finish: true })).rejects.toThrow('--finish is for clusters')
})

test('the only server that answers is not restarted for a replacement that is left out', async () => {
  await quietly(removeMachine, { machine: 'ns1', lost: true })
  await addServer({ server: ['ns1@fra=192.0.2.54'], store: true })
  expect(await plan()).toMatchObject({
    tasks: ['tell ns2,agent-sin', 'restart agent-sin', 'publish ns2'],
    errors: expect.stringMatching(/ssh leads to the former ns1.*ns2 is not restarted yet/s),
  })
  tell(ALL, { member: NS1 })
  expect((await plan()).errors).toContain('ssh leads to the former ns1')
})

test('the only server that answers gets no new version, even if it is unwell itself, unless the fleet has no other', async () => {
  const situation = { offer: OFFER, states: { ns1: null, ns2: { activeUnits: ['windrose'] } } }
  expect((await plan(situation)).tasks).toEqual(['start ns2', 'await ns2'])
  await quietly(removeMachine, { machine: 'ns1', lost: true })
  expect((await plan({ offer: OFFER })).tasks).toContain('install ns2,agent-sin')
})
