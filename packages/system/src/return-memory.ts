import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { loadLibc } from './linux/libc.ts'

/** mallopt(3). */
const M_MMAP_THRESHOLD = -3
const M_MMAP_MAX = -4

/** Node gives each TLS socket a buffer of this size. If it comes straight from the system, only its used pages take memory. */
const BLOCK_OCTETS = 65_536
/** Linux allows a process 65,530 mappings, and V8 aborts if it gets none. */
const BLOCKS_MAX = 20_000
const RETURN_MS = 5000

/** The pause of a collection grows with the heap, and what a start leaves behind matters only beside a small one. */
const HEAP_OCTETS_MAX: number = 32 * 1024 * 1024

/** By then the first answers are given, and the first probes are made. */
const SETTLED_MS = 1500

/** From now on, regularly returns free memory to the system. glibc would keep what closed connections and ended threads have used. */
export async function keepReturningMemory(): Promise<void> {
  const libc = await loadLibc()
  if ('problem' in libc) return
  libc.mallopt(M_MMAP_THRESHOLD, BLOCK_OCTETS)
  libc.mallopt(M_MMAP_MAX, BLOCKS_MAX)
  setInterval(() => libc.malloc_trim(0), RETURN_MS).unref()
}

let collect: (() => void) | undefined

/**
 * Collects the garbage of the calling thread, which pauses for a millisecond or two for each megabyte of its heap. Unlike
 * `shrinkHeap`, it needs no event loop, and the heap keeps its size.
 */
export function collectGarbage(): void {
  if (collect === undefined) {
    // Only contexts that are made after this get the function. The flag stays, because another thread may be about to use it.
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc') as () => void
  }
  collect()
}

/**
 * Frees what loading the code has left in the heap of the calling thread, and gives the room back to the system: V8 by itself may
 * keep it for ever. The thread pauses for some milliseconds for each megabyte of its heap. Does nothing if the heap is large.
 * Node offers such a collection only through the inspector, which needs no port for this.
 */
export async function shrinkHeap(): Promise<void> {
  if (process.memoryUsage().heapUsed > HEAP_OCTETS_MAX) return
  try {
    const session = new (process.getBuiltinModule('node:inspector').Session)()
    session.connect()
    await new Promise((resolve) => session.post('HeapProfiler.collectGarbage', resolve))
    // V8 holds a lock while it calls back, and ending the session takes the same one.
    await setImmediate()
    session.disconnect()
  } catch {
    // Node may be built without the inspector, or not permitted to use it.
  }
}

/** Resolves when the start of the calling thread is over, and its heap is shrunk. Keeps no thread alive. */
export function shrinkHeapSoon(): Promise<void> {
  return new Promise((resolve) => setTimeout(() => resolve(shrinkHeap()), SETTLED_MS).unref())
}
