import type { DrainBody, OverrideMadeBody } from '@windrose/api'
import type { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { call, type Request, type Response } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { Cluster } from './cluster.ts'

/** One thing that happens to a cluster. It is over after ACT_MS. */
type Act = (world: World, cluster: Cluster, draw: RandomStream) => unknown

/** How long one act may take. */
export const ACT_MS = 240_000

/** What may happen to a cluster, by name. */
export const ACTS: Readonly<Record<string, Act>> = {
  'switches over twice': async (world, cluster, draw) => {
    for (let i = 0; i < 2; i++) {
      const successor = cluster.passiveAt(draw.between(0, 3))
      cluster.elect(world, undefined)
      await world.timeline.sleep(draw.pick([0, 1000, 8000]))
      cluster.elect(world, successor)
      await world.timeline.sleep(draw.between(90_000, 110_000))
    }
  },
  'has its active machine drained': async (world, cluster) => {
    cluster.busyUntil = world.timeline.now + 60_000
    const body = { target: cluster.idOf(cluster.active!), reason: 'work' }
    const deploy = await send(world, { method: 'POST', path: 'deploys', body })
    world.rule(
      'C12 refuge',
      brokenBy(deploy.status !== 409 && `the deploy of the active machine gets ${deploy.status}`),
    )
    const drain = await send<OverrideMadeBody>(world, {
      method: 'POST',
      path: 'overrides',
      body: { ...body, action: 'drain' },
    })
    await world.timeline.sleep(30_000)
    await send(world, { method: 'DELETE', path: `overrides/${drain.body.override.id}` })
  },
  'has a passive machine deployed': async (world, cluster, draw) => {
    const { timeline, network } = world
    const machine = cluster.passiveAt(draw.between(0, 3))
    const isOwnPool =
      machine.site !== cluster.active!.site && cluster.machines.filter(({ site }) => site === machine.site).length === 1
    cluster.busyUntil = timeline.now + 150_000
    const body = { target: isOwnPool ? `${cluster.name}/${machine.site}` : cluster.idOf(machine), reason: 'release' }
    const made = await send<OverrideMadeBody>(world, { method: 'POST', path: 'deploys', body })
    world.rule(
      'C12 deploy',
      brokenBy(made.status !== 201 && `the deploy of ${body.target} gets ${JSON.stringify(made.body)}`),
    )
    if (made.status !== 201) return
    const { id } = made.body.override
    const isSick = async (): Promise<boolean> =>
      (await send<DrainBody>(world, { method: 'GET', path: `drains/${id}` })).body.sick.length > 0
    network.origins.set(machine.address, 'restarting', 50_000)
    await timeline.sleep(48_000)
    world.rule(
      'C12 deploy',
      brokenBy(!(await isSick()) && `the deploy of ${body.target} does not wait for its restart`),
    )
    await timeline.sleep(80_000)
    world.rule('C12 deploy', brokenBy((await isSick()) && `the deploy of ${body.target} does not end`))
    await send(world, { method: 'DELETE', path: `overrides/${id}` })
  },
  'loses a passive machine': async (world, cluster, draw) => {
    const machine = cluster.passiveAt(draw.between(0, 3))
    if (cluster.harm === 'none') cluster.harm = 'idle'
    cluster.busyUntil = world.timeline.now + ACT_MS - 10_000
    world.network.origins.set(machine.address, draw.pick(['off', 'erring'] as const), 80_000)
    await world.timeline.sleep(70_000)
    const id = cluster.idOf(machine)
    world.rule('C12 death', brokenBy(!world.calledDown.has(id) && `nobody has noticed the death of ${id}`))
  },
  'has no active machine': async (world, cluster, draw) => {
    const successor = cluster.passiveAt(draw.between(0, 3))
    cluster.harm = 'outage'
    cluster.busyUntil = world.timeline.now + ACT_MS - 10_000
    cluster.elect(world, undefined)
    await world.timeline.sleep(110_000)
    cluster.elect(world, successor)
  },
  'is watched by a server that restarts': async (world, _, draw) => {
    const end = world.begin({ kind: draw.pick(['killed', 'stopped'] as const), at: draw.pick(world.servers).name })
    await world.timeline.sleep(draw.pick([2000, 20_000]))
    end()
  },
}

/** Sends a request to the control API. No fault overlaps with a request, so each gets a response. */
export async function send<Body>(world: World, request: Request): Promise<Response<Body>> {
  return (await call<Body>(world, world.servers[0]!, { ...request, waitMs: 30_000 }))!
}
