import type { Family, Pool, Service } from '@windrose/steering'
import { healthInViews, packHealth } from '@windrose/steering'
import type { Side } from '../side.ts'
import type { SteeredPair } from './plan-names.ts'

/* Which pairs of services a plan must decide for, and for which families. */

const TYPES = [
  ['A', 'ipv4'],
  ['AAAA', 'ipv6'],
] as const

/** The types and families that at least one of the two services can answer. */
export function answerableFamilies(was: Service, is: Service): readonly (typeof TYPES)[number][] {
  return TYPES.filter(([, family]) => hasEndpointOfFamily(was, family) || hasEndpointOfFamily(is, family))
}

/** Whether a service, or one that is nested in it, has an endpoint of this family. */
export function hasEndpointOfFamily({ pools }: Service, family: Family): boolean {
  return pools.some(
    ({ endpoints, nested }) =>
      endpoints.some(({ kind }) => kind === family || kind === 'name') ||
      (nested !== undefined && hasEndpointOfFamily(nested.service, family)),
  )
}

/**
 * The distinct pairs of services, each with its part of the queries. Queries are counted by service, so its names are taken to have equal
 * parts of them.
 */
export function distinctPairs(pairs: readonly SteeredPair[]): { was: Service; is: Service; part: number }[] {
  const names = new Map<Service | undefined, number>()
  for (const { before } of pairs) names.set(before, (names.get(before) ?? 0) + 1)
  const distinct = new Map<string, { was: Service; is: Service; part: number }>()
  for (const { before: was, after: is } of pairs) {
    if (was === undefined || is === undefined) continue
    const key = `${was.index} ${is.index}`
    distinct.set(key, { was, is, part: (distinct.get(key)?.part ?? 0) + 1 / names.get(was)! })
  }
  return [...distinct.values()]
}

/** Whether any client may get another answer from `is` than from `was`. If not, there is no need to simulate them. */
export function canDiffer(before: Side, was: Service, after: Side, is: Service): boolean {
  const snapshotBefore = before.snapshot
  const other = after.snapshot
  if (snapshotBefore.maps[was.clientMap]?.key !== other.maps[is.clientMap]?.key) return true
  if (is.capacity === true && snapshotBefore.shares !== other.shares) return true
  return fingerprint(before, was) !== fingerprint(after, is)
}

/** All that a decision reads of a service, with verdicts in place of the indexes, which other services shift. */
function fingerprint(side: Side, { index: _, clientMap: __, pools, ...service }: Service): string {
  const fingerprints = pools.map((pool) => pool.site + poolFingerprint(side, pool))
  return JSON.stringify([service, side.snapshot.health.vantages]) + fingerprints.join()
}

/** A fingerprint of all that a decision reads of one pool, without the number of its site. */
export function poolFingerprint(side: Side, { site: _, endpoints, nested, ...pool }: Pool): string {
  const fingerprints = endpoints.map(({ index, target: _target, addressOf, ...rest }) => [
    rest,
    addressOf?.id,
    healthInViews(side.snapshot.health, index).map(packHealth),
  ])
  return (
    JSON.stringify([pool, fingerprints]) +
    (nested === undefined ? '' : nested.weight + fingerprint(side, nested.service))
  )
}
