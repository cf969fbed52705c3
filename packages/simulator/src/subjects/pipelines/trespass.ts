import type { OverrideMadeBody } from '@windrose/api'
import type { HistoryStep } from '../../history.ts'
import { brokenBy } from '../../ruling.ts'
import { ask, call, type Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addressOf, TEAM, UNCHECKED } from './team.ts'

/** Returns a step in which the platform drains an endpoint of the team, which then tries each way to get it back (T6). */
export function trespassStep(atMs: number, name: string): HistoryStep {
  const run = async (world: World): Promise<void> => {
    const server = world.server(name)
    const site = world.layout.sites[0]!
    const { process } = server
    const address = addressOf(world.layout, site, UNCHECKED.hosts[0])
    const target = `${UNCHECKED.service}/${site}/${address}`
    const set = (action: string, what = target): Request => ({
      method: 'POST',
      path: 'overrides',
      body: { target: what, action, reason: 'repairs' },
    })
    const clear = (what: string): Request => ({ method: 'DELETE', path: `overrides/${what}` })
    const made = await call<OverrideMadeBody>(world, server, set('drain'))
    if (made?.status !== 201) return
    const requests = [clear(made.body.override.id), set('drain'), clear(target), set('up')]
    // At last the team drains its whole service, so that one of the drains has to give way.
    for (const request of [...requests, set('drain', `service:${UNCHECKED.service}`)]) {
      await call(world, server, { ...request, token: TEAM })
      const answer = ask(world, server, UNCHECKED.label)
      // The subject `instructions` judges what outlasts a restart.
      if (answer === undefined || server.process !== process) return
      world.rule(
        'T6',
        brokenBy(
          answer.addresses.includes(address) &&
            `the team's ${request.method} ${request.path} defeats the platform's drain`,
        ),
      )
    }
  }
  return { atMs, text: `the platform drains an endpoint at ${name}, and ${TEAM} tries to end that`, run }
}
