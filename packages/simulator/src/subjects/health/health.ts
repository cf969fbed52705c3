import { membersOf, placesOf } from '../../evidence/truth.ts'
import { faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import type { RandomStream } from '../../random-stream.ts'
import { NoticeJudge } from '../notices/judge-notices.ts'
import { addApp, addHeld, addLeased, addWeb, type Steered } from '../services/static-services.ts'
import { AnswerJudge } from './judge-answers.ts'
import { judgeHolds } from './judge-holds.ts'
import { ALL_STORES, addLoss } from './judge-survival.ts'
import { crashStep, registerStep, restartAllStep } from './steps.ts'

/** The subject for verdicts, manual failback, "survives the loss of" and notices. It uses subnet 0 of each site. */
export const HEALTH: Subject = {
  name: 'health',
  share: 1,
  fears: ['burn', 'dead', 'sick', 'cut', 'link', 'isolated', 'killed', 'starved', 'liar', 'unprobed', 'uplink', 'edge'],
  add: (history, draw) => {
    const { layout, steps, busyMs } = history
    const sometime = (): number => WARM_MS + draw.between(0, busyMs - 1000)
    const server = (): string => draw.pick(layout.servers).name
    judgeHealth(history, {
      more: draw.chance(0.5) ? [addApp(history, draw.fork('app'))] : [],
      isHeld: draw.chance(0.3),
    })
    if (draw.chance(0.25))
      steps.push(registerStep(addLeased(history, draw.pick(layout.sites)), draw.between(4000, 8000)))
    if (draw.chance(0.1)) steps.push(restartAllStep(sometime()))
    if (draw.chance(0.2)) steps.push(crashStep(server(), sometime()))
    if (draw.chance(0.05)) steps.push(faultStep({ kind: 'deaf', at: server() }, 0))
    addLastVote(history, draw)
    if (draw.chance(0.35)) addLoss(history, server(), draw.pick([...layout.sites, ALL_STORES]))
    const isReceiverLocal = draw.chance(0.5)
    history.preparations.push(({ outside }) => Object.assign(outside, { isReceiverLocal }))
  },
}

/** Cases in which one vote decides are rare among random faults, and need calm to be judged. So they come last. */
function addLastVote(history: SimulatedHistory, draw: RandomStream): void {
  const { layout, steps, busyMs } = history
  const at = draw.pick(layout.sites)
  if (draw.chance(0.15))
    steps.push(faultStep({ kind: 'private', at }, 0), faultStep({ kind: 'burn', at }, WARM_MS + busyMs))
  else if (placesOf(membersOf(history)).length === 2 && draw.chance(0.7))
    steps.push(faultStep({ kind: 'edge', at }, WARM_MS + busyMs))
}

/** Adds the service `web`, and the judges of health for it and for `more` services. `isHeld` adds one with manual failback. */
export function judgeHealth(
  history: SimulatedHistory,
  { more = [], isHeld = false }: { readonly more?: readonly Steered[]; readonly isHeld?: boolean } = {},
): void {
  history.judges.push(new AnswerJudge(history, [addWeb(history), ...more]).judge)
  // It comes after the judges of all subjects, which record what callers have just withdrawn. A page can follow that at once.
  const notices = new NoticeJudge(history)
  history.preparations.push(() => history.judges.push(notices.judge))
  if (!isHeld) return
  addHeld(history)
  history.judges.push(judgeHolds)
}
