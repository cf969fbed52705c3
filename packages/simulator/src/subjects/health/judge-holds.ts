import { membersOf, onlyEpisode, quietMs, SETTLE_MS, tally } from '../../evidence/truth.ts'
import type { NetworkMember } from '../../layout.ts'
import { brokenBy, type Ruling } from '../../ruling.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { webAddresses } from '../services/static-services.ts'

/** Judges promise H14: after the repair of one fault, `held` waits for an operator at its first site if that was down, and at no other. */
export async function judgeHolds(world: World): Promise<void> {
  const { layout, network, timeline } = world
  const only = onlyEpisode(world)
  if (timeline.now % EVERY_MS !== 0 || network.episodes.every(({ to }) => to > timeline.now)) return
  if (only === undefined || only.to > timeline.now || quietMs(world) < AGREED_MS) {
    for (const _ of world.servers.flatMap(() => layout.sites)) world.rule('H14', only === undefined ? 'EH4' : 'EH1')
    return
  }
  const [during] = network.statesSince(only.from)
  // EH3: a process that starts has no vote yet. If all restart, none is outvoted by that.
  const steady = world.machines.flatMap(({ member, process }) => (process!.startedAt < only.from ? member : []))
  const isApart = (member: NetworkMember): boolean =>
    layout.servers.some(
      (other) => !layout.stores.some((store) => [member, other].every((from) => during!.reachesStore(from, store))),
    )
  const isUnopposed = steady.length === 0 && layout.servers.some(isApart)
  const wasSeenUp = (address: string): boolean =>
    [membersOf(world), ...(steady.length > 0 ? [steady] : [])].every(
      (voters) => tally(world, voters, address, during) === 'up',
    )
  const judgeHold = (address: string, isHeld: boolean, what: string): Ruling => {
    if (during!.isUp(address)) {
      if (!wasSeenUp(address)) return 'EH6'
      return isUnopposed ? 'EH7' : brokenBy(isHeld && `${what} is held, although most places saw it up throughout`)
    }
    // Behind a firewall, nobody sees it go down.
    if (network.episodes.length > 1) return 'EH4'
    const [first, ...later] = webAddresses(world)
    if (address !== first) {
      const isIdle = address === later.at(-1) || wasSeenUp(first!)
      return isIdle ? brokenBy(isHeld && `${what} is held, although no later tier took over`) : 'EH6'
    }
    if (!isHeld && !later.some(wasSeenUp)) return 'EH6'
    return only.to - only.from < SETTLE_MS ? 'EH1' : brokenBy(!isHeld && `${what} is not held, although it was down`)
  }
  for (const server of world.servers) {
    const overrides = (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides
    for (const [i, address] of overrides === undefined ? [] : webAddresses(world).entries()) {
      const pool = `held/${layout.sites[i]}`
      const isHeld = overrides!.some(({ target }) => target === pool)
      world.rule('H14', judgeHold(address, isHeld, `at ${server.name}, ${pool}`))
    }
  }
}

/** A server that could not ask the others has heard them by then. */
const AGREED_MS = 40_000
const EVERY_MS = 10_000
