import { formatSpan } from '@windrose/text'
import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { STATE_DIR } from '../../host/machine.ts'
import type { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import { call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { Machines } from './machines.ts'
import { addPool, drawPoolOptions, FIRST_MS } from './pool.ts'

const DAY_MS = 86_400_000

/** Adds a step in which all machines are stopped, and start again so many days later. */
export function passDays({ steps }: SimulatedHistory, atMs: number, days: number): void {
  steps.push({
    atMs,
    text: `the fleet is switched off for ${formatSpan(days * DAY_MS)}`,
    run: (world) => {
      const stops = world.machines.map(({ name }) => world.begin({ kind: 'stopped', at: name }))
      world.timeline.after(OFF_MS, () => {
        const end = world.begin({ kind: 'days', at: FLEET, skewMs: days * DAY_MS })
        world.timeline.after(OFF_MS, () => {
          for (const stop of [end, ...stops]) stop()
        })
      })
    },
  })
}

const OFF_MS = 2000

/**
 * Adds churn to a history. Many machines come and go. S9: when their removal need no longer be remembered, they take no room on disks and
 * in stores.
 */
export function addChurn(history: SimulatedHistory, atMs: number, isLeased: boolean): void {
  const { layout, steps, judges } = history
  const { name, site, living } = addPool(history, 'churn', { site: layout.sites[0]! })
  let before: ReadonlyMap<string, number> | undefined
  steps.push({
    atMs,
    text: `${CHURN} machines of ${name} register, and ${isLeased ? 'their leases end' : 'remove themselves'}`,
    run: async (world) => {
      if (world.network.episodes.length > 0) return
      const sizes = sizesOf(world)
      const comeAndGo = async (host: number): Promise<boolean> => {
        const path = `services/${name}/pools/${site}/endpoints/${living[0]!.replace(/\d+$/, `${host}`)}`
        const request = { path, token: name, body: isLeased ? { for: '2s' } : {} }
        await call(world, world.servers[0]!, { ...request, method: 'PUT' })
        return isLeased || (await call(world, world.servers[0]!, { ...request, method: 'DELETE' }))?.status === 200
      }
      await Promise.all(Array.from({ length: CHURN }, (_, host) => comeAndGo(host + 1)))
      await world.timeline.sleep(ENDED_MS)
      if (world.network.episodes.length === 0) before = sizes
    },
  })
  judges.push((world) => {
    const { network, timeline } = world
    if (before === undefined || timeline.now < history.endMs) return
    // Daily work may add a day.
    const isRemembered = network.skippedMs < (isLeased ? 4 : 32) * DAY_MS
    const exception = isRemembered ? 'ES15' : network.faultsWithin(CALM_MS).length > 0 && 'ES1'
    for (const [place, octets] of sizesOf(world)) {
      const grown = octets - (before.get(place) ?? 0)
      const flaw =
        grown > GROWTH_OCTETS && `${place} has grown by ${grown} octets, although the machines of ${name} are long gone`
      world.rule('S9', exception || brokenBy(flaw))
    }
  })
}

const CHURN = 250
const ENDED_MS = 8000
const CALM_MS = 40_000
/** For all else that happens in a history. To remember one of the machines takes more than 150 octets. */
const GROWTH_OCTETS = 30_000

function sizesOf({ servers, stores }: World): ReadonlyMap<string, number> {
  // The history is a week's record by design, with limits of its own.
  const disks = servers.flatMap(({ name, files }) =>
    [...files.copy(STATE_DIR)].flatMap(([path, { content }]): [string, number][] =>
      path.includes('/history/') ? [] : [[`${path} of ${name}`, content.length]],
    ),
  )
  return new Map([...disks, ...stores.map(({ member, octets }): [string, number] => [member.name, octets])])
}

/**
 * Adds the passing of days to a history. Days pass in the second half of the busy time, after the backup. The fleet then runs a while
 * before a server is restored.
 */
export function drawDays(history: SimulatedHistory, draw: RandomStream): void {
  const { busyMs, layout, steps } = history
  const atMs = WARM_MS + draw.between(0.6 * busyMs, busyMs - 25_000 + 1000)
  passDays(history, atMs, draw.pick([2, 4, 32, 32]))
  // The backup has a machine that is gone when the days pass.
  const machines = new Machines(history, drawPoolOptions(history, draw), draw.pick([undefined, undefined, 12_000]))
  machines.register(FIRST_MS, 0, draw.pick(layout.servers).name)
  machines.remove(atMs - 6000, 0, draw.pick(layout.servers).name)
  if (draw.chance(0.3)) addChurn(history, WARM_MS / 2, draw.chance(0.5))
  if (draw.chance(0.7))
    steps.push(faultStep({ kind: 'restored', at: draw.pick(layout.servers).name }, atMs + 20_000, 3000))
}
