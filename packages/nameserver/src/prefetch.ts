import { EdnsOption, Rtype } from '@windrose/dns'
import { findList, firstEntry, touchEntry } from '@windrose/ip'
import { likelySlot, likelyZone, NO_NODE, prefetchNodes, scanQname } from '@windrose/zone'
import type { PacketBatch, PrefetchState } from './prefetch-state.ts'
import type { Runtime } from './runtime.ts'
import { Body, bodyWord } from './static/body-image.ts'
import { HEADER_LENGTH } from './wire/parse-query.ts'

/**
 * Loads the data that the queries of a batch will need into the processor's caches, before the first of them is answered.
 *
 * With many names or clients, little of this data is cached, and one load from main memory takes about as long as all other work
 * on a query. A query needs several loads, and each depends on the one before. If queries were answered one by one, each would
 * wait for all of its loads. Here each loop does one step for all queries: the loads in a loop do not depend on each other, so
 * the processor runs about a dozen of them in parallel.
 *
 *   slot of the index ─▶ node ─▶ the client's entry in the trie, or the body ─▶ trie node, or octets
 *
 * This affects only speed, and its results are not used. It therefore assumes the usual packet: one question, and one OPT that
 * starts with the client subnet. What was read is stored, so that no compiler removes the reads. With small zones and maps, it
 * does nothing.
 */
export function prefetch(batch: PacketBatch, runtime: Runtime): void {
  if (runtime.prefetchState.isNeeded) readAhead(batch, runtime)
}

function readAhead(batch: PacketBatch, runtime: Runtime): void {
  const { zones, zoneBodies } = runtime
  const { services, maps } = runtime.snapshot
  const { world, surroundings } = maps[0] ?? NO_MAP
  const { next, lists, zoneNumbers, kinds, clients, families } = runtime.prefetchState
  const { count, octets } = batch
  for (let i = 0; i < count; i++) next[i] = glanceAt(batch, i, runtime)
  prefetchNodes(zones, zoneNumbers, next, count)
  let touched = 0
  for (let i = 0; i < count; i++) {
    const answer = next[i]!
    if (answer >= 0) {
      const hasMap = answer < services.length && services[answer]!.clientMap >= 0
      kinds[i] = hasMap ? THE_WORLD : NOTHING
      if (!hasMap) continue
      const family = families[i] === 4 ? 4 : 6
      next[i] = firstEntry(world, octets, clients[i]!, family)
      if (surroundings.length === 0) continue
      lists[i] = findList(surroundings, octets, clients[i]!, family)
      touched ^= maps[services[answer]!.clientMap]!.classOf[0]!
    } else {
      kinds[i] = answer === NO_NODE ? NOTHING : A_BODY
      if (answer !== NO_NODE) next[i] = bodyWord(zoneBodies.at(zoneNumbers[i]!), ~answer, Body.start)
    }
  }
  for (let i = 0; i < count; i++) {
    if (kinds[i] === THE_WORLD)
      touched ^= touchEntry(world, next[i]!) ^ (surroundings.length === 0 ? 0 : surroundings[lists[i]!]!)
    else if (kinds[i] === A_BODY) touched ^= zoneBodies.at(zoneNumbers[i]!).octets[next[i]!]!
  }
  runtime.prefetchState.touched = touched
}

const NO_MAP = { world: new Uint32Array(0), surroundings: new Uint32Array(0) }

/** What is read next. */
const NOTHING = 0
const THE_WORLD = 1
const A_BODY = 2

/** Notes the position of the client's address and the zone. Returns the slot of the name, or -1. */
function glanceAt(batch: PacketBatch, i: number, runtime: Runtime): number {
  const { prefetchState, zones } = runtime
  const { name } = prefetchState
  const start = batch.starts[i]! + HEADER_LENGTH
  const end = batch.starts[i]! + batch.lengths[i]!
  prefetchState.clients[i] = batch.sources[i]!
  prefetchState.families[i] = batch.families[i]!
  if (!scanQname(batch.view, start, end, name)) return -1
  noteSubnet(batch, i, start + name.length + QUESTION_REST, end, prefetchState)
  const zone = likelyZone(zones, name)
  prefetchState.zoneNumbers[i] = zone
  return zone < 0 ? -1 : likelySlot(zones, zone, name)
}

/** The octets of a question's type and class. */
const QUESTION_REST = 4
/** Octets from the start of an OPT to its first option, and from there to the address of a client subnet. */
const OPT_FIXED = 11
const SUBNET_ADDRESS = 8

function noteSubnet(batch: PacketBatch, i: number, opt: number, end: number, prefetchState: PrefetchState): void {
  const { octets } = batch
  const option = opt + OPT_FIXED
  // The trie lookup starts with the first two octets of the address.
  if (option + SUBNET_ADDRESS + 2 > end) return
  if (octets[opt + 2] !== Rtype.OPT || octets[option + 1] !== EdnsOption.CLIENT_SUBNET) return
  prefetchState.clients[i] = option + SUBNET_ADDRESS
  prefetchState.families[i] = octets[option + 5] === 1 ? 4 : 6
}
