import { ControlClient } from '../client/control-client.ts'
import { NotFound } from '../client/request-failures.ts'
import { testReceivers } from './notify-verb.ts'

const INPUT = { api: 'http://127.0.0.1:1', hold: 0 }

afterEach(() => jest.restoreAllMocks())

test.each([
  [['accepted', 'skipped'], 0, '1 of 2 accepted'],
  [['accepted', 'failed'], 1, 'failed: status 404'],
  [['skipped'], 1, '--commands'],
  [[], 1, 'has no receivers'],
])('notify test with the results %j ends with %d', async (results, code, text) => {
  const receivers = results.map((result) => ({ receiver: 'chat', format: 'slack', result, reason: 'status 404' }))
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ server: 'fra/ns1', receivers })
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  expect(await testReceivers(INPUT)).toBe(code)
  expect(write.mock.calls.join()).toContain(text)
  await testReceivers({ ...INPUT, json: true })
  expect(JSON.parse(write.mock.lastCall[0])).toEqual({ ok: code === 0, server: 'fra/ns1', receivers })
})

test('notify test refuses a long hold', async () => {
  await expect(testReceivers({ ...INPUT, hold: 301 })).rejects.toThrow('at most 300')
})

test('notify test asks for the chosen team and receiver, and shows why the server does not know them', async () => {
  const send = jest.spyOn(ControlClient.prototype, 'send').mockRejectedValue(new NotFound('there is no receiver'))
  const choice = { team: 'shop', receiver: 'chat' }
  await expect(testReceivers({ ...INPUT, ...choice })).rejects.toThrow('there is no receiver')
  expect(send.mock.lastCall[0]).toMatchObject({ path: '/api/v1/teams/shop/notify/test', body: { receiver: 'chat' } })
})

test('notify test asks for heartbeats only with --heartbeats, and prints their replies', async () => {
  const receivers = [{ receiver: 'switch', format: 'heartbeat', result: 'accepted', reply: 'status 200: OK' }]
  const send = jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ server: 'fra/ns1', receivers })
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true)
  expect(await testReceivers({ ...INPUT, heartbeats: true })).toBe(0)
  expect(send.mock.lastCall[0].body).toMatchObject({ heartbeats: true })
  expect(write.mock.calls.join()).toContain('accepted: status 200: OK')
  await testReceivers({ ...INPUT, heartbeats: false })
  expect(send.mock.lastCall[0].body).toMatchObject({ heartbeats: false })
})

test.each([{ team: 'shop' }, { receiver: 'a' }, { commands: true }, { hold: 1 }])(
  'notify test refuses --heartbeats with %j',
  (more) => expect(testReceivers({ ...INPUT, heartbeats: true, ...more })).rejects.toThrow('tests only the heartbeats'),
)
