import type { Libc } from '@windrose/system'
import * as linux from '../../sockets/linux.ts'
import type { UdpSocket } from '../../sockets/udp-socket.ts'
import type { BatchAnswering } from '../batch-answering.ts'
import { type Arena, BATCH } from './arena.ts'
import { ArenaBatch } from './arena-batch.ts'

interface WarmUpParts extends Pick<BatchAnswering, 'prefetch' | 'answer'> {
  readonly libc: Libc
  readonly arena: Arena
  readonly sockets: readonly Pick<UdpSocket, 'fd' | 'family'>[]
  readonly setTime: () => void
}

/**
 * Answers copies of queries that are waiting for another thread, and sends nothing. V8 compiles the code meanwhile: the first
 * thousands of answers take many times as long as later ones. It compiles again for the first one of a rare kind, so there are
 * new queries after a thousand answers, each comes from many networks, and the time goes on. Without queries, this returns soon.
 */
export function warmUp(parts: WarmUpParts): void {
  const batch = new ArenaBatch(parts.arena)
  const end = performance.now() + WARM_UP_MS
  let busy = parts.sockets
  for (let round = 0; round < ROUNDS && busy.length > 0 && performance.now() < end; round++) {
    busy = busy.filter((socket) => answerCopies(parts, batch, socket))
  }
  // V8 goes on compiling in other threads, and would take their processors from the first answers.
  parts.libc.usleep(LAST_COMPILED_MS * 1000)
}

/** One round for one socket. Returns whether there were queries. */
function answerCopies(parts: WarmUpParts, batch: ArenaBatch, { fd, family }: WarmUpParts['sockets'][number]): boolean {
  const { arena, prefetch, answer, setTime } = parts
  const peeked = peek(parts, fd)
  const queries = arena.octets.slice()
  for (let answered = 0; peeked > 0 && answered < ANSWERS; answered += peeked) {
    // Each answer has overwritten its query.
    arena.octets.set(queries)
    setTime()
    batch.takeIn(peeked, family)
    for (let slot = 0; slot < peeked; slot++) {
      const source = batch.sources[slot]!
      arena.octets[source + 1] = Math.random() * 256
      arena.octets[source + 2] = slot
    }
    prefetch(batch)
    for (let slot = 0; slot < peeked; slot++) answer(batch.open(slot))
  }
  arena.makeRoom(peeked)
  return peeked > 0
}

/** Fills the slots with queries, and leaves these in the socket. Returns their number. */
function peek({ libc, arena }: WarmUpParts, fd: number): number {
  const end = performance.now() + PEEK_MS
  let peeked = 0
  while (peeked < BATCH && performance.now() < end) {
    if (libc.recvmmsg(fd, arena.address(arena.header(peeked)), 1, linux.MSG_PEEK | linux.MSG_DONTWAIT, 0n) === 1)
      peeked++
    // Otherwise it would see the same query again and again.
    libc.usleep(PEEK_PAUSE_US)
  }
  return peeked
}

/** Rounds, and answers in each, after which V8 has compiled what most queries need. */
const ROUNDS = 20
const ANSWERS = 1000
/** With many addresses there are fewer rounds. */
const WARM_UP_MS = 2000
const LAST_COMPILED_MS = 150
const PEEK_MS = 50
const PEEK_PAUSE_US = 100
