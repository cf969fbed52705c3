import { createServer, type Server } from 'node:net'
import { composeMessage, type Message, type Name, parseMessage, Rtype, readMasterFile, readName } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import { SecondaryZone } from './secondary-zone.ts'

const NOW = 1_800_000_000_000
const apex = readName('example.org.') as Name

test.each([
  [3599, false],
  [3601, true],
])(
  'a copy that was confirmed %d s ago, before a restart, with an expire of one hour: expired is %s',
  (age, isExpired) => {
    const zone = new SecondaryZone({
      apex,
      primaries: [],
      readKey: () => undefined,
      now: () => NOW,
      served: () => ({ serial: 1, refresh: 60, retry: 60, expire: 3600 }),
      isRefused: () => false,
      confirmedAt: NOW - age * 1000,
      onZone: () => undefined,
      onConfirmed: () => undefined,
    })
    expect(zone.isExpired).toBe(isExpired)
    zone.stop()
  },
)

/** A primary that has the zone with this serial. */
async function openPrimary(serial: number): Promise<{ readonly server: Server; readonly port: number }> {
  const { records } = readMasterFile({ file: 'zone', text: `@ 60 SOA ns h ${serial} 3600 3600 3600 60`, origin: apex })
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (octets) => {
      const query = parseMessage(octets.subarray(2)) as Message
      const answers = query.questions[0]!.qtype === Rtype.AXFR ? [...records, ...records] : records
      const answer = composeMessage({ ...query, qr: true, answers })
      socket.write(frameMessage(answer))
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return { server, port: (server.address() as { port: number }).port }
}

test('a zone is transferred from the second primary when the first one does not have the new serial yet', async () => {
  const opened = [await openPrimary(1), await openPrimary(2)]
  let zone: SecondaryZone | undefined
  const serial = await new Promise<number>((resolve) => {
    zone = new SecondaryZone({
      apex,
      primaries: opened.map(({ port }) => ({ address: '127.0.0.1', port })),
      readKey: () => undefined,
      now: () => NOW,
      served: () => ({ serial: 1, refresh: 3600, retry: 3600, expire: 3600 }),
      isRefused: () => false,
      confirmedAt: NOW,
      onZone: (update) => resolve(update.serial),
      onConfirmed: () => undefined,
    })
  })
  expect(serial).toBe(2)
  zone?.stop()
  for (const { server } of opened) server.close()
})

test('a refused copy is not transferred again and not reported as served; its correction may have a lower serial', async () => {
  const opened = [await openPrimary(20), await openPrimary(20), await openPrimary(5)]
  const serials: number[] = []
  let zone: SecondaryZone | undefined
  await new Promise<void>((resolve) => {
    zone = new SecondaryZone({
      apex,
      primaries: opened.map(({ port }) => ({ address: '127.0.0.1', port })),
      readKey: () => undefined,
      now: () => NOW,
      served: () => undefined,
      isRefused: () => serials.length > 0,
      confirmedAt: NOW,
      onZone: ({ serial }) => {
        serials.push(serial)
        if (serial === 5) resolve()
      },
      onConfirmed: () => undefined,
    })
  })
  expect([serials, zone?.serial]).toEqual([[20, 5], undefined])
  zone?.stop()
  for (const { server } of opened) server.close()
})
