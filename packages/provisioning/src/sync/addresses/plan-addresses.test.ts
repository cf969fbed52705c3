import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../../terminal/src/testing/capture.ts'
import { createPrivateAuthority } from '../../folder/authority.ts'
import { readProgress } from '../../folder/machine-progress.ts'
import { readCertificate, readFolder } from '../../folder/read-folder.ts'
import { init } from '../../init/init-verb.ts'
import { moveMachine } from '../../members/move-verb.ts'
import { textIn } from '../../remote/transfer.ts'
import { ANSWERS, addServer, copy, dir, erase, etc, OFFER, plan, quietly, STATUS } from '../../testing/planned-fleet.ts'
import { listMovedFiles } from './list-moved-files.ts'

const OLD = '192.0.2.53'
const NEW = '192.0.2.55'
const OWN = 'windrose/windrose.yaml'
const DEAF = { ...STATUS, ready: false, waitingFor: ['DNS: this machine has none of the listen addresses'] }
const MOVED = { ns1: { addresses: [NEW], status: DEAF } }
const read = (path) => readFileSync(join(dir, path), 'utf8')
const move = (machine, ...address) => quietly(moveMachine, { machine, address })
const filesFor = async (name, states) => {
  const { serving, readdressing } = await plan({ states })
  return listMovedFiles(
    serving.find((machine) => machine.name === name),
    readdressing.changes,
  )
}
async function initWith(servers) {
  erase(dir)
  await quietly(init, { ...ANSWERS, servers: [servers] })
  erase(etc)
  copy(dir, etc)
}

test('a moved server answers before the others restart, and an upgrade waits for the next look', async () => {
  await move('ns1', NEW)
  const { tasks, steps, errors } = await plan({ states: MOVED, offer: OFFER })
  expect([tasks, errors]).toEqual([
    ['move ns1', 'reach ns1', 'move ns2,agent-sin', 'await ns1', 'publish addresses ns2'],
    '',
  ])
  expect(steps.flatMap(({ task, lines }) => (task ? [] : lines))).toEqual(
    expect.arrayContaining([`ns1.gslb.example. 300 IN A ${NEW}`, expect.stringContaining(`API="https://${NEW}:8053"`)]),
  )
})

test('a move ends when no machine and no zone has the former address', async () => {
  await move('ns1', NEW)
  copy(dir, etc)
  ;(await plan({ states: { ns1: { addresses: [NEW] }, 'agent-sin': null } })).remember()
  expect(readProgress(join(dir, 'ns1')).moving).toBeDefined()
  ;(await plan({ states: { ns1: { addresses: [NEW] } } })).remember()
  expect(await plan({ states: { ns1: { addresses: [NEW] } } })).toMatchObject({ steps: [], errors: '', notes: '' })
})

test.each([
  ['ns1 does not have 192.0.2.55 yet', {}],
  ['ns1 is left out', { ns1: null }],
  ['ns1 is not restarted yet', { ns1: { addresses: [OLD, NEW] }, ns2: null }],
])('nobody learns the new address while "%s"', async (text, states) => {
  ;(await plan()).remember()
  await move('ns1', NEW)
  expect(await plan({ states })).toMatchObject({ tasks: [], errors: expect.stringContaining(text) })
})

