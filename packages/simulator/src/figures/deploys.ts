import { WARM_MS } from '../history.ts'
import { addInitService, initFleet } from '../subjects/gray/init-fleet.ts'
import { RESTART_MS, release, runJob, TIMEOUT_MS } from '../subjects/pipelines/runner.ts'
import { formatSpread, playForPages } from './moves.ts'

interface Scene {
  /** The share of the requests that the new release fails. */
  readonly share: number
  readonly endpoints?: number
  readonly sites?: readonly string[]
  /** What differs from the default check. */
  readonly check?: object
}

const PLAIN = { fall: 3, when_unreliable: 'note' }
const SLOW = { interval: '30s', fast_interval: '1s', down_after: '2s' }

const SCENES: Readonly<Record<string, Scene>> = {
  '30 % errors': { share: 0.3 },
  '30 % errors, two vantages': { share: 0.3, sites: ['ams', 'ord'] },
  '30 % errors, an interval of 10 s without quick samples': { share: 0.3, check: { ...PLAIN, interval: '10s' } },
  '30 % errors, 30 endpoints, an interval of 30 s': { share: 0.3, endpoints: 30, check: SLOW },
  '15 % errors': { share: 0.15 },
  'no errors': { share: 0 },
  '1 % errors': { share: 0.01 },
  '1 % errors, 100 endpoints': { share: 0.01, endpoints: 100 },
  '1 % errors, an interval of 30 s': { share: 0.01, check: SLOW },
  '1 % errors, an interval of 30 s without quick samples': { share: 0.01, check: { ...PLAIN, interval: '30s' } },
}

/** Measures how many of twenty releases pass their first site, and how long after their commands. */
export async function* deployFigures(seed: number): AsyncGenerator<string> {
  for (const [name, { share, endpoints = 1, sites, check = {} }] of Object.entries(SCENES)) {
    const history = initFleet(seed, 2 * TIMEOUT_MS, sites)
    const seconds: number[] = []
    let running = RELEASES
    for (let i = 0; i < RELEASES; i++) {
      const service = addInitService(history, { sizes: [endpoints, 1], check })
      history.steps.push({
        atMs: 2 * WARM_MS + 730 * i,
        text: `${service.name} gets a release with ${name}`,
        run: async (world) => {
          let endedAt = 0
          const command = (): Promise<void> => {
            endedAt = world.timeline.now + RESTART_MS
            return release(world, service.pools[0]!, share)()
          }
          const { failure, hasRun } = await runJob(world, { target: `${service.name}/ams`, server: 'ns1', command })
          if (!hasRun) world.fail(`${failure}`)
          if (failure === undefined) seconds.push(Math.round((world.timeline.now - endedAt) / 1000))
          if (--running === 0) history.endMs = world.timeline.now
        },
      })
    }
    await playForPages(history)
    yield `${name}: ${seconds.length} of ${RELEASES} releases pass${seconds.length === 0 ? '' : `, after their commands: ${formatSpread(seconds, ' s')}`}`
  }
}

const RELEASES = 20
