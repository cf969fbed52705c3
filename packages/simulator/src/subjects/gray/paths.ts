import { noticesOf } from '../../evidence/notice.ts'
import { returnMs } from '../../evidence/truth.ts'
import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import type { GrayFailure } from '../../world/gray-failure.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addInitService, grayStep, type InitService, initFleet } from './init-fleet.ts'

/** What happens to two sites with a server each, and how many of their pools it hits. */
const SCENES: Readonly<Record<SceneName, { failure: GrayFailure; pools: number; forMs: number }>> = {
  'an uplink loses packets': { failure: { effect: 'loss', share: 0.25 }, pools: 2, forMs: 200_000 },
  'the servers also lose each other': { failure: { effect: 'loss', share: 0.25 }, pools: 2, forMs: 200_000 },
  'both see errors': { failure: { effect: 'errors', share: 0.3 }, pools: 1, forMs: 60_000 },
  'a burst of loss': { failure: { effect: 'loss', share: 0.25 }, pools: 2, forMs: 10_000 },
}

type SceneName = 'an uplink loses packets' | 'the servers also lose each other' | 'both see errors' | 'a burst of loss'

/**
 * Builds a history for promise C8 with two vantages: a path that keeps losing packets is one ticket, and moves nobody. No other fault is
 * blamed on a path.
 */
export function pathHistory(
  seed: number,
  name: SceneName = new RandomStream(seed).pick(Object.keys(SCENES) as SceneName[]),
): SimulatedHistory {
  const { failure, pools, forMs } = SCENES[name]
  const history = initFleet(seed, forMs, ['ams', 'ord'])
  Object.assign(history.settings.more, { notify: [{ url: 'http://pager.invalid/' }] })
  const services = Array.from({ length: SERVICES }, () => addInitService(history, { policy: 'failover' }))
  history.steps.push(
    grayStep(
      services.flatMap((service) => service.pools.slice(0, pools).flat()),
      failure,
      WARM_MS,
      forMs,
    ),
  )
  if (name === 'the servers also lose each other')
    for (let atMs = WARM_MS + 10_000; atMs < WARM_MS + forMs; atMs += 30_000)
      history.steps.push(faultStep({ kind: 'storeless', at: FLEET }, atMs, 12_000))
  const isLossy = failure.effect === 'loss' && forMs > TOLD_MS
  const endMs = WARM_MS + forMs + returnMs(5000) + 30_000
  history.judges.push((world) => {
    judgeTickets(world, isLossy, WARM_MS + forMs, endMs)
    if (failure.effect === 'loss') for (const service of services) judgeCalm(world, service)
  })
  return { ...history, endMs }
}

function judgeTickets(world: World, isLossy: boolean, repairedAt: number, endMs: number): void {
  const { now } = world.timeline
  const tickets = noticesOf(world).filter(({ kind }) => kind === 'path_unreliable')
  const isOpen = tickets.at(-1)?.status === 'down'
  if (!isLossy)
    world.rule('C8 path', brokenBy(tickets[0] && `no path keeps failing, but a ticket says "${tickets[0].text}"`))
  else if (now >= endMs)
    world.rule('C8 path', brokenBy(isOpen && 'the path has long been repaired, but its ticket is open'))
  else if (now >= WARM_MS + TOLD_MS && now <= repairedAt) {
    world.rule('C8 path', brokenBy(!isOpen && 'the path between the sites loses packets, and no open ticket says so'))
    world.rule(
      'C8 path',
      brokenBy(tickets.some(({ status }) => status === 'up') && 'the ticket was resolved while the loss went on'),
    )
  }
}

/** Several failures in a row are a fall, and a tie is down. That is judged elsewhere. */
function judgeCalm(world: World, { name, pools }: InitService): void {
  if (world.timeline.now < WARM_MS || world.calledDown.keys().some((id) => id.startsWith(`${name}/`))) return
  const mover = world.servers.find((server) =>
    ask(world, server, name)?.addresses.some((address) => !pools[0]!.includes(address)),
  )
  world.rule(
    'C8 tie',
    brokenBy(mover && `${mover.name} moves the clients of ${name}, although only one vantage sees failures`),
  )
  const page = noticesOf(world).find(({ severity }) => severity === 'page' && world.calledDown.size === 0)
  world.rule('C8 tie', brokenBy(page && `nothing was down, but ${page.from.name} sends "${page.text}"`))
}

const SERVICES = 3
const TOLD_MS = 150_000
