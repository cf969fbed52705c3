import { noticesOf } from '../../evidence/notice.ts'
import { SETTLE_ALL_MS } from '../../evidence/truth.ts'
import { faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { brokenBy, type Line } from '../../ruling.ts'
import { formatGrayFailure, type GrayFailure } from '../../world/gray-failure.ts'
import { askNetworks } from '../../world/user.ts'
import { spellStep } from '../services/routine.ts'
import { addInitService, grayStep, type InitService, initFleet } from './init-fleet.ts'
import { judgeVantages } from './judge-vantages.ts'

const LOSS: GrayFailure = { effect: 'loss', share: 0.25 }
const FROM_ORD = [{ failover: ['ord', 'ams'] }]

/** Scenes in which clients must move on evidence, and only then, by name. Each gets a seed, and the time at which its trouble begins. */
export const EVIDENCE_SCENES: Readonly<Record<string, (seed: number, atMs: number) => SimulatedHistory>> = {
  'a lone server loses packets': (seed, atMs) => lossyVantage(seed, ['ams'], LOSS, atMs),
  'one of two servers drops new connections': (seed, atMs) =>
    lossyVantage(seed, ['ams', 'ord'], { effect: 'silence', share: 0.75 }, atMs),
  'a lone server that loses packets sees real failures': (seed, atMs) => {
    const history = initFleet(seed, 150_000, ['ams'], ['ams', 'ord'])
    const [dead, erring] = [1, 2, 3].map(() => addInitService(history, { policy: FROM_ORD }))
    const failsAt = atMs + 40_000
    history.steps.push(
      uplinkStep(LOSS, atMs),
      spellStep({ addresses: dead!.pools[1]!, condition: 'off', atMs: failsAt, forMs: 200_000 }),
      grayStep(erring!.pools[1]!, { effect: 'errors', share: 0.5 }, failsAt),
    )
    expectPools(history, 'C15 silence', dead!, [0], failsAt + 35_000)
    expectPools(history, 'C15 errors', erring!, [0], failsAt + 75_000)
    return history
  },
  'only its own vantage reaches one of two sites': (seed) => {
    const history = initFleet(seed, SETTLE_ALL_MS, ['ams', 'ord'])
    const service = addInitService(history)
    history.steps.push(faultStep({ kind: 'private', at: 'ord' }, 0))
    history.judges.push((world) => judgeVantages(world, service))
    return history
  },
  'the only vantage that reaches a site burns with it': (seed, atMs) => {
    const history = initFleet(seed, 40_000)
    const service = addInitService(history, { check: { vantages: 'reached' } })
    history.steps.push(faultStep({ kind: 'private', at: 'ams' }, 0), faultStep({ kind: 'burn', at: 'ams' }, atMs))
    expectPools(history, 'C9 lost', service, [1, 2], atMs + 20_000)
    return history
  },
  'an outage follows three restarts elsewhere': (seed, atMs) => {
    const history = initFleet(seed, 215_000)
    const service = addInitService(history)
    const [first, second, third] = service.pools
    const restarts = [0, 25_000, 60_000].map((afterMs) => ({ atMs: atMs + afterMs, forMs: 10_000 }))
    for (const addresses of [second!, third!])
      for (const restart of restarts) history.steps.push(spellStep({ addresses, condition: 'restarting', ...restart }))
    history.steps.push(spellStep({ addresses: first!, condition: 'off', atMs: atMs + 83_000, forMs: 15_000 }))
    expectPools(history, 'C11 outage', service, [0], atMs + 160_000)
    return history
  },
  'a deploy restarts each machine a second after the last': (seed, atMs) => {
    const history = initFleet(seed, 250_000)
    const service = addInitService(history, { sizes: [2, 1] })
    for (const deployAt of [0, 1, 2, 3, 4, 5].map((deploy) => atMs + 37_000 * deploy))
      for (const [i, address] of service.pools[0]!.entries())
        history.steps.push(
          spellStep({ addresses: [address], condition: 'restarting', atMs: deployAt + 11_000 * i, forMs: 10_000 }),
        )
    expectPools(history, 'C3 deploy', service, [0], WARM_MS)
    return history
  },
  'half of the requests fail for six seconds': (seed, atMs) => {
    const history = initFleet(seed, 40_000)
    for (let i = 0; i < 24; i++) {
      const service = addInitService(history, { sizes: [1, 1] })
      history.steps.push(grayStep(service.pools[0]!, { effect: 'errors', share: 0.5 }, atMs, 6000))
      expectPools(history, 'C8 short burst', service, [0], WARM_MS, true)
    }
    return history
  },
}

/** Builds a history of one of the EVIDENCE_SCENES. By default the seeds take them in turn. */
export function evidenceHistory(seed: number, name?: string): SimulatedHistory {
  const names = Object.keys(EVIDENCE_SCENES)
  const atMs = WARM_MS + new RandomStream(seed).between(0, 5000)
  const history = EVIDENCE_SCENES[name ?? names[seed % names.length]!]!(seed, atMs)
  return { ...history, endMs: WARM_MS + history.busyMs }
}

/** The uplink of ams has a failure, and the clients of three services prefer ord, which is healthy (C15). */
function lossyVantage(seed: number, vantages: readonly string[], failure: GrayFailure, atMs: number): SimulatedHistory {
  const history = initFleet(seed, 150_000, vantages, ['ams', 'ord'])
  Object.assign(history.settings.more, { notify: [{ url: 'http://pager.invalid/' }] })
  history.steps.push(uplinkStep(failure, atMs))
  for (let i = 0; i < 3; i++) expectPools(history, 'C15', addInitService(history, { policy: FROM_ORD }), [1], WARM_MS)
  history.judges.push((world) => {
    const notices = noticesOf(world)
    const page = notices.find(({ kind, subject }) => kind === 'site_down' && subject === 'ord')
    world.rule('C15 page', brokenBy(page && `ord is healthy, but ${page.from.name} sends "${page.text}"`))
    if (world.timeline.now < atMs + TOLD_MS) return
    const isTold = notices.some(({ kind, text }) => kind === 'path_unreliable' && text.includes('from vantage ams'))
    world.rule('C15 ticket', brokenBy(!isTold && 'all paths from ams lose packets, and no ticket says so'))
  })
  return history
}

const TOLD_MS = 120_000

function uplinkStep(failure: GrayFailure, atMs: number): HistoryStep {
  return {
    atMs,
    text: `the uplink of ams: ${formatGrayFailure(failure)}`,
    run: ({ network }) => void network.lossyUplinks.set('ams', failure),
  }
}

/**
 * Judges that from `fromMs` on, all servers give the clients of the first site only the pools at these positions. With `mayFall`, a service
 * is no longer judged once one of its endpoints has been called down.
 */
function expectPools(
  { judges }: SimulatedHistory,
  promise: Line,
  { name, pools }: InitService,
  positions: readonly number[],
  fromMs: number,
  mayFall = false,
): void {
  const allowed = positions.flatMap((position) => pools[position]!)
  judges.push((world) => {
    if (world.timeline.now < fromMs) return
    if (mayFall && world.calledDown.keys().some((id) => id.startsWith(`${name}/`))) return
    for (const server of world.servers) {
      const wrong = askNetworks(world, server, name)
        .flat()
        .find((address) => !allowed.includes(address))
      world.rule(
        promise,
        brokenBy(wrong && `${server.name} answers ${name} with ${wrong}, and not [${allowed.join(' ')}]`),
      )
    }
  })
}
