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
  expect(received).toMatch(/^PROXY TCP4 127\.0\.0\.1 127\.0\.0\.1 \d+ \d+\r\n/)
})

test.each([
  ['127.0.0.1', '127.0.0.1', '127.0.0.7', 'TCP4 127.0.0.7 127.0.0.1'],
  ['::1', '::1', undefined, 'TCP6 ::1 ::1'],
  ['::ffff:127.0.0.1', '127.0.0.1', undefined, 'TCP4 127.0.0.1 127.0.0.1'],
])(
  'the PROXY header of version 1 has the addresses and ports of a connection to %s',
  async (address, at, source, text) => {
    let expected = ''
    let received = ''
    const port = await serve((socket) => {
      expected = `PROXY ${text} ${socket.remotePort} ${socket.localPort}\r\n`
      socket.once('data', (octets) => {
        received = octets.toString('latin1')
        socket.end('ok')
      })
    }, at)
    const check = { type: 'tcp', port, expect: 'ok', proxyProtocol: 'v1', sourceAddress: source } as const
    expect(await runProbe(check, address)).toMatchObject({ outcome: 'success' })
    expect(received).toBe(expected)
  },
)
