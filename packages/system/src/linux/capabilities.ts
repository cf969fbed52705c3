import type { Libc } from './libc.ts'

/** Numbers of capabilities(7). */
export const Capability = { netAdmin: 12, netRaw: 13, ipcLock: 14, perfmon: 38, bpf: 39 } as const

/** Whether the calling thread may use a capability. */
export function hasCapability(libc: Libc, capability: number): boolean {
  return (readSets(libc)[wordOf(capability) + PERMITTED]! & bitOf(capability)) !== 0
}

/**
 * Takes capabilities from the calling thread, and from every program that it executes. Other threads keep theirs. Returns whether
 * that worked.
 */
export function dropCapabilities(libc: Libc, capabilities: readonly number[]): boolean {
  const sets = readSets(libc)
  for (const capability of capabilities) {
    // Root would regain it from the bounding set. Other users may not change that set, and gain nothing from it.
    libc.prctl(PR_CAPBSET_DROP, BigInt(capability))
    // The ambient set follows these.
    for (let set = 0; set < SETS; set++) sets[wordOf(capability) + set]! &= ~bitOf(capability)
  }
  return libc.capset(Uint32Array.of(VERSION_3, 0), sets) === 0
}

const VERSION_3 = 0x2008_0522
const PR_CAPBSET_DROP = 24
/** The words of capget(2): effective, permitted and inheritable for the first 32 capabilities, then for the others. */
const SETS = 3
const PERMITTED = 1

function readSets(libc: Libc): Uint32Array {
  const sets = new Uint32Array(2 * SETS)
  libc.capget(Uint32Array.of(VERSION_3, 0), sets)
  return sets
}

function wordOf(capability: number): number {
  return SETS * (capability >> 5)
}

function bitOf(capability: number): number {
  return 1 << (capability & 31)
}
