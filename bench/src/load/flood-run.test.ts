import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { on, once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { type Libc, loadLibc } from '@windrose/system'
import { STEERED } from '../suites/workloads.ts'
import { receivingArena, sendingArena } from './client-arenas.ts'
import { ConnectedSockets, NO_WAIT } from './connected-sockets.ts'
import { runFlood, TRAIN } from './flood-run.ts'

const onLinux = process.platform === 'linux' ? test : test.skip
let server: Socket
let libc: Libc
const target = () => ({ address: '127.0.0.1', port: server.address().port })

beforeEach(async () => {
  libc = (await loadLibc()) as Libc
  server = createSocket('udp4')
  await once(server.bind(0, '127.0.0.1'), 'listening')
})
afterEach(() => server.close())

onLinux('a flood has one honest query in each train, and counts none as answered by a silent server', async () => {
  const honest = STEERED.queries({ names: 10 })
  // At this rate the second train is due long after the end.
  const flood = { target: target(), honest, records: 2, queriesPerSecond: 1, leadMs: 0, durationMs: 1, seed: 1 }
  expect(runFlood(libc, { ...flood, device: 'lo' })).toMatchObject({
    sent: TRAIN,
    honestSent: 1,
    honestAnswered: 0,
    wrong: 0,
  })
  const labels: string[] = []
  for await (const [query] of on(server, 'message')) {
    if (labels.push(query.toString('latin1', 13, 13 + query[12])) === TRAIN) break
  }
  expect(labels.filter((label) => /^g\d{6}$/.test(label))).toHaveLength(1)
  expect(new Set(labels.filter((label) => /^[a-z]+$/.test(label))).size).toBe(TRAIN - 1)
})

onLinux('the socket filter of a flood drops NXDOMAIN and keeps other responses', async () => {
  const sockets = new ConnectedSockets(libc, target(), 1)
  try {
    sockets.dropNameErrors()
    const fd = sockets.descriptors[0]!
    const arena = receivingArena(libc)
    const empty = sendingArena(libc)
    libc.sendmmsg(fd, empty.address(empty.header(0)), 1, NO_WAIT)
    const [, client] = (await once(server, 'message')) as [Buffer, RemoteInfo]
    for (const flags of [0x03, 0x83, 0x00, 0x05]) {
      server.send(Uint8Array.of(0, 0, 0x84, flags, 0, 0, 0, 0, 0, 0, 0, 0), client.port, client.address)
    }
    const rcodes: number[] = []
    while (!rcodes.includes(5)) {
      await pause(1)
      if (libc.recvmmsg(fd, arena.address(arena.header(0)), 1, NO_WAIT, 0n) === 1) {
        rcodes.push(arena.octets[arena.packetStart(0) + 3]!)
      }
    }
    expect(rcodes).toEqual([0, 5])
  } finally {
    sockets.close()
  }
})
