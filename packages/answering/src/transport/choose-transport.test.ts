import { chooseTransport } from './choose-transport.ts'

test('batched UDP is chosen when a test datagram gets through it, and the reason says so', async () => {
  expect((await chooseTransport('auto')).describe()).toMatchObject({ name: 'mmsg', reason: 'self-test passed' })
})

test('node:dgram is chosen when it is requested', async () => {
  expect((await chooseTransport('dgram')).describe()).toMatchObject({ name: 'dgram', reason: 'set by --transport' })
})
