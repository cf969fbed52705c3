import { setImmediate as nextTurn } from 'node:timers/promises'
import { composeFrame, type Datagram } from '../support/frames.ts'
import { seededRandom } from '../support/mutations.ts'
import { CLIENT, describeAsRoot, vethPair } from '../support/veth.ts'
import { randomFrames } from './random-frames.ts'
import { openFrameClient, queryDatagram, startWired } from './xdp-server.ts'

const PACKETS = 100_000
/** Few enough for the smallest buffer on the way. */
const WINDOW = 100

/** One query through each queue that a packet can wait in. Padding leaves a frame to the kernel. */
const MARKER_PORT = 40_000
const MARKERS = ([4, 6] as const)
  .map((family) => composeFrame(queryDatagram(family, { sourcePort: MARKER_PORT })))
  .flatMap((frame) => [frame, Buffer.concat([frame, Buffer.alloc(1)])])

/** A server in namespaces of its own, and all that it has sent. */
async function startSide(settings: string) {
  const network = await vethPair()
  // Every client is behind the other end of the pair.
  await network.server.run(`ip route add default via ${CLIENT[4]}; ip -6 route add default via ${CLIENT[6]}
    for odd in 192.0.2.7 2001:db8:: 2001:db8::7 fe80::7; do ip neighbour replace $odd lladdr ${CLIENT.mac} dev eth0; done`)
  const server = await startWired(network, settings)
  const client = await openFrameClient(network)
  const responses: string[] = []
  return {
    server,
    responses,
    send: (frames: readonly Buffer[]): void => {
      for (const frame of [...frames, ...MARKERS]) client.send(frame)
    },
    settle: async (): Promise<void> => {
      for (let markers = 0; markers < MARKERS.length; await nextTurn()) {
        for (const datagram of client.receive()) {
          if (datagram.destinationPort === MARKER_PORT) markers++
          else responses.push(formatResponse(datagram))
        }
      }
    },
    close: async (): Promise<void> => {
      client.close()
      network.close()
      await server.stop()
    },
  }
}

/** Without the link layer: there a response takes the way of its query over AF_XDP, and the route over sockets. */
function formatResponse({ source, sourcePort, destination, destinationPort, payload }: Datagram): string {
  return `${source}#${sourcePort} > ${destination}#${destinationPort} ${Buffer.from(payload).toString('hex')}`
}

function missingFrom(responses: readonly string[], others: readonly string[]): string[] {
  const present = new Set(responses)
  return others.filter((response) => !present.has(response)).slice(0, 5)
}

describeAsRoot('AF_XDP beside sockets', () => {
  const sides: Awaited<ReturnType<typeof startSide>>[] = []
  afterAll(async () => {
    for (const side of sides) await side.close()
  })

  test('100,000 random packets, right and broken at every layer, get the same responses from both, or none', async () => {
    for (const settings of ['xdp: [eth0]', 'xdp: []']) sides.push(await startSide(settings))
    const next = randomFrames(seededRandom(53))
    for (let sent = 0; sent < PACKETS; sent += WINDOW) {
      const frames = Array.from({ length: WINDOW }, (_, i) => next(sent + i)).flat()
      for (const side of sides) side.send(frames)
      for (const side of sides) await side.settle()
    }
    const [xdp, sockets] = sides.map(({ responses }) => responses) as [string[], string[]]
    expect({ lacking: missingFrom(xdp, sockets), extra: missingFrom(sockets, xdp) }).toEqual({ lacking: [], extra: [] })
    expect(xdp.length).toBe(sockets.length)
    expect(xdp.length).toBeGreaterThan(PACKETS / 2)
    // Both ways were used, and the name server saw the same queries.
    const split = await sides[0]!.server.counted()
    const whole = await sides[1]!.server.counted()
    expect(split.xdp).toBeGreaterThan(0.4 * PACKETS)
    expect(split.udp).toBeGreaterThan(0.1 * PACKETS)
    expect(split.xdp + split.udp).toBe(whole.udp)
  }, 600_000)
})
