import { Rtype } from '@windrose/dns'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { resolve } from '../../world/resolver.ts'
import { call, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { editionAt, renamedIn } from './editions.ts'

/**
 * Adds the service `store`, which most editions rename, and `twin`, which has the same primary. Somebody takes the primary of `store`
 * out at some time, under the name that the asked server has. It judges R6.
 */
export function addRenames({ layout, settings, steps, judges, busyMs }: SimulatedHistory, draw: RandomStream): void {
  const [site, other] = layout.sites as [string, string]
  const primary = addressAt(layout, site, SUBNET, HOST)
  const standby = addressAt(layout, other, SUBNET, HOST)
  for (const name of [renamedIn(0), 'twin'])
    settings.services[name] = { policy: 'failover', pools: { [site]: [primary], [other]: [standby] } }
  Object.assign(settings.zone.steer, { store: renamedIn(0), twin: 'twin' })
  const action = draw.pick(['drain', 'down'])
  const { name } = draw.pick(layout.servers)
  const rest = draw.pick([site, `${site}/${primary}`])
  steps.push({
    atMs: draw.pick([6000, WARM_MS + draw.between(0, busyMs)]),
    text: `the primary of store gets a ${action}, at ${name}`,
    run: (world) => {
      const server = world.server(name)
      const body = { target: `${renamedIn(editionAt(server) ?? 0)}/${rest}`, action, reason: REASON }
      return call(world, server, { method: 'POST', path: 'overrides', body })
    },
  })

  /** The processes that have had the override. Nobody ends it. */
  const informed = new WeakSet<object>()
  async function judgeName(world: World, server: ServerMachine): Promise<void> {
    const process = server.process
    const edition = editionAt(server)
    const overrides = (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides
    const shown = overrides?.find(({ reason }) => reason === REASON)?.target
    if (shown === undefined || edition === undefined || edition !== editionAt(server) || process !== server.process)
      return
    informed.add(process!)
    const isWrong = shown !== `${renamedIn(edition)}/${rest}`
    world.rule('R6', brokenBy(isWrong && `in edition ${edition}, ${server.name} shows the ${action} at ${shown}`))
  }
  judges.push(async (world) => {
    for (const server of world.servers) {
      if (world.timeline.now % EVERY_MS === 0) await judgeName(world, server)
      if (!server.process || !informed.has(server.process)) continue
      const answers = (label: string, address: string): boolean =>
        resolve(server, label, Rtype.A)?.records.some((record) => record.split(' ').includes(address)) === true
      const flaw =
        (answers('store', primary) && `${server.name} answers with the primary of store despite its ${action}`) ||
        (answers('twin', standby) && `the ${action} of store has reached twin at ${server.name}`)
      world.rule('R6', brokenBy(flaw))
    }
  })
}

const SUBNET = 71
const HOST = 50
const REASON = 'old data'
const EVERY_MS = 2000
