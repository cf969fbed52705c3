import { ROUND_MS } from '../../evidence/truth.ts'
import { faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { type FleetLayout, layoutOf } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import { ask } from '../../world/user.ts'
import { addLeased } from '../services/static-services.ts'
import { healthHistory, lasting, MIDDLE_MS } from './histories.ts'
import { ALL_STORES, addLoss } from './judge-survival.ts'
import { crashStep, registerStep, restartAllStep } from './steps.ts'

const TWO = layoutOf(['ams', 'ord'])
const THREE = layoutOf(['ams', 'ord', 'sin'])
const LINK = lasting({ kind: 'link', at: 'ams', to: 'ord' })
const BURN = lasting({ kind: 'burn', at: 'ams' })

function written(layout: FleetLayout, ...steps: readonly HistoryStep[]): () => SimulatedHistory {
  return () => healthHistory(1, layout, steps)
}

/** Histories that once broke a promise of health. Each name continues "every promise holds when". */
export const WRITTEN: Readonly<Record<string, () => SimulatedHistory>> = {
  'nobody can run a check': written(THREE, lasting({ kind: 'unprobed', at: 'ams' })),
  'the only witness burns': written(TWO, faultStep({ kind: 'private', at: 'ams' }, 0), BURN),
  'the link between two sites returns': written(TWO, LINK),
  'two sites doubt each other': written(layoutOf(['ams', 'ord'], { stores: ['cloud'] }), LINK),
  'the uplink of a server fails': written(THREE, lasting({ kind: 'uplink', at: 'ns1' })),
  'a server restarts while its uplink is away': written(
    TWO,
    lasting({ kind: 'uplink', at: 'ns1' }),
    restartAllStep(MIDDLE_MS),
  ),
  'a server returns with a verdict that nobody votes for any more': written(
    TWO,
    faultStep({ kind: 'isolated', at: 'ams' }, WARM_MS, 20_000),
    faultStep({ kind: 'uplink', at: 'ns2' }, WARM_MS + 1400, 60_000),
  ),
  'an isolated server restarts just before the repair': written(
    THREE,
    lasting({ kind: 'isolated', at: 'ord' }, 36_000),
    crashStep('ns2', WARM_MS + 30_000),
  ),
  'a minority holds pools': written(THREE, lasting({ kind: 'isolated', at: 'sin' })),
  'one of two sites burns and is held': written(TWO, BURN),
  'a server is killed just after a verdict': written(TWO, BURN, crashStep('ns2', WARM_MS + 10_000)),
  'a server returns before its endpoint': written(
    TWO,
    lasting({ kind: 'burn', at: 'ams' }, 30_000),
    lasting({ kind: 'dead', at: 'ams' }),
  ),
  'one of two sites fails while the control servers are blocked': written(
    TWO,
    lasting({ kind: 'control', at: FLEET }),
    lasting({ kind: 'dead', at: 'ord' }),
  ),
  'a clock is ahead': written(THREE, lasting({ kind: 'clock', at: 'ns1', skewMs: 2 * 86_400_000 })),
  'only a starved server sees that a site is unreachable': () =>
    healthHistory(
      1,
      TWO,
      [lasting({ kind: 'starved', at: 'ns2' }, 110_000), lasting({ kind: 'edge', at: 'ams' }, 110_000)],
      110_000,
    ),
  'a server loses power just after it has sent a notice': written(
    TWO,
    BURN,
    faultStep({ kind: 'burn', at: 'ord' }, WARM_MS + 13_000, 49_000),
  ),
  'all restart while one server cannot probe other sites': written(
    THREE,
    lasting({ kind: 'deaf', at: 'ns3' }),
    restartAllStep(MIDDLE_MS),
  ),
  'the lease of a dead machine ends': () => {
    const history = written(TWO)()
    const address = addLeased(history, 'ams')
    history.steps.push(registerStep(address, 5000), lasting({ kind: 'sick', at: address }))
    return history
  },
  'all stores are lost while another server sees only dead endpoints': () => {
    const history = written(
      THREE,
      faultStep({ kind: 'dead', at: 'sin' }, WARM_MS),
      faultStep({ kind: 'liar', at: 'ns3' }, WARM_MS),
    )()
    addLoss(history, 'ns1', ALL_STORES)
    return history
  },
  'all stores are lost while only its own server reaches a site': () => {
    const history = written(TWO, faultStep({ kind: 'edge', at: 'ord' }, WARM_MS))()
    const pools = { ord: ['10.2.0.1'], ams: ['10.1.0.1'] }
    history.settings.services['first'] = { policy: 'failover', checks: ['tcp'], pools }
    history.settings.zone.steer['first'] = 'first'
    addLoss(history, 'ns2', ALL_STORES)
    return history
  },
  'a site closes to the outside while the only other server is installed again': () => {
    const history = written(
      TWO,
      faultStep({ kind: 'wiped', at: 'ns2' }, WARM_MS, 15_000),
      faultStep({ kind: 'edge', at: 'ams' }, WARM_MS + 5000),
    )()
    addLoss(history, 'ns1', 'ord')
    return history
  },
  ...Object.fromEntries(
    [6, 14, 40].flatMap((seconds) =>
      [false, true].map((hasLiar) => [
        `a link fails and returns every ${seconds} s${hasLiar ? ', and a witness lies' : ''}: at most 3 changes a minute`,
        () => flappingLink(seconds * 1000, hasLiar),
      ]),
    ),
  ),
}

function flappingLink(periodMs: number, hasLiar: boolean): SimulatedHistory {
  const minutes = 5
  const cuts = Array.from({ length: Math.floor((minutes * 60_000 - 20_000) / periodMs / 2) }, (_, i) =>
    faultStep({ kind: 'cut', at: 'ams' }, WARM_MS + 2 * i * periodMs, periodMs),
  )
  const liars = hasLiar ? [faultStep({ kind: 'liar', at: 'ns2' }, WARM_MS)] : []
  const history = healthHistory(1, layoutOf(THREE.sites, { stores: TWO.sites }), [...liars, ...cuts])
  const answers = new Map<string, readonly string[]>()
  history.judges.push((world) => {
    const isCut = world.network.faultsWithin(ROUND_MS).some(({ kind }) => kind === 'cut')
    for (const server of world.servers.slice(isCut ? 1 : 0)) {
      const known = answers.get(server.name) ?? []
      const answer = ask(world, server, 'web')?.addresses.join()
      if (world.timeline.now < WARM_MS || answer === undefined || answer === known.at(-1)) continue
      answers.set(server.name, [...known, answer])
      world.rule(
        'H5',
        brokenBy(known.length > 3 * minutes && `${server.name} has changed its answer ${known.length} times`),
      )
    }
  })
  return { ...history, endMs: minutes * 60_000 }
}
