import type { Subject } from '../../history.ts'
import { addressAt } from '../../world/layout.ts'
import { ask, printAnswer } from '../../world/user.ts'

/** A service with one endpoint at each site. */
export const HEALTH: Subject = {
  name: 'health',
  share: 1,
  fears: ['burn', 'dead', 'cut', 'link', 'isolated', 'killed', 'starved', 'liar'],
  add: ({ layout, settings, addresses, judges }) => {
    const own = layout.sites.map((site) => addressAt(layout, site, 0, 1))
    for (const address of own) addresses.push(address)
    const pools = Object.fromEntries(layout.sites.map((site, i) => [site, [own[i]]]))
    settings.services['web'] = { policy: 'all', checks: ['tcp'], on_all_down: 'servfail', pools }
    settings.zone.steer['web'] = 'web'
    judges.push((world) => {
      if (world.network.episodes.length > 0) return
      for (const server of world.servers) {
        const answer = ask(world, server, 'web')
        if (answer === undefined || answer.addresses.length === own.length) continue
        world.breach('calm', `${server.name} answers ${printAnswer(answer)} although nothing has happened`)
      }
    })
  },
}
