import { quietMs, readServerStatus, SETTLE_ALL_MS } from '../../evidence/truth.ts'
import { siteOf } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from './init-fleet.ts'

/**
 * Judges promise C9, behind firewalls that have always been there. `named` are the vantages of the check, if it has that key. Each pool has
 * one address, which at least its own site reaches.
 */
export async function judgeVantages(
  world: World,
  { name, pools }: InitService,
  named?: readonly string[],
): Promise<void> {
  const { network, layout, timeline } = world
  if (timeline.now % EVERY_MS !== 0 || quietMs(world) < SETTLE_ALL_MS) return
  const voters = layout.servers.filter(({ site }) => named?.includes(site) ?? true)
  const shareAt = (address: string): number => {
    const counting = voters.filter(({ site }) => named !== undefined || site !== siteOf(layout, address))
    return counting.filter((voter) => network.probe(voter, address) === 'success').length / counting.length
  }
  const reached = pools.flat().filter((address) => shareAt(address) > 0.5)
  for (const server of world.servers) {
    const notes = named === undefined ? ((await readServerStatus(world, server))!.notes ?? []) : []
    for (const [i, address] of pools.flat().entries()) {
      const isAnswered = ask(world, server, name, layout.sites[i])!.addresses.includes(address)
      const gives = `${server.name} ${isAnswered ? 'gives' : 'withholds'} ${address} of ${name}`
      if (named === undefined) {
        const ranksLower = shareAt(address) < 0.5 && reached.length > 0
        const wrong = `${gives}, although most outside vantages reach [${reached.join(' ')}]`
        world.rule('C9 unnamed', brokenBy(isAnswered === ranksLower && wrong))
        const hasNote = notes.some(({ message }) => message.includes(address))
        const flaw = `${gives}, which ${100 * shareAt(address)} % of the outside vantages reach, and has ${hasNote ? 'a' : 'no'} note`
        world.rule('C9 note', brokenBy(hasNote !== shareAt(address) < 0.5 && flaw))
      } else if (reached.length > 0) {
        const flaw = `${gives}, although most of [${named.join(' ')}] reach [${reached.join(' ')}]`
        world.rule('C9', brokenBy(isAnswered !== reached.includes(address) && flaw))
      }
    }
  }
}

const EVERY_MS = 4000
