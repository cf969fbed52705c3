import { beginHistory, faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { COMMON_FAULTS, drawFault, FLEET } from '../../world/faults.ts'
import { drawService } from '../services/services.ts'
import { addWeb } from '../services/static-services.ts'
import { addOutage, type Mistake, type PlannedOutage } from './mistakes.ts'

/** The subject for promises A5, A7 and A8: outages that an ordinary mistake hides from the verdicts or from the incidents. */
export const ALARM: Subject = {
  name: 'alarm',
  share: 0.12,
  isAlone: true,
  fears: ['control', 'unanswered', 'unanswered', 'burn', 'killed', 'isolated', 'storeless'],
  add: (history, draw) => {
    addOutage(history, drawOutage(history, 1, PAGED, draw))
    addOutage(history, drawOutage(history, 2, [...PAGED, ...EXCUSED], draw))
    history.endMs = Math.max(history.endMs, REPAIRED_MS + 60_000)
  },
}

/**
 * One outage under the judges of the alarm alone, which must also hold while verdicts or incidents are broken. The fleet is small,
 * and the history ends with the page, so that many seeds can be played.
 */
export function outageAlone(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const sites = ['ams', 'ord', 'sin'].slice(0, draw.pick([2, 2, 2, 3]))
  const layout = layoutOf(sites, { stores: [draw.pick(['ams', 'cloud'])], isSigned: false })
  const history = beginHistory(seed, { ...layout, hasDownAfter: draw.chance(0.5) }, 180_000)
  const { steps, addresses, judges } = history
  const isPaged = addOutage(history, { ...drawOutage(history, 1, PAGED, draw), forMs: history.endMs })
  if (draw.chance(0.25)) {
    // Without any response, a server is right to call itself cut off (H13).
    addWeb(history)
    steps.push(faultStep({ kind: 'control', at: FLEET }, WARM_MS))
  }
  if (draw.chance(0.25)) steps.push(faultStep({ kind: 'unanswered', at: FLEET }, WARM_MS))
  if (draw.chance(0.5)) {
    const fault = drawFault(draw, draw.pick(COMMON_FAULTS), layout, addresses)
    steps.push(faultStep(fault, WARM_MS + draw.between(0, 30_000), draw.pick([5000, 20_000, undefined])))
  }
  judges.push(({ timeline }) => {
    if (isPaged()) history.endMs = timeline.now
  })
  return history
}

function drawOutage(
  { layout }: SimulatedHistory,
  number: number,
  mistakes: readonly Mistake[],
  draw: RandomStream,
): PlannedOutage {
  const atMs = WARM_MS + draw.between(8000, 12_000)
  const service = drawService(layout, number, draw, [1, 1, 2])
  return {
    mistake: draw.pick(mistakes),
    service: { ...service, check: draw.pick(['quick', 'usual', 'usual', 'patient']) },
    server: draw.pick(layout.servers).name,
    condition: draw.pick(['erring', 'restarting', 'overloaded', 'off']),
    atMs,
    forMs: REPAIRED_MS - atMs,
  }
}

const PAGED: readonly Mistake[] = ['drained', 'forced up', 'broken image', 'overrun', 'no last resort']
const EXCUSED: readonly Mistake[] = ['announced', 'forced down', 'never installed']
/** The page of the second server is due before this time. */
const REPAIRED_MS = 135_000
