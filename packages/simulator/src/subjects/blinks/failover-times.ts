import { beginHistory, formatTimelineTime, WARM_MS } from '../../history.ts'
import { play } from '../../play.ts'
import { RandomStream } from '../../random-stream.ts'
import { askWithTtl } from '../../world/user.ts'
import { addInitService } from '../gray/init-fleet.ts'
import { type BlinkScene, fleetOf } from './histories.ts'

/** How long clients get a primary that fails alone, with either kind of failback. Each line has the means of SEEDS histories. */
export async function* formatFailoverTimes(seed: number): AsyncGenerator<string> {
  for (const vantages of [3, 1]) {
    for (const { text, ...failure } of FAILURES) {
      for (const failback of ['auto', 'manual']) {
        const all: Times[] = []
        for (let i = 0; i < SEEDS; i++) all.push(await measure(seed + i, failback, { vantages, ...failure }))
        const mean = (key: keyof Times): string =>
          formatTimelineTime(all.reduce((sum, times) => sum + times[key], 0) / SEEDS)
        yield `vantages ${vantages}, ${text}, ${failback}: answered for ${mean('answeredMs')}, cached for ${mean('cachedMs')}`
      }
    }
  }
}

const SEEDS = 10
const FAILURES = [
  { text: 'errors', condition: 'erring', blinksMs: [] },
  { text: 'silence', condition: 'off', blinksMs: [] },
  { text: 'errors after a shared blink', condition: 'erring', blinksMs: [6000] },
] as const

/** From the moment at which only the primary fails. */
interface Times {
  answeredMs: number
  cachedMs: number
}

async function measure(seed: number, failback: string, scene: BlinkScene): Promise<Times> {
  const [blinkMs = 0] = scene.blinksMs
  const atMs = 2 * WARM_MS + new RandomStream(seed).between(0, 10_000)
  const history = beginHistory(seed, fleetOf(scene.vantages), 0)
  const { name, pools } = addInitService(history, { policy: [{ failover: { failback } }], sizes: [1, 1] })
  const [primary, standby] = pools.flat()
  history.steps.push({
    atMs,
    text: 'the primary fails',
    run: ({ network: { origins } }) => {
      origins.set(primary!, scene.condition)
      origins.set(standby!, scene.condition, blinkMs)
    },
  })
  const times: Times = { answeredMs: 0, cachedMs: 0 }
  history.judges.push((world) => {
    for (const answer of world.servers.map((server) => askWithTtl(world, server, name, 'ams'))) {
      if (!answer?.addresses.includes(primary!)) continue
      times.answeredMs = world.timeline.now - atMs - blinkMs
      times.cachedMs = Math.max(times.cachedMs, times.answeredMs + 1000 * answer.ttlSeconds)
    }
  })
  const { breach } = await play(history)
  if (breach !== undefined) throw new Error(`seed ${seed}: ${breach.text}`)
  return times
}
