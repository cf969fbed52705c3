import { isAboutService, noticesOf } from '../../evidence/notice.ts'
import { WARM_MS } from '../../history.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from './init-fleet.ts'

/**
 * Judges promise C8, for a service whose first pool has only a burst of errors. Several failures in a row are a fall, which is judged
 * elsewhere.
 */
export function judgeBurst(world: World, { name, pools }: InitService, isManual: boolean): void {
  const [first] = pools
  const hasFallen = first!.some((address) => world.calledDown.has(`${name}/${world.layout.sites[0]}/${address}`))
  if (world.timeline.now < WARM_MS || hasFallen) return
  const page = noticesOf(world).find((notice) => isAboutService(notice, name))
  world.rule('C8 burst', brokenBy(page && `${name} had only a burst, but ${page.from.name} sends "${page.text}"`))
  if (!isManual) return
  const mover = world.servers.find((server) =>
    ask(world, server, name)?.addresses.some((address) => !first!.includes(address)),
  )
  world.rule('C8 burst', brokenBy(mover && `${name} had only a burst, but ${mover.name} fails it over`))
}
