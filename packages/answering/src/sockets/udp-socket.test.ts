import { loadLibc } from '@windrose/system'
import * as linux from './linux.ts'
import { kernelDrops, openUdpSocket, receiveBuffer } from './udp-socket.ts'

describe('UDP sockets of libc', () => {
  const loopback = Uint8Array.of(127, 0, 0, 1)

  test('a UDP socket of libc knows its address family, its receive buffer, and whether it is bound to all addresses', async () => {
    const libc = await loadLibc()
    if ('problem' in libc) throw new Error(libc.problem)
    const socket = openUdpSocket(libc, loopback, 0)
    try {
      expect(socket).toMatchObject({ family: 4, wildcard: false })
      expect(receiveBuffer(libc, socket)).toBeGreaterThan(100_000)
    } finally {
      libc.close(socket.fd)
    }
  })

  test('a UDP socket on an address that the machine does not have is bound all the same', async () => {
    const libc = await loadLibc()
    if ('problem' in libc) throw new Error(libc.problem)
    const socket = openUdpSocket(libc, Uint8Array.of(192, 0, 2, 1), 0)
    expect(libc.close(socket.fd)).toBe(0)
  })
})

test('the drops of a socket are counted beyond the 32 bits of the kernel', () => {
  const socket = { fd: 3, family: 4, wildcard: false } as const
  for (const drops of [3e9, 5e9, 5e9, 9e9]) {
    const addressOf = ({ buffer }: Uint8Array): bigint => {
      new Uint32Array(buffer)[linux.SK_MEMINFO_DROPS] = drops
      return 0n
    }
    expect(kernelDrops({ addressOf, getsockopt: () => 0 } as never, socket)).toBe(drops)
  }
})
