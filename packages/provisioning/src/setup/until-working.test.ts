import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../../store/src/testing/free-port.ts'
import { checkAgentCondition, checkServerCondition, untilWorking } from './until-working.ts'

afterEach(() => jest.restoreAllMocks())

const [UP, DOWN] = [true, false].map((up) => ({ store: `rediss://${up ? 'a' : 'b'}`, up, reason: up ? '' : 'refused' }))

test('a machine works as soon as it is ready and has one of its stores', async () => {
  const conditions = [
    { waitsFor: ['checks'], stores: [UP] },
    { waitsFor: [], stores: [DOWN] },
    { waitsFor: [], stores: [UP, DOWN] },
  ]
  const last = conditions.at(-1)
  expect(await untilWorking('ns1', async () => conditions.shift())).toBe(last)
})

test.each([
  [{ waitsFor: ['no verdict yet'], stores: [] }, /does not work.*\n {2}no verdict yet\nCorrect the cause/],
  [{ waitsFor: [], stores: [DOWN] }, /store rediss:\/\/b: refused\nSet up a machine with a store first/],
])('a machine that does not come to work is reported with its reasons: %j', async (condition, message) => {
  await expect(untilWorking('ns1', async () => condition, 0)).rejects.toMatchObject({
    code: 3,
    message: expect.stringMatching(message),
  })
})

test.each([
  [1, [UP, DOWN], ['no 2001:db8::53']],
  [1, [UP], ['fleet: unheard', 'no 2001:db8::53']],
  [2, [UP, DOWN], ['fleet: unheard', 'no 2001:db8::53']],
])(
  'a server waits for its addresses, and for the fleet unless it is the first: %#',
  async (length, stores, waitsFor) => {
    const problems = [
      { kind: 'fleet_not_heard', message: 'unheard' },
      { kind: 'address_missing', message: 'no 2001:db8::53' },
      { kind: 'stores_lost', message: 'lost' },
    ]
    const status = { waitingFor: ['fleet: unheard'], problems, servers: Array.from({ length }), stores }
    expect(await checkServerCondition(async () => status, [])).toEqual({ waitsFor, stores })
  },
)

test('a server waits for the store on its own machine, also if another one works', async () => {
  const stores = [UP, DOWN, { ...DOWN, store: 'rediss://[2001:db8::53]:6380' }]
  const status = { waitingFor: [], problems: [], servers: [], stores }
  expect((await checkServerCondition(async () => status, ['2001:db8::53'])).waitsFor).toEqual([
    expect.stringContaining('[2001:db8::53]:6380: refused'),
  ])
})

test("an agent's stores are tried also if a variable names them, and an agent without one does not work", async () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-setup-'))
  const look = (text) => {
    writeFileSync(join(dir, 'agent'), `OPTIONS="--vantage sin"\n${text}`)
    return checkAgentCondition(join(dir, 'agent'))
  }
  const store = `redis://127.0.0.1:${await freePort()}`
  expect(await look(`WINDROSE_STORE="${store}"`)).toMatchObject({ waitsFor: [], stores: [{ store, up: false }] })
  expect((await look('')).waitsFor).toEqual([expect.stringContaining('names no store')])
  rmSync(dir, { recursive: true })
})
