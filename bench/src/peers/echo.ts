import { fileURLToPath } from 'node:url'
import { SERVER_DEVICE } from '../network/veth-pair.ts'
import { listenAddresses } from '../world/world.ts'
import type { Peer } from './peer.ts'

/**
 * The lower limit for the cost of a query: windrose's own transport without a name server. Each packet is sent back with QR set.
 */
export const echo: Peer = {
  name: 'echo',
  isRight: () => true,
  answers: (thread) => thread.startsWith('udp-'),
  prepare: (world, { port }) => ({
    program: process.execPath,
    args: [fileURLToPath(new URL('echo-process.js', import.meta.url)), ...listenAddresses(world, port)],
  }),
}

/** The same over AF_XDP. Needs a veth pair. */
export const xdpEcho: Peer = {
  name: 'XDP echo',
  usesXdp: true,
  isRight: () => true,
  answers: (thread) => thread.startsWith('xdp-'),
  prepare: (_, { pair, port }) => ({
    program: process.execPath,
    args: [fileURLToPath(new URL('xdp-echo-process.js', import.meta.url)), SERVER_DEVICE, pair!.address, String(port)],
  }),
}
