import { namesService, noticesOf } from '../../evidence/notice.ts'
import { brokenBy } from '../../ruling.ts'
import { askNetworks } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { type Crowd, SURGE_AT } from './crowd.ts'
import type { InitService } from './init-fleet.ts'

/** Judges promise C11, for a crowd that its pools can serve together. The judge knows what fails for the users, and nothing of scores. */
export function judgeSharing(world: World, { name, crowd }: InitService & { readonly crowd: Crowd }): void {
  const sinceMs = world.timeline.now - SURGE_AT
  if (!ROUNDS_MS.includes(sinceMs)) return
  const failed = crowd.failedShare(sinceMs - WINDOW_MS)
  world.rule(
    'C11',
    brokenBy(failed > FAILED_MAX && `${Math.round(100 * failed)} % of the requests to ${name} still fail`),
  )
  if (sinceMs === ROUNDS_MS[0]) return
  const isAdvised = noticesOf(world).some((notice) => namesService(notice, name) && notice.text.includes('"capacity"'))
  world.rule('C11 page', brokenBy(!isAdvised && `no page recommends a capacity for ${name}`))
}

/** Judges promise C11, for the tiers of `failover`, and for a spare that fails without clients. */
export function judgeApart(world: World, { name, pools }: InitService): void {
  for (const server of world.servers) {
    const addresses = [...new Set(askNetworks(world, server, name).flat())]
    const isMixed = pools.filter((pool) => pool.some((address) => addresses.includes(address))).length > 1
    world.rule('C11 apart', brokenBy(isMixed && `${server.name} answers ${name} with [${addresses.join(' ')}]`))
  }
}

/** Judges promise C11, for a first pool that fails 40 % whatever its load. Its clients must stay at the spare, although that fails 15 %. */
export function judgeLesserFault(world: World, { name, crowd }: InitService & { readonly crowd: Crowd }): void {
  if (world.timeline.now - SURGE_AT !== ROUNDS_MS[0]) return
  const hasReturned = crowd.failedShare(WINDOW_MS) > 0.17
  world.rule('C11 apart', brokenBy(hasReturned && `clients of ${name} are back at a pool that fails without them`))
}

/** The times by which clients have settled after their first return to the overloaded pool, and after their second (EC11). */
export const ROUNDS_MS: readonly [number, number] = [330_000, 900_000]
const WINDOW_MS = 60_000
/** Without sharing, at least a sixth fails. */
const FAILED_MAX = 0.08
