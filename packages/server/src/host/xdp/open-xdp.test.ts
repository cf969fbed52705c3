import { type Transport, XDP_FORMAT, type XdpAttachment } from '@windrose/answering'
import type { Libc } from '@windrose/system'
import { pino } from 'pino'
import { inheritXdp, openXdp } from './open-xdp.ts'

function attachment(name: string, first: number): XdpAttachment {
  const routing = { routes: first + 3, detours: first + 4 }
  return {
    format: XDP_FORMAT,
    name,
    index: 2,
    link: first,
    addresses: first + 1,
    sockets: first + 2,
    routing,
    queues: [],
  }
}

test('a successor uses the attachments that it wants, and closes the others', () => {
  const closed: number[] = []
  const libc = { close: (fd: number) => closed.push(fd) } as unknown as Libc
  const own = ['eth0', 'eth2'].map((name) => ({ name, problem: 'no rights' }))
  const inherited = [attachment('eth0', 10), attachment('eth3', 30)]
  expect(inheritXdp(libc, own, inherited)).toEqual([inherited[0], { name: 'eth2', problem: 'no rights' }])
  expect(closed).toEqual([30, 31, 32, 33, 34])
})

test.each([
  ['capset', -1],
  ['execve', 0],
])('if %s is forbidden, the server goes on and warns that it has kept its capabilities', async (_, capset) => {
  const failing = () => -1
  const libc = {
    capget: (_header: Uint32Array, sets: Uint32Array) => sets.fill(0xffff_ffff),
    capset: () => capset,
    ...Object.fromEntries(['prctl', 'socket', 'ioctl', 'close', 'fcntl', 'execve'].map((name) => [name, failing])),
    addressOf: () => 0n,
  }
  const lines: string[] = []
  const log = pino({}, { write: (line) => lines.push(line) })
  const interfaces = await openXdp(['eth0'], { libc } as unknown as Transport, { log, mayStartAgain: true })
  expect(interfaces).toMatchObject([{ name: 'eth0' }])
  expect(lines.map((line) => JSON.parse(line).event)).toEqual(['capabilities_kept'])
})