test('what was edited on a machine stays, and a server goes on listening on a former address that it still has', async () => {
  appendFileSync(join(etc, 'ns1', OWN), '# edited there\n')
  await move('ns1', NEW)
  const files = await filesFor('ns1', { ns1: { addresses: [OLD, NEW] } })
  expect(textIn(files, OWN)).toMatch(/^listen: \[192.0.2.55:53, 192.0.2.53:53\].*192.0.2.55:8053.*# edited there/ms)
  expect(textIn(files, 'redis/windrose.crt')).toBe(read('ns1/redis/windrose.crt'))
  writeFileSync(join(etc, 'ns1', OWN), textIn(files, OWN))
  expect((await filesFor('ns1', { ns1: { addresses: [OLD, NEW] } })).has(OWN)).toBe(false)
  expect(textIn(await filesFor('ns1', MOVED), OWN)).toContain('listen: [192.0.2.55:53]\n')
})

test('a mistyped address is corrected by another move', async () => {
  await move('ns1', '192.0.2.99')
  await move('ns1', NEW)
  expect(textIn(await filesFor('ns2', MOVED), OWN)).toBe(read(`ns2/${OWN}`))
  expect(readCertificate(join(dir, 'ns1/windrose/ns1.crt'))).toEqual({ hosts: ['ns1.gslb.example'], addresses: [NEW] })
})

test('each address replaces that of its family, and keeps its port', async () => {
  await initWith(`ns1@fra=${OLD}:5300,ns1@fra=2001:db8::53,iad=198.51.100.53`)
  await move('ns1', '2001:DB8:0::55', NEW)
  expect(read(`ns1/${OWN}`)).toContain(`listen: [${NEW}:5300, "[2001:db8::55]:53"]`)
  expect(read('gslb/gslb.example.zone')).toMatch(/ns1 IN A 192.0.2.55\nns1 IN AAAA 2001:db8::55\n/)
  expect(readCertificate(join(dir, 'ns1/redis/windrose.crt')).addresses).toEqual([NEW, '2001:db8::55'])
})

test.each([
  [`${OLD}/10.0.0.5`, NEW, '10.0.0.5'],
  [`${OLD}/10.0.0.5`, `${NEW}/10.0.0.6`, '10.0.0.6'],
  [`${OLD}/10.0.0.5`, `${NEW}/${NEW}`, NEW],
  [OLD, `${NEW}/10.0.0.6`, '10.0.0.6'],
])(
  'a server at %s that moves to %s listens on %s, and a namesake behind another NAT stays',
  async (from, to, inner) => {
    await initWith(`fra=${from},iad=198.51.100.53/10.0.0.5`)
    const other = read(`ns2/${OWN}`)
    await move('ns1', to)
    expect(read(`ns2/${OWN}`)).toBe(other.replace(OLD, NEW))
    expect(read('ns1/redis/redis-windrose.conf')).toContain(`bind ${inner}\n`)
    expect(readFolder(dir).otherStores).toEqual([])
    const files = await filesFor('ns1', { ns1: { addresses: [inner] } })
    expect(textIn(files, 'windrose/ns1.crt')).toBe(read('ns1/windrose/ns1.crt'))
  },
)

test.each([[[]], [[NEW]]])(
  'ssh goes on using the public address of a server that gets a private one, after the moves %j',
  async (before) => {
    for (const address of before) await move('ns1', address)
    const address = before.at(-1) ?? OLD
    await move('ns1', `${address}/10.0.0.5`)
    expect(readProgress(join(dir, 'ns1')).former).toEqual(address === OLD ? {} : { [OLD]: NEW })
    expect(textIn(await filesFor('ns1', { ns1: { addresses: ['10.0.0.5'] } }), OWN)).toContain('listen: [10.0.0.5:53]')
    expect(read(`ns2/${OWN}`)).toContain(`rediss://${address}:6380`)
  },
)

test('a private address is not replaced in the files of all machines', async () => {
  await initWith(`fra=${OLD}/10.0.0.5,iad=198.51.100.53/10.0.0.5`)
  await expect(move('ns1', '10.0.0.5=10.0.0.6')).rejects.toThrow(`run "windrose fleet move ns1 ${OLD}/NEW"`)
})

test('a server behind NAT gets its new address although the other server is off', async () => {
  await initWith(`fra=${OLD}/10.0.0.5,iad=198.51.100.53`)
  await move('ns1', NEW)
  const { tasks, errors } = await plan({ states: { ns1: { addresses: ['10.0.0.5'] }, ns2: null } })
  expect([tasks[0], errors]).toEqual(['move ns1', expect.not.stringContaining('not restarted')])
})

test('a server is not restarted while the vantages cannot reach the other one', async () => {
  await move('ns1', NEW)
  const status = { ...STATUS, problems: [{ kind: 'name_server_unreachable', subject: '198.51.100.53' }] }
  expect((await plan({ states: { ns1: { addresses: [OLD, NEW], status } } })).errors).toContain(
    'ns1 is not restarted yet',
  )
})

test('a record that gets the former address after the move stays, although a machine has not followed yet', async () => {
  await move('ns1', NEW)
  copy(dir, etc)
  const states = { ns1: { addresses: [NEW] }, 'agent-sin': null }
  ;(await plan({ states })).remember()
  appendFileSync(join(etc, 'gslb/gslb.example.zone'), `old IN A ${OLD}\n`)
  expect((await plan({ states })).tasks).toEqual([])
})

test('an empty machine at the new address draws a note about the former one', async () => {
  await move('ns1', NEW)
  erase(join(etc, 'ns1'))
  expect((await plan({ states: { ns1: { addresses: [NEW] } } })).notes).toContain('If the former machine still runs')
})

test('a move to an address that the zone already has must be spelt out, and must be the only one', async () => {
  await expect(move('ns1', '192.0.2.10')).rejects.toThrow(
    `already in gslb/gslb.yaml. If that is the same machine, write ${OLD}=192.0.2.10`,
  )
  await move('ns1', `${OLD}=192.0.2.10`)
  await expect(move('ns1', '198.51.100.10=192.0.2.10')).rejects.toThrow('run "windrose fleet sync" first')
})

test('the move of an agent restarts nothing, and changes the pools that have its address', async () => {
  await move('agent-sin', '192.0.2.10=192.0.2.99')
  await move('agent-sin', '192.0.2.10=192.0.2.11')
  expect(read('gslb/gslb.yaml')).toContain('fra: [192.0.2.11]')
  expect(await plan()).toMatchObject({ tasks: ['publish addresses ns1'], errors: '', notes: '' })
})

test('the user hears of a foreign certificate and of a shared file with the former address, and both stay', async () => {
  const { cert } = await (await createPrivateAuthority(new Date())).issue(['dns.example'], [OLD])
  writeFileSync(join(dir, 'ns1/windrose/ns1.crt'), cert)
  mkdirSync(join(dir, 'shared'), { recursive: true })
  writeFileSync(join(dir, 'shared/hook'), `https://${OLD}/hook\n`)
  const [given, shown] = capture()
  await withSurroundings(given, () => moveMachine({ dir, machine: 'ns1', address: [NEW] }))
  expect(shown.output).toMatch(/certificate of the API of ns1 is not from.*Look at shared\/hook/s)
  expect([read('ns1/windrose/ns1.crt'), read('shared/hook')]).toEqual([cert, `https://${OLD}/hook\n`])
})

test.each([
  ['no machine "ns9"', 'ns9', [NEW]],
  ['without a port', 'ns1', [`${NEW}:53`]],
  ['without a port', 'ns1', ['127.0.0.2']],
  ['without a port', 'ns1', ['0.0.0.0']],
  ['no IPv6 address of ns1', 'ns1', ['2001:db8::55']],
  ['no IPv4 address of agent-sin', 'agent-sin', [NEW]],
  ['of one family', 'ns1', [`${OLD}=2001:db8::55`]],
  ['has got a new address already', 'ns1', [NEW, '192.0.2.56']],
  ['takes a private one', 'ns1', [`192.0.2.10=${NEW}/10.0.0.5`]],
  ['invalid private address', 'ns1', [`${NEW}/24`]],
  ['in the folder already', 'ns1', [OLD]],
  ['both a former and a new', 'ns1', [NEW, `192.0.2.10=${OLD}`]],
  ['is the address of ns2', 'ns1', ['198.51.100.53']],
  ['is the address of ns2', 'agent-sin', [`198.51.100.53=${NEW}`]],
  ['without a port', 'ns1', ['224.0.0.1']],
  ['has 192.0.2.35: check the former address', 'ns1', [`192.0.2.35=${NEW}`]],
  ['at most 16', 'ns1', Array(17).fill(NEW)],
])('"fleet move" refuses with "%s" for %s %j', async (text, machine, addresses) => {
  await expect(move(machine, ...addresses)).rejects.toThrow(text)
  expect(readProgress(join(dir, 'ns1')).moving).toBeUndefined()
})

test.each([
  ['cannot issue a certificate', () => erase(join(dir, 'operator/ca.key'))],
  ['cannot read gslb/gslb.yaml', () => erase(join(dir, 'gslb'))],
  ['is a trial', () => initWith('fra=127.0.0.2:5300,iad=127.0.0.3:5300')],
  ['invalid address', () => writeFileSync(join(dir, 'ns1/sync.json'), '{"former":{"192.0.2.1":"-oProxyCommand"}}')],
])('"fleet move" changes nothing in a folder of which it says "%s"', async (text, prepare) => {
  await prepare()
  const before = read(`ns2/${OWN}`)
  await expect(move('ns1', NEW)).rejects.toThrow(text)
  expect(read(`ns2/${OWN}`)).toBe(before)
})

test('a move can be taken back before it has reached the machines', async () => {
  await move('ns1', NEW)
  await move('ns1', OLD)
  expect(read(`ns2/${OWN}`)).toBe(readFileSync(join(etc, 'ns2', OWN), 'utf8'))
  expect(await plan()).toMatchObject({ tasks: [], errors: '' })
})

test('no other machine gets the former address before the move has ended', async () => {
  await move('ns1', NEW)
  await expect(move('ns1', `192.0.2.10=${OLD}`)).rejects.toThrow('both a former and a new')
  await expect(move('ns2', OLD)).rejects.toThrow('ns1 is still moving away')
  await expect(addServer({ server: [`sin=${OLD}`] })).rejects.toThrow('ns1 is still moving away')
})
