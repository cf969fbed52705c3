import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { composeMessage, EdnsOption, parseClientSubnet, parseMessage, Rclass, Rcode, Rtype } from '@windrose/dns'
import { realDnsClient } from '@windrose/dns-client'
import { formatPrefix, readPrefix } from '@windrose/ip'
import { linkZones } from '@windrose/zone'
import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { aliasesByPool, aliasNames } from './alias-names.ts'
import { AliasResolver } from './alias-resolver.ts'

/** A resolver that answers like a CDN: the last octet of the address is the first of the client subnet. It has no IPv6. */
let socket: Socket
const rcode: number = Rcode.NOERROR

beforeAll(async () => {
  socket = createSocket('udp4')
  socket.on('message', (octets, peer) => {
    const query = parseMessage(octets)
    if ('malformed' in query) return
    const [{ qname, qtype }] = query.questions as [(typeof query.questions)[0]]
    const option = query.edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
    const near = option === undefined ? 0 : parseClientSubnet(option.data)!.address[0]!
    const record = { owner: qname, rtype: qtype, rclass: Rclass.IN, ttl: 60, rdata: Uint8Array.of(192, 0, 2, near) }
    const answers = qtype === Rtype.A && rcode === Rcode.NOERROR && query.rd ? [record] : []
    const response = { ...query, qr: true, ra: true, rcode, answers }
    // Packets from other senders must be ignored.
    socket.send(composeMessage({ ...response, id: query.id ^ 1, answers: [] }), peer.port, peer.address)
    socket.send(composeMessage(response), peer.port, peer.address)
  })
  socket.bind(0, '127.0.0.1')
  await once(socket, 'listening')
})

afterAll(() => socket.close())

/** A service with the same alias at three sites. Two of them have a `client_subnet`. */
const CONFIGURATION = `sites:
  fra: { country: DE, client_subnet: 84.160.0.0/24 }
  iad: { country: US, client_subnet: 71.0.0.0/16 }
  sin: { country: SG }
services:
  web:
    policy: nearest
    pools: { fra: [{ alias: cdn.example.net }], iad: [{ alias: cdn.example.net }], sin: [{ alias: cdn.example.net }] }
`

test('an alias is resolved separately for each site with a client subnet, and once for all others', async () => {
  const log = { info: () => undefined, warn: () => undefined, error: () => undefined }
  const resolver = new AliasResolver({
    servers: [`127.0.0.1:${socket.address().port}`],
    log,
    clock: new TestClock(),
    dns: realDnsClient,
  })
  const { configuration, problems } = await readWritten(CONFIGURATION)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  const served = configuration!
  const names = aliasNames(served, linkZones([]))
  expect(names.map(({ text }) => text)).toEqual([
    'cdn.example.net',
    `cdn.example.net for ${formatPrefix(readPrefix('84.160.0.0/24')!.prefix)}`,
    'cdn.example.net for 71.0.0.0/16',
  ])
  resolver.setNames(names)
  await resolver.settled()
  const aliases = aliasesByPool(served, linkZones([]), resolver.current)
  const { key } = names[0]!
  const found = [`0 ${key}`, `1 ${key}`, `2 ${key}`, key].map((each) => aliases.get(each)?.ipv4[0]?.at(-1))
  expect(found).toEqual([84, 71, undefined, 0])
})
