import { ControlClient } from '../client/control-client.ts'
import { chooseListener, findNameServer, readNameServer } from './find-name-server.ts'

afterEach(() => jest.restoreAllMocks())

test.each([
  ['127.0.0.2:54 192.0.2.53', '127.0.0.1', '127.0.0.2:54'],
  ['0.0.0.0:53', '127.0.0.1', '127.0.0.1:53'],
  ['[::]:53', '127.0.0.1', '[::1]:53'],
  ['127.0.0.1 [::]:53 0.0.0.0:54', '192.0.2.1', '192.0.2.1:54'],
  ['127.0.0.1 192.0.2.53', '192.0.2.1', '192.0.2.53'],
])('a server that listens on %s, with its API at %s, is asked at %s', (listen, host, expected) => {
  expect(chooseListener(listen.split(' ').map(readNameServer), host)).toEqual(readNameServer(expected))
})

test('the loopback address of a server on another machine is not asked here', async () => {
  jest.spyOn(ControlClient.prototype, 'send').mockResolvedValue({ listen: ['127.0.0.1:53'] })
  await expect(findNameServer({ api: 'https://192.0.2.1:8053' })).rejects.toThrow('name one with --server')
})

test('without a control API the port of the demo is asked', async () => {
  jest.spyOn(ControlClient.prototype, 'send').mockRejectedValue(new Error('no server'))
  expect(await findNameServer({})).toEqual({
    address: '127.0.0.1',
    port: 5300,
    doubt: expect.stringContaining('no server'),
  })
})
