import { BATCH_MAX } from '@windrose/nameserver'
import type { ZoneSet } from '@windrose/zone'
import type { UdpSocket } from '../../sockets/udp-socket.ts'
import { type Arena, MSG_CONTROLLEN, MSG_LEN } from './arena.ts'
import { writePacketInfo } from './control-data.ts'
import type { MmsgLoop } from './mmsg-loop.ts'
import { type RandomIndex, warmUpQueries } from './warm-up-queries.ts'

interface WarmUpParts {
  readonly arena: Arena
  readonly loop: Pick<MmsgLoop, 'answerArena'>
  readonly sockets: readonly Pick<UdpSocket, 'family' | 'proxies'>[]
  readonly zones: ZoneSet
  /** Called before each batch. Returns false to end the warm-up early. */
  readonly goesOn: () => boolean
}

/**
 * Answers made-up queries with the loop that will answer the real ones, and touches no socket. V8 compiles the code meanwhile: the
 * first thousands of answers take up to a hundred times as long as later ones.
 */
export function warmUp({ arena, loop, sockets, zones, goesOn }: WarmUpParts): void {
  const ordinary = sockets
    .keys()
    .filter((index) => sockets[index]!.proxies === undefined)
    .toArray()
  if (ordinary.length === 0) return
  const families = [...new Map(ordinary.map((index) => [sockets[index]!.family, index]))]
  const draw = seededDraw()
  const queries = warmUpQueries(zones, DISTINCT_BATCHES * BATCH_MAX, draw)
  const batches = Array.from({ length: DISTINCT_BATCHES }, (_, i) => {
    const [family, index] = families[i % families.length]!
    for (let slot = 0; slot < BATCH_MAX; slot++) deliver(arena, slot, queries[i * BATCH_MAX + slot]!, family, draw)
    return { index, octets: arena.octets.slice() }
  })
  for (let i = 0; i < BATCHES && goesOn(); i++) {
    const { index, octets } = batches[i % batches.length]!
    // Each answer has overwritten its query.
    arena.octets.set(octets)
    // An idle server gets one query at a time.
    loop.answerArena(index, i % 5 === 0 ? 1 : BATCH_MAX)
  }
  arena.makeRoom(BATCH_MAX)
}

/** Fills a slot as the kernel would. */
function deliver(arena: Arena, slot: number, query: Uint8Array, family: 4 | 6, draw: RandomIndex): void {
  const { octets, view } = arena
  const header = arena.header(slot)
  arena.packet(slot).set(query)
  view.setUint32(header + MSG_LEN, query.length, true)
  view.setUint32(header + MSG_CONTROLLEN, writePacketInfo(view, arena.control(slot), family), true)
  // These octets cover the address of both families.
  for (let at = 4; at < 24; at++) octets[arena.name(slot) + at] = draw(256)
  // The rate limit often exempts the machine itself.
  if (slot % 4 === 0) octets.set([127, 0, 0, 1], arena.name(slot) + 4)
}

/** A random source with the same numbers at each start, so that the speed of a server does not depend on luck. */
function seededDraw(): RandomIndex {
  let state = 1
  return (count) => {
    state = (Math.imul(state, 1664525) + 1013904223) | 0
    return Math.floor(((state >>> 0) / 2 ** 32) * count)
  }
}

const DISTINCT_BATCHES = 4
/** The number of batches in a warm-up. After about 40,000 answers, V8 has compiled all that a query passes through. */
const BATCHES = 800
