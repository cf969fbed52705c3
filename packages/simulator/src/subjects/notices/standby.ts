import { beginHistory, faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { COMMON_FAULTS, drawFault } from '../../world/faults.ts'
import { spellStep } from '../services/routine.ts'
import { judgeAlerts } from './judge-alerts.ts'

/**
 * Builds a history for promise A7: one pool of a site stays down, as a standby does. Others fail there and recover, while up to two faults
 * hit the fleet.
 */
export function standbyHistory(seed: number, faults: number = seed % 3): SimulatedHistory {
  const draw = new RandomStream(seed)
  const layout = layoutOf(['ams', 'ord', 'sin'].slice(0, draw.pick([2, 3])), { isSigned: false })
  const history = beginHistory(seed, layout, BUSY_MS)
  const { settings, steps, addresses } = history
  const standby = draw.pick(SERVICES)
  const pools = SERVICES.map((service, i) => {
    const ams = addressAt(layout, 'ams', 1 + i, 1)
    const ord = addressAt(layout, 'ord', 1 + i, 1)
    settings.services[service] = { policy: 'failover', checks: ['tcp'], pools: { ams: [ams], ord: [ord] } }
    settings.zone.steer[service] = service
    addresses.push(ams, ord)
    const forMs = service === standby ? history.endMs : draw.between(30_000, 120_000)
    steps.push(spellStep({ addresses: [ams], condition: 'off', atMs: WARM_MS + i * 30_000, forMs }))
    return [service, ams] as const
  })
  // A site without any response would look burnt, or its servers cut off.
  settings.services['steady'] = {
    policy: 'all',
    checks: ['tcp'],
    pools: Object.fromEntries(layout.sites.map((site) => [site, [addressAt(layout, site, 9, 1)]])),
  }
  settings.zone.steer['steady'] = 'steady'
  for (let n = 0; n < faults; n++) {
    const kind = draw.pick(draw.chance(0.5) ? COMMON_FAULTS : FEARED)
    const fault = drawFault(draw, kind, layout, addresses)
    steps.push(faultStep(fault, WARM_MS + draw.between(0, 160_000), draw.pick([5000, 20_000, 70_000])))
  }
  judgeAlerts(history, 'ams', new Map(pools))
  return history
}

const SERVICES = ['mail', 'shop', 'wiki']
const FEARED = ['killed', 'stopped', 'wiped', 'storeless', 'unanswered'] as const
/** PagerDuty gets a repetition in this time. */
const BUSY_MS = 480_000
