import { CHECK_DEFAULTS, fromPublishedTarget, makeProbeTarget, toPublishedTarget } from '@windrose/health'
import { runProbe, useServers } from '../testing/served.ts'

const { serve } = useServers()

test.each([
  { type: 'http' },
  { type: 'https', verify: false },
  { type: 'tls', verify: false },
  { type: 'grpc', service: '' },
  { type: 'dns', transport: 'tcp', qname: 'a.test', qtype: 'A' },
  { type: 'redis' },
  { type: 'postgres', user: 'probe' },
  { type: 'mysql' },
])('a check of type $type sends the PROXY protocol header before everything else', async (check) => {
  let received = ''
  const port = await serve((socket) =>
    socket.once('data', (octets) => {
      received = octets.toString('latin1')
      socket.destroy()
    }),
  )
  await runProbe({ ...check, port, proxyProtocol: 'v1' })
  expect(received).toMatch(/^PROXY UNKNOWN\r\n/)
})

test('only checks that earlier agents would run without their PROXY header are published under another type', () => {
  const targets = [{ type: 'http', proxyProtocol: 'v2' }, { type: 'tcp', proxyProtocol: 'v2' }, { type: 'http' }].map(
    (check) => makeProbeTarget('192.0.2.1', 'ipv4', { ...CHECK_DEFAULTS, name: 'c', ...check }),
  )
  const published = targets.map(toPublishedTarget)
  expect(published.map(({ check }) => check.type)).toEqual(['http with proxy_protocol', 'tcp', 'http'])
  expect(published.map(fromPublishedTarget)).toEqual(targets)
})
