import { connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { composeMessage, queryMessage, Rtype, readMasterFile, readName } from '@windrose/dns'
import { ambientFrom, composeBodies, Runtime, respond, type Snapshot, UDP_PAYLOAD } from '@windrose/nameserver'
import { createSiteShares } from '@windrose/steering'
import { buildZone, linkZones } from '@windrose/zone'
import type { BeginTransfer } from './tcp-connection.ts'
import { TcpConnections } from './tcp-connections.ts'

const qname = readName('example.net.') as Uint8Array

/** A small zone with 60 KB of text at its apex. */
function smallSnapshot(): Snapshot {
  const texts = Array.from({ length: 240 }, (_, i) => `@ TXT "${String(i).padEnd(240, '.')}"`)
  const text = `$TTL 60\n@ SOA ns hostmaster 1 1 1 1 1\n@ NS ns\nns A 192.0.2.1\n${texts.join('\n')}\n`
  const { records } = readMasterFile({ file: 'example.net.zone', text, origin: qname })
  const position = { file: 'example.net.zone', line: 1, column: 1 }
  const zones = linkZones([buildZone({ apex: qname, records, steered: [], position }).zone!])
  const nothing = new Uint8Array(0)
  return {
    revision: '',
    zones,
    bodies: composeBodies(zones),
    services: [],
    maps: [],
    health: {
      cells: new Uint32Array(0),
      endpoints: 0,
      changesAt: new Float64Array(0),
      roundTrips: new Uint32Array(0),
      vantages: [],
    },
    epochs: new Int32Array(0),
    aliases: new Map(),
    shares: createSiteShares(0),
    settings: {
      udpPayload: UDP_PAYLOAD,
      clientSubnet: true,
      nsid: nothing,
      version: nothing,
      hostname: nothing,
      cookieSecrets: [],
      tsigKeys: [],
      primaries: undefined,
      rateLimit: { mode: 'on', octets: 1000, exempt: undefined },
      tcpKeepalive: 0,
    },
  }
}

/** A query with its length prefix. */
function framed(id: number, qtype: number = Rtype.A): Buffer {
  const query = composeMessage(queryMessage({ qname, qtype, id }))
  return Buffer.concat([Buffer.from([query.length >>> 8, query.length & 0xff]), query])
}

describe('TCP connections', () => {
  let server: Server
  let connections: TcpConnections
  let port: number

  async function open(
    limits: { maxConnections: number; idleTimeoutMs: number },
    beginTransfer?: BeginTransfer,
  ): Promise<void> {
    const runtime = new Runtime(
      ambientFrom(() => 0),
      smallSnapshot(),
    )
    connections = new TcpConnections(
      (exchange) => respond(exchange, runtime),
      limits,
      () => undefined,
      beginTransfer,
    )
    server = createServer({ allowHalfOpen: true }, (socket) => connections.add(socket))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    port = (server.address() as { port: number }).port
  }

  afterEach(async () => {
    connections.close()
    await new Promise((resolve) => server.close(resolve))
  })

  /** Everything that is received until the connection is closed. */
  function conversation(talk: (socket: Socket) => void): Promise<Buffer> {
    return new Promise((resolve) => {
      const chunks: Buffer[] = []
      const socket = connect(port, '127.0.0.1', () => talk(socket))
      socket.on('data', (chunk) => chunks.push(chunk))
      socket.on('error', () => undefined)
      socket.on('close', () => resolve(Buffer.concat(chunks)))
    })
  }

  function idsOf(octets: Buffer): number[] {
    const ids: number[] = []
    for (let at = 0; at < octets.length; at += 2 + octets.readUInt16BE(at)) ids.push(octets.readUInt16BE(at + 2))
    return ids
  }

  test('six queries in one segment are answered in order, also to a client that has closed its sending side', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 5000 })
    const ids = [1, 2, 3, 4, 5, 6]
    expect(idsOf(await conversation((socket) => socket.end(Buffer.concat(ids.map(framed)))))).toEqual(ids)
  })

  test('a query that arrives octet by octet is answered when it is complete', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 5000 })
    const octets = framed(9)
    const got = await conversation((socket) => {
      socket.setNoDelay(true)
      let at = 0
      const timer = setInterval(() => {
        if (at < octets.length) socket.write(octets.subarray(at, ++at))
        else {
          clearInterval(timer)
          socket.end()
        }
      }, 1)
    })
    expect(idsOf(got)).toEqual([9])
  })

  test.each([
    ['of length 0', Buffer.from([0, 0])],
    ['shorter than a header', Buffer.from([0, 11, ...new Array<number>(11).fill(0)])],
    ['that is a response', Buffer.from([0, 12, 0, 1, 0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0])],
  ])('a message %s closes the connection without a response', async (_, octets) => {
    await open({ maxConnections: 10, idleTimeoutMs: 60_000 })
    expect(await conversation((socket) => socket.write(octets))).toHaveLength(0)
  })

  test('a connection without a complete query is closed after the idle timeout', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 200 })
    expect(await conversation((socket) => socket.write(framed(1).subarray(0, 5)))).toHaveLength(0)
  })

  test('a client that does not read its responses is not read from either', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 60_000 })
    const taken: Socket[] = []
    server.on('connection', (socket) => taken.push(socket))
    const greedy = connect(port, '127.0.0.1').pause()
    greedy.on('error', () => undefined)
    const queries = Buffer.concat(Array.from({ length: 20_000 }, (_, id) => framed(id, Rtype.TXT)))
    greedy.write(queries)
    // Until the kernel's buffers are full.
    let before = -1
    while (taken[0]?.bytesWritten !== before) {
      before = taken[0]?.bytesWritten ?? -1
      await sleep(300)
    }
    expect(taken[0]!.writableLength).toBeLessThan(200_000)
    expect(taken[0]!.bytesRead).toBeLessThan(queries.length)
    greedy.destroy()
  })

  test('a client that waits for two thousand large answers does not delay another client', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 60_000 })
    const greedy = connect(port, '127.0.0.1')
    let taken = 0
    greedy.on('data', (octets) => {
      taken += octets.length
    })
    greedy.write(Buffer.concat(Array.from({ length: 2000 }, (_, id) => framed(id, Rtype.TXT))))
    while (taken === 0) await sleep(1)
    expect(idsOf(await conversation((socket) => socket.end(framed(7))))).toEqual([7])
    expect(taken).toBeLessThan(60_000 * 1000)
    greedy.destroy()
  })

  test('a zone transfer is composed as fast as the client reads it, and other queries are answered meanwhile', async () => {
    let made = 0
    let end = Number.POSITIVE_INFINITY
    function* messages(): Generator<Uint8Array, undefined> {
      for (made = 0; made < end; made++) yield framed(made & 255, Rtype.TXT).subarray(2)
      return undefined
    }
    await open({ maxConnections: 10, idleTimeoutMs: 60_000 }, ({ packet }) =>
      packet.includes(Rtype.AXFR, 12) ? messages() : undefined,
    )
    const greedy = connect(port, '127.0.0.1').pause()
    greedy.write(framed(1, Rtype.AXFR))
    while (made < 100) await sleep(1)
    expect(idsOf(await conversation((socket) => socket.end(framed(7))))).toEqual([7])
    // The transfer pauses when the client's buffers are full.
    for (let before = -1; before !== made; await sleep(100)) before = made
    greedy.destroy()
    end = 50
    const got = await conversation((socket) => socket.end(Buffer.concat([framed(1, Rtype.AXFR), framed(99)])))
    expect(idsOf(got)).toEqual([...Array(50).keys(), 99])
  })

  test('all queries of a client that closes its sending side are answered, however many there are', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 60_000 })
    const ids = Array.from({ length: 300 }, (_, id) => id)
    const got = await conversation((socket) => socket.end(Buffer.concat(ids.map((id) => framed(id, Rtype.TXT)))))
    expect(idsOf(got)).toEqual(ids)
  })

  test('a client that was sent much and stays silent is reset, so that the kernel frees its memory', async () => {
    await open({ maxConnections: 10, idleTimeoutMs: 500 })
    const taken = new Promise<Socket>((resolve) => server.once('connection', resolve))
    const socket = connect(port, '127.0.0.1').pause()
    socket.on('error', () => undefined)
    socket.write(Buffer.concat(Array.from({ length: 2000 }, (_, id) => framed(id, Rtype.TXT))))
    const { bytesWritten, writableLength } = await taken.then((it) => sleep(300, it))
    while (connections.size > 0) await sleep(10)
    let received = 0
    socket.on('data', (octets) => {
      received += octets.length
    })
    await new Promise((resolve) => socket.once('close', resolve).resume())
    expect(received).toBeLessThan(bytesWritten - writableLength)
  })

  test('when there is one connection too many, the one that has been idle longest is closed', async () => {
    await open({ maxConnections: 2, idleTimeoutMs: 60_000 })
    const closed: string[] = []
    const sockets: Socket[] = []
    for (const name of ['first', 'second', 'third']) {
      const socket = connect(port, '127.0.0.1')
      socket.on('close', () => closed.push(name))
      sockets.push(socket)
      // A complete query makes this connection the last to be closed.
      await new Promise<void>((resolve) => {
        socket.once('data', () => resolve())
        socket.write(framed(1))
      })
      if (name === 'second') {
        await new Promise<void>((resolve) => {
          sockets[0]!.once('data', () => resolve())
          sockets[0]!.write(framed(2))
        })
      }
    }
    await new Promise<void>((resolve) => {
      if (closed.length > 0) resolve()
      else sockets[1]!.once('close', () => resolve())
    })
    expect(closed).toEqual(['second'])
    expect(connections.size).toBe(2)
    for (const socket of sockets) socket.destroy()
  })
})
