import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { compareConfigurations } from './compare-servers.ts'
import { showStatus } from './show-status.ts'

jest.mock('node:timers/promises', () => ({ setTimeout: async () => undefined }))

const OWN = { vantage: 'fra', name: 'ns1', revision: 'new', sameConfig: true, heartbeat: null }
const peer = (heartbeat: number | null, revision = 'new', name = 'ns2') => ({
  vantage: 'iad',
  name,
  revision,
  heartbeat,
  sameConfig: heartbeat === null ? null : revision === 'new',
})

/** `statusAt` gives what the server knows at each request. */
async function compare(statusAt, json = false): Promise<[number, string]> {
  let count = 0
  const call = async () => {
    const { others = [], ...more } = statusAt(count++)
    return { servers: [OWN, ...others], stores: [{ up: true }], config: { revision: 'new' }, ...more }
  }
  const [given, captured] = capture()
  const code = await withSurroundings(given, () => compareConfigurations({ call }, json))
  return [code, captured.stdout.trim()]
}

const SAME = 'all 2 servers have configuration new'
const DIFFERENT = 'server iad/ns2 has configuration old, this one new'
const SILENT = 'cannot compare: iad/ns2 sends no heartbeats'

test.each([
  ['the other server is the same', (i) => ({ others: [peer(i)] }), 0, SAME],
  ['two heartbeats are from before it got the same', (i) => ({ others: [peer(i, i < 2 ? 'old' : 'new')] }), 0, SAME],
  ['two heartbeats are from before it changed', (i) => ({ others: [peer(i, i < 2 ? 'new' : 'old')] }), 1, DIFFERENT],
  [
    'it has refused its files',
    (i) => ({ others: [{ ...peer(i), reload: 'refused' }] }),
    1,
    'server iad/ns2 has refused its files: "windrose status" there says why',
  ],
  [
    'its reload takes 20 s',
    (i) => ({ others: [i < 40 ? { ...peer(i, 'old'), reload: 'running' } : peer(i)] }),
    0,
    SAME,
  ],
  [
    'its reload does not end',
    (i) => ({ others: [{ ...peer(i), reload: 'running' }] }),
    3,
    'cannot compare: iad/ns2 is still reloading',
  ],
  ['it has just started', (i) => ({ others: i < 6 ? [] : [peer(i)] }), 0, SAME],
  ['it has just died', () => ({ others: [peer(7)] }), 3, SILENT],
  ['it has long been off, with another configuration', () => ({ others: [peer(null, 'old')] }), 3, SILENT],
  [
    'one server differs, and one is off',
    (i) => ({ others: [peer(i, 'old'), peer(null, 'new', 'ns3')] }),
    1,
    `${DIFFERENT}\ncannot compare: iad/ns3 sends no heartbeats`,
  ],
  [
    'a third server has never started',
    (i) => ({ others: [peer(i)], unheardServers: ['sin/ns3'] }),
    3,
    'cannot compare: sin/ns3 is in health.keys, but was never heard',
  ],
  ['no other server is known', () => ({}), 3, 'cannot compare: no other server uses the stores of this one'],
  [
    'the store is down',
    () => ({ others: [peer(7)], stores: [{ up: false }] }),
    3,
    'cannot compare: this server reaches no store',
  ],
  [
    'the asked server does not compare configurations',
    () => ({ servers: [OWN, peer(1)].map(({ vantage, name, revision }) => ({ vantage, name, revision })) }),
    3,
    SILENT,
  ],
  ['there is no store', () => ({ stores: [] }), 3, 'cannot compare: this server has no store'],
])('status --same-config has the right exit code and text if %s', async (_, statusAt, code, text) => {
  expect(await compare(statusAt)).toEqual([code, text])
})

test('status --same-config --json lists the servers that differ, and those that were not compared', async () => {
  const [code, text] = await compare((i) => ({ others: [peer(i, 'old')], unheardServers: ['sin/ns3'] }), true)
  expect([code, JSON.parse(text)]).toEqual([
    1,
    { same: false, revision: 'new', differing: ['iad/ns2'], unknown: ['sin/ns3'] },
  ])
})

test('status --same-config refuses the name of a service', async () => {
  await expect(showStatus({ api: 'http://127.0.0.1:1', sameConfig: true, name: 'web' })).rejects.toMatchObject({
    code: 2,
    message: '--same-config compares whole servers: remove "web"',
  })
})
