import { composeMessage, type Message, parseMessage } from '@windrose/dns'
import { addresses, dig } from '../support/dig.ts'
import type { FrameClient } from '../support/frame-client.ts'
import { composeFrame, type Datagram } from '../support/frames.ts'
import { eventually } from '../support/processes.ts'
import { composeQuery, readResponse, UdpClient } from '../support/udp-client.ts'
import { CLIENT, describeAsRoot, SERVER, type VethPair, vethPair } from '../support/veth.ts'
import { openFrameClient, PORT, queryDatagram, startWired, type WiredServer } from './xdp-server.ts'

describeAsRoot('AF_XDP on an interface with two queues', () => {
  let network: VethPair
  let server: WiredServer
  let client: FrameClient

  beforeAll(async () => {
    network = await vethPair(2)
    server = await startWired(network, 'xdp: [eth0], edns_payload: 4096')
    client = await openFrameClient(network)
  })
  afterAll(async () => {
    client.close()
    network.close()
    expect(await server.stop()).toBe(0)
  })

  /** Sends a frame, and waits for the datagram that goes back to its port. */
  let port = 20_000
  const exchange = async (query: Datagram): Promise<Datagram> => {
    client.send(composeFrame({ ...query, sourcePort: ++port }))
    const found = () => client.receive().find(({ destinationPort }) => destinationPort === port)
    return (await eventually(found, (response) => response !== undefined))!
  }
  const ask = (host: string, ...more: string[]) =>
    network.client.within(() => dig(host, PORT, 'static.gslb.example', ...more))

  /** By how much `work` raises the counts of queries. */
  const countedIn = async (work: () => unknown): Promise<{ xdp: number; udp: number }> => {
    const before = await server.counted()
    await work()
    const after = await server.counted()
    return { xdp: after.xdp - before.xdp, udp: after.udp - before.udp }
  }

  test('each queue has a thread, and both answer', async () => {
    expect((await server.status()).transport).toEqual({ name: 'xdp', reason: 'on eth0 with 2 queues' })
    expect((await network.server.within(() => server.verb('status'))).output).toContain('AF_XDP on eth0 with 2 queues')
    await network.client.within(async () => {
      for (let i = 0; i < 64; i++) {
        const asker = new UdpClient(SERVER[4], PORT)
        expect((await asker.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
        asker.close()
      }
    })
    const busy = (await server.status()).threads.filter(({ queries }) => queries > 0)
    expect(busy.map(({ name }) => name)).toEqual(['xdp-eth0-0', 'xdp-eth0-1'])
  })

  test.each([
    [4, '198.51.100.7', []],
    [4, '198.51.100.7', [0x8100_a064]],
    [6, '2001:db8:7::7', [0x8100_0064]],
    [6, '2001:db8:7::7', [0x88a8_0007, 0x8100_0064]],
  ] as const)(
    'an answer over IPv%i to %s, without a route, goes to the same neighbour with the tags %j',
    async (family, source, tags) => {
      const response = await exchange(queryDatagram(family, { source, tags, sourceMac: '02:00:00:00:00:77' }))
      expect(response).toMatchObject({
        tags,
        sourceMac: SERVER.mac,
        destinationMac: '02:00:00:00:00:77',
        source: SERVER[family],
        destination: source,
        sourcePort: PORT,
      })
      expect(readResponse(response.payload).addresses).toBe('192.0.2.80')
    },
  )

  test.each([4, 6] as const)(
    'over IPv%i an answer that fills the MTU is whole, and a longer one is truncated',
    async (family) => {
      const query = parseMessage(composeQuery({ name: 'big.gslb.example', type: 'TXT' })) as Message
      const payload = composeMessage({ ...query, edns: { ...query.edns!, payloadSize: 4096 } })
      const askWith = async (mtu: number, isTruncated: boolean): Promise<number> => {
        for (const end of [network.client, network.server]) await end.run(`ip link set eth0 mtu ${mtu}`)
        const response = await eventually(
          // Until the server has noticed a smaller MTU, the driver drops its long answers.
          () => {
            client.send(composeFrame(queryDatagram(family, { payload })))
            return client.receive().at(-1)?.payload
          },
          (last) => last !== undefined && readResponse(last).tc === isTruncated,
        )
        return response!.length + (family === 4 ? 28 : 48)
      }
      const needed = await askWith(1700, false)
      await askWith(needed - 1, true)
      expect(await askWith(needed, false)).toBe(needed)
      await askWith(1500, true)
      // The last try may still wait, and would count in the next test. A query of the same flow waits behind it.
      client.send(composeFrame(queryDatagram(family)))
      await eventually(
        () => client.receive(),
        (responses) => responses.some((response) => readResponse(response.payload).addresses === '192.0.2.80'),
      )
    },
  )

  test('TCP, NOTIFY, long queries and unfinished checksums go to the kernel, and are answered', async () => {
    const longest = queryDatagram(6, { payload: Buffer.concat([queryDatagram(6).payload], 512) })
    expect(await countedIn(() => exchange(longest))).toEqual({ xdp: 1, udp: 0 })
    const counted = await countedIn(async () => {
      expect(addresses(await ask(SERVER[4], '+tcp'))).toEqual(['192.0.2.80'])
      expect((await ask(SERVER[4], '+opcode=notify')).status).toBe('NOTIMP')
      await exchange(queryDatagram(6, { payload: Buffer.concat([queryDatagram(6).payload], 513) }))
      await network.client.run('ethtool -K eth0 tx on')
      expect(addresses(await ask(SERVER[4]))).toEqual(['192.0.2.80'])
      await network.client.run('ethtool -K eth0 tx off')
    })
    expect(counted).toEqual({ xdp: 0, udp: 3 })
  })

  test('an address that comes to the machine is answered, and one that leaves it is not', async () => {
    const moving = composeFrame(queryDatagram(4, { destination: '203.0.113.53' }))
    const isTaken = async (): Promise<boolean> => {
      const counted = await countedIn(async () => {
        client.send(moving)
        // It waits in the same queue, so it is answered later.
        await exchange(queryDatagram(4))
      })
      return counted.xdp === 2
    }
    expect(await isTaken()).toBe(false)
    await network.server.run('ip address add 203.0.113.53/32 dev lo')
    await eventually(isTaken, (taken) => taken)
    await network.server.run('ip address del 203.0.113.53/32 dev lo')
    await eventually(isTaken, (taken) => !taken)
  })

  test('an interface that was down answers again over AF_XDP', async () => {
    await network.server.run(`ip link set eth0 down; ip link set eth0 up
      ip neighbour replace ${CLIENT[4]} lladdr ${CLIENT.mac} dev eth0`)
    const frame = composeFrame(queryDatagram(4))
    const before = (await server.counted()).xdp
    await eventually(
      async () => {
        client.send(frame)
        return (await server.counted()).xdp
      },
      (now) => now > before,
    )
    expect(readResponse((await exchange(queryDatagram(4))).payload).addresses).toBe('192.0.2.80')
  })

  test('an interface that is removed is a problem in status', async () => {
    await network.server.run('ip link del eth0')
    const { transport, problems } = await eventually(server.status, (status) =>
      status.problems.some(({ message }) => message.includes('was removed')),
    )
    expect(transport).toEqual({ name: 'mmsg', reason: 'AF_XDP is not in use on eth0' })
    expect(problems).toMatchObject([
      { kind: 'xdp_unused', subject: 'eth0', message: expect.stringContaining('was removed') },
    ])
  })
})
