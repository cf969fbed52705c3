import { RoutingWatch } from '@windrose/answering/transport/xdp/network/netlink'
import type { FrameClient } from '../support/frame-client.ts'
import { composeFrame, type Datagram } from '../support/frames.ts'
import { eventually } from '../support/processes.ts'
import { UdpClient } from '../support/udp-client.ts'
import { CLIENT, describeAsRoot, SERVER, type VethPair, vethPair } from '../support/veth.ts'
import { openFrameClient, PORT, queryDatagram, startWired, type WiredServer } from './xdp-server.ts'

const FAR = { 4: '203.0.113.7', 6: '2001:db8:7::7' } as const
const ANYCAST = '198.18.0.53'
/** A neighbour that brings queries, and is no router. */
const BALANCER = '02:00:00:00:00:77'
const ROUTER = '02:00:00:00:00:09'
const BRIDGE = '02:00:00:00:00:99'

describeAsRoot('AF_XDP in a network that changes while the server runs', () => {
  let network: VethPair
  let server: WiredServer
  let client: FrameClient
  /** At the other end of the server's eth1. */
  let second: FrameClient

  beforeEach(async () => {
    network = await vethPair(4)
    const setQueues = 'ethtool -L eth0 rx 1 tx 1'
    await network.client.run(setQueues)
    await network.server.run(`${setQueues}
      ip link add eth1 type veth peer name back; ethtool -K eth1 tx off
      for name in all eth0; do sysctl -qw net.ipv4.conf.$name.rp_filter=0; done
      ip address add 198.51.100.1/24 dev eth1; ip address add 2001:db8:1::1/64 dev eth1 nodad
      ip address add ${ANYCAST}/32 dev lo
      ip link set eth1 up; ip link set back up
      for router in 198.51.100.9 2001:db8:1::9; do ip neighbour add $router lladdr ${ROUTER} dev eth1; done
      ip route add default via ${CLIENT[4]}; ip -6 route add default via ${CLIENT[6]}`)
    server = await startWired(network, 'xdp: [eth0]')
    client = await openFrameClient(network)
    second = await openFrameClient({ ...network, client: network.server }, 'back')
  })
  afterEach(async () => {
    for (const socket of [client, second]) socket.close()
    await server.stop()
    network.close()
  })

  /** Sends a query, which must be answered. Tells who answered it, on which card, and to which neighbour. */
  let port = 20_000
  const wayOf = async (query: Datagram): Promise<string> => {
    const before = (await server.counted()).xdp
    client.send(composeFrame({ ...query, sourcePort: ++port }))
    const arrivals = () =>
      [client, second].flatMap((end, card) =>
        end
          .receive()
          .filter(({ destinationPort }) => destinationPort === port)
          .map(({ destinationMac }) => `eth${card} ${destinationMac}`),
      )
    const [arrival] = await eventually(arrivals, ({ length }) => length > 0)
    return `${(await server.counted()).xdp > before ? 'xdp' : 'socket'} ${arrival}`
  }
  const until = (query: Datagram, way: string) =>
    eventually(
      () => wayOf(query),
      (now) => now === way,
    )
  const untilProblem = (pattern: RegExp, meanwhile: () => unknown = () => undefined) =>
    eventually(
      async () => {
        await meanwhile()
        return server.status()
      },
      ({ problems }) => problems.some(({ kind, message }) => kind === 'xdp_unused' && pattern.test(message)),
    )
  const far = (family: 4 | 6, changes: Partial<Datagram> = {}) =>
    queryDatagram(family, { source: FAR[family], ...changes })
  const STRAIGHT_BACK = `xdp eth0 ${CLIENT.mac}`
  const OTHER_CARD = `socket eth1 ${ROUTER}`

  test('an answer whose route moves to another card leaves there, and status says so; other clients keep AF_XDP', async () => {
    for (const [family, route] of [
      [4, '203.0.113.0/24 via 198.51.100.9'],
      [6, '2001:db8:7::/48 via 2001:db8:1::9'],
    ] as const) {
      expect(await wayOf(far(family))).toBe(STRAIGHT_BACK)
      await network.server.run(`ip route add ${route}`)
      await until(far(family), OTHER_CARD)
      expect(await wayOf(far(family, { source: family === 4 ? '203.0.114.7' : '2001:db8:8::7' }))).toBe(STRAIGHT_BACK)
      await untilProblem(new RegExp(`another route.*"ip route get ${FAR[family]}"`), () => wayOf(far(family)))
      await network.server.run(`ip route del ${route}`)
      await until(far(family), STRAIGHT_BACK)
    }
  })

  test('status does not claim AF_XDP while the sockets answer every query', async () => {
    await network.server.run('ip route replace default via 198.51.100.9')
    const { transport } = await untilProblem(/not in use on eth0.*firewall and rp_filter.*another route/, () =>
      wayOf(far(4)),
    )
    expect(transport).toEqual({ name: 'mmsg', reason: 'AF_XDP is not in use on eth0' })
  })

  test('rules choose the route by the address and port that were asked', async () => {
    const anycast = far(4, { destination: ANYCAST })
    await network.server.run(`ip route add default via 198.51.100.9 table 7; ip rule add from ${ANYCAST} table 7`)
    await until(anycast, OTHER_CARD)
    expect(await wayOf(far(4))).toBe(STRAIGHT_BACK)
    await network.server.run(`ip rule add to 203.0.113.4/30 ipproto udp sport ${PORT} table 7`)
    await until(far(4), OTHER_CARD)
    expect(await wayOf(far(4, { source: '203.0.113.8' }))).toBe(STRAIGHT_BACK)
  })

  test('the answer to a query from a load balancer goes to the router, or to the client on the link', async () => {
    for (const family of [4, 6] as const) expect(await wayOf(far(family, { sourceMac: BALANCER }))).toBe(STRAIGHT_BACK)
    for (const destination of [ANYCAST, SERVER[4], SERVER[6]]) {
      const query = queryDatagram(destination.includes(':') ? 6 : 4, { sourceMac: BALANCER, destination })
      expect(await wayOf(query)).toBe(STRAIGHT_BACK)
    }
    await network.server.run(`ip neighbour replace ${CLIENT[4]} lladdr ${ROUTER} dev eth0`)
    await until(far(4, { sourceMac: BALANCER }), `xdp eth0 ${ROUTER}`)
  })

  test('a new router is found, and a stale one is corrected, with no query left to the sockets', async () => {
    await network.client.run('ip address add 192.0.2.9/24 dev eth0; ip address add fe80::9/64 dev eth0 nodad')
    await network.server.run(`sysctl -qw net.ipv4.neigh.eth0.delay_first_probe_time=1 net.ipv4.neigh.eth0.ucast_solicit=1
      for router in ${CLIENT[4]} ${CLIENT[6]}; do ip neighbour replace $router lladdr ${ROUTER} dev eth0; done`)
    for (const [family, router] of [
      [4, '192.0.2.9'],
      [6, 'fe80::9'],
    ] as const) {
      await until(far(family, { sourceMac: BALANCER }), `xdp eth0 ${ROUTER}`)
      await network.server.run(`ip -${family} route replace default via ${router} dev eth0`)
      await until(far(family, { sourceMac: BALANCER }), STRAIGHT_BACK)
    }
    await network.server.run(`ip neighbour replace 192.0.2.9 lladdr ${ROUTER} dev eth0`)
    await until(far(4), `xdp eth0 ${ROUTER}`)
    await network.server.run(`ip neighbour replace 192.0.2.9 lladdr ${ROUTER} dev eth0 nud stale`)
    await until(far(4, { sourceMac: BALANCER }), STRAIGHT_BACK)
    expect((await server.counted()).udp).toBe(0)
  })

  test('while the router is dead, answers go back the way that their queries came, and status says so', async () => {
    await network.server.run('ip route replace default via 192.0.2.254')
    const query = far(4, { sourceMac: BALANCER })
    await until(query, `xdp eth0 ${BALANCER}`)
    const { transport } = await untilProblem(/may lose answers on eth0: the router to 203\.0\.113\.7/, () =>
      wayOf(query),
    )
    expect(transport.name).toBe('xdp')
    expect((await server.counted()).udp).toBe(0)
  })

  test('addresses in many networks share their routes', async () => {
    await network.server.run(`for i in $(seq 80); do echo "address add 10.0.$i.1/24 dev eth0"; done | ip -batch -`)
    await until(far(4, { destination: '10.0.80.1' }), STRAIGHT_BACK)
  })

  test('each of several routers gets the answers to its own queries, also one with an IPv6 address', async () => {
    await network.server.run(`ip neighbour add fe80::9 lladdr ${ROUTER} dev eth0
      ip route replace default nexthop via 198.51.100.9 nexthop via ${CLIENT[4]} nexthop via inet6 fe80::9 dev eth0`)
    await until(far(4, { sourceMac: ROUTER }), `xdp eth0 ${ROUTER}`)
    expect(await wayOf(far(4))).toBe(STRAIGHT_BACK)
  })

  test('a query in another VLAN than its route is left to the kernel', async () => {
    for (const query of [far(4, { tags: [0x8100_0064] }), queryDatagram(4, { tags: [0x88a8_0007, 0x8100_0000] })]) {
      client.send(composeFrame(query))
    }
    // A tag with only a priority is no VLAN.
    expect(await wayOf(far(4, { tags: [0x8100_a000] }))).toBe(STRAIGHT_BACK)
    expect(await server.counted()).toEqual({ xdp: 1, udp: 0 })
  })

  test('a card that joins a bridge takes queries for its MAC address, unless the router may be behind another port', async () => {
    await network.server.run(`ip link add br0 address ${BRIDGE} type bridge; ip link set br0 up
      ip address flush dev eth0; ip link set eth0 master br0; ip address add ${SERVER[4]}/24 dev br0
      ip neighbour add ${CLIENT[4]} lladdr ${CLIENT.mac} dev br0; ip route add default via ${CLIENT[4]}
      ethtool -K br0 tx off`)
    await until(queryDatagram(4, { destinationMac: BRIDGE }), STRAIGHT_BACK)
    await until(far(4, { destinationMac: BRIDGE }), STRAIGHT_BACK)
    await until(far(4, { destinationMac: BRIDGE, sourceMac: BALANCER }), `socket eth0 ${CLIENT.mac}`)
  })

  test('the sockets answer on new queues, and status asks for a restart', async () => {
    for (const end of [network.server, network.client]) await end.run('ethtool -L eth0 rx 4 tx 4')
    const { transport } = await untilProblem(/only some queries on eth0.*4 queues, and AF_XDP on 1; restart/)
    expect(transport).toEqual({ name: 'xdp', reason: 'on eth0 with 1 queue' })
    await network.client.within(async () => {
      for (let i = 0; i < 128; i++) {
        const asker = new UdpClient(SERVER[4], PORT)
        expect((await asker.ask({ name: 'static.gslb.example' }))?.addresses).toBe('192.0.2.80')
        asker.close()
      }
    })
    expect(Object.values(await server.counted())).not.toContain(0)
  })

  test('with too many routes, or too many for its groups of addresses, the sockets answer until there are fewer', async () => {
    for (const [count, problem] of [
      [4097, /not in use on eth0.*has more than 4096 routes/],
      [2100, /not in use on eth0.*more than 4096 routes.*IPv4: 21\d\d x 2, IPv6: \d+ x 1/],
    ] as const) {
      await network.server.run(`for i in $(seq ${count}); do
        echo "route add blackhole 10.$((i / 256)).$((i % 256)).0/24 table 7"; done | ip -batch -`)
      await untilProblem(problem)
      expect(await wayOf(far(4))).toBe(`socket eth0 ${CLIENT.mac}`)
      await network.server.run('ip route flush table 7')
      await until(far(4), STRAIGHT_BACK)
    }
  })

  test('routes are listed again only after a change', async () => {
    const watch = new RoutingWatch(network.libc)
    const hasChanged = () => network.server.within(() => watch.hasChanged())
    expect(await hasChanged()).toBe(true)
    for (const change of [
      'ip route add blackhole 10.0.0.0/8',
      'ip -6 rule add to 2001:db8:9::/48 table 7',
      'ip link set eth1 down',
    ]) {
      await eventually(hasChanged, (changed) => !changed)
      await network.server.run(change)
      expect(await hasChanged()).toBe(true)
    }
    watch.close()
  })

  test('status tells of unfinished checksums, and of a machine without an address to take queries for', async () => {
    await network.client.run('ethtool -K eth0 tx on')
    const asker = new UdpClient(SERVER[4], PORT)
    const ask = () => network.client.within(() => asker.ask({ name: 'static.gslb.example' }))
    await untilProblem(/not in use on eth0.*checksums, the latest from 192\.0\.2\.2/, ask)
    asker.close()
    await network.server.run(
      `ip address flush dev eth0; ip address flush dev eth1; ip address del ${ANYCAST}/32 dev lo`,
    )
    expect((await untilProblem(/no address in listen/)).transport.name).toBe('mmsg')
  })
})
