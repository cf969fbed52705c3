import { createSocket } from 'node:dgram'
import { composeMessage, type Message, type Name, parseMessage, Rcode, readMasterFile, readName } from '@windrose/dns'
import { buildZone, linkZones } from '@windrose/zone'
import { watchDelegations } from './delegation.ts'

type Served = Parameters<typeof watchDelegations>[0]

test('a wrong delegation stays a problem while the parent cannot be asked, which is reported too', async () => {
  const apex = readName('example.org.') as Name
  const { records } = readMasterFile({
    file: 'zone',
    text: '@ 60 SOA ns h 1 2 3 4 5\n@ 60 NS ns.example.',
    origin: apex,
  })
  const { zone } = buildZone({ apex, records, steered: [], position: records[0]!.position, isSigned: false })
  // A parent that does not know the zone.
  let rcode: number = Rcode.NXDOMAIN
  const parent = createSocket('udp4')
  parent.on('message', (octets, { port, address }) => {
    const answer = composeMessage({ ...(parseMessage(octets) as Message), qr: true, rcode })
    parent.send(answer, port, address)
  })
  await new Promise<void>((resolve) => parent.bind(0, '127.0.0.1', resolve))
  const configuration = {
    zones: [{ apex: 'example.org.' }],
    server: { resolvers: ['127.0.0.1'], checkDelegationMs: 1 },
  }
  const served = {
    current: { compiled: { zones: linkZones([zone!]), configuration } },
    followFiles: () => undefined,
  }
  const reports: string[][] = []
  let stop = (): void => undefined
  await new Promise<void>((resolve) => {
    const set = (_: string, found: readonly { readonly message: string }[]): void => {
      reports.push(found.map(({ message }) => message))
      rcode = Rcode.SERVFAIL
      if (reports.length === 3) resolve()
    }
    stop = watchDelegations(served as unknown as Served, { set }, { firstMs: 0, parent: parent.address() })
  })
  stop()
  parent.close()
  const wrong = expect.stringMatching(/^example\.org\. is not delegated/)
  const failed = expect.stringMatching(/^cannot check the delegation of example\.org\.: .* returned SERVFAIL$/)
  expect(reports).toEqual([[wrong], [wrong, failed], [wrong, failed]])
})
