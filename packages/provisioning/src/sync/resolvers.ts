import { formatFirst } from '@windrose/text'
import type { FleetMachine } from './survey.ts'

/** What resolvers learn of the name servers of one zone. */
export interface ZoneServers {
  readonly apex: string
  /** The host names, with their final dots, and the addresses that the parent gives. */
  readonly inParent: readonly string[]
  /** The same, with those that only the zone gives. */
  readonly anywhere: readonly string[]
  readonly ttl: number
  readonly problem?: string
}

/** Asks the DNS for the name servers of these zones. */
export type AskZones = (apexes: readonly string[]) => Promise<readonly ZoneServers[]>

/** Whether resolvers may still remember a removed server. */
export interface ResolverMemory {
  /** Why resolvers may still ask the server, and what to do. Undefined if they have forgotten it. */
  readonly reason: string | undefined
  /** The zones whose parents still name it, or cannot be asked. */
  readonly parents: readonly string[]
  /** The next value of `SyncProgress.forgottenAt`. */
  readonly forgottenAt: number | undefined
}

/** Nobody knows when a record was deleted, so its TTL counts from the first look that does not find it. */
export function judgeMemory(
  leaver: FleetMachine,
  zone: string,
  zones: readonly ZoneServers[],
  nowMs: number,
): ResolverMemory {
  const own = [`${leaver.name}.${zone}.`, ...(leaver.member.addresses ?? []).map(({ address }) => address)]
  const isIn = (words: readonly string[]): boolean => own.some((word) => words.includes(word))
  const parents = zones.flatMap(({ apex, inParent, problem }) => (isIn(inParent) || problem ? apex : []))
  const naming = zones.flatMap(({ apex, anywhere }) => (isIn(anywhere) ? apex : []))
  if (naming.length > 0) {
    const reason = `the NS records of ${formatFirst(naming, 3)} name it, in the parent or in the zone. Run this again when they are gone`
    return { parents, forgottenAt: undefined, reason }
  }
  const unasked = zones.find(({ problem }) => problem !== undefined)
  if (unasked !== undefined) {
    const advice = 'Try --resolver. Or, when no resolver asks it, run "systemctl disable --now windrose" there'
    return {
      parents,
      forgottenAt: leaver.forgottenAt,
      reason: `the name servers of ${unasked.apex} are unknown (${unasked.problem}). ${advice}`,
    }
  }
  const forgottenAt = leaver.forgottenAt ?? nowMs + 1000 * zones.reduce((max, { ttl }) => Math.max(max, ttl), 0)
  const reason = `resolvers may remember it until ${new Date(forgottenAt).toISOString().slice(0, 19)}Z. Run this again then`
  return { parents, forgottenAt, reason: nowMs < forgottenAt ? reason : undefined }
}
