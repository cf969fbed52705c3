import { beginHistory, faultStep, type SimulatedHistory, type Subject, WARM_MS } from './history.ts'
import { drawLayout } from './layout.ts'
import { RandomStream } from './random-stream.ts'
import { SUBJECTS } from './subjects/subjects.ts'
import { COMMON_FAULTS, drawFault, type FaultKind } from './world/faults.ts'

/**
 * The history of a seed. Each has only some subjects and a few kinds of fault: a history with everything seldom gets far in
 * anything (Groce et al., "Swarm testing", 2012). `only` names the subjects to choose from.
 */
export function drawHistory(seed: number, only?: readonly string[]): SimulatedHistory {
  const draw = new RandomStream(seed)
  const drawn = SUBJECTS.filter(({ name, share }) =>
    only === undefined ? draw.fork(`has ${name}`).chance(share) : share === 1 || only.includes(name),
  )
  const alone = drawn.find(({ isAlone }) => isAlone)
  const subjects = drawn.filter((subject) => alone === undefined || subject === alone || subject.share === 1)
  const layout = {
    ...drawLayout(draw.fork('layout')),
    hasDownAfter: draw.fork('down_after').chance(0.5),
    keepsConnections: draw.fork('keep_connection').chance(0.5),
    ...(subjects.some(({ isSigned }) => isSigned) && { isSigned: true }),
  }
  const history = beginHistory(seed, layout, draw.pick([60_000, 90_000, 150_000]))
  for (const subject of subjects) subject.add(history, draw.fork(subject.name))
  const addFaults = draw.chance(0.5) ? addFaultsInTurn : addFaultsAtOnce
  addFaults(history, subjects, draw.fork('faults'))
  history.steps.push({
    atMs: draw.between(WARM_MS / 2, WARM_MS + history.busyMs / 2),
    text: 'all is backed up',
    run: (world) => world.backUp(),
  })
  history.steps.sort((a, b) => a.atMs - b.atMs)
  return history
}

/** Most promises are strictest under one fault at a time, and once it has lasted for a while. */
function addFaultsInTurn(
  { layout, addresses, steps, busyMs }: SimulatedHistory,
  subjects: readonly Subject[],
  draw: RandomStream,
): void {
  for (let atMs = WARM_MS + draw.between(0, 10_000); atMs < WARM_MS + busyMs - 20_000; atMs += TURN_MS) {
    const fault = drawFault(draw, draw.pick(draw.pick(subjects).fears), layout, addresses)
    steps.push(faultStep(fault, atMs, draw.between(28_000, 38_000)))
  }
}

const TURN_MS = 70_000

function addFaultsAtOnce(history: SimulatedHistory, subjects: readonly Subject[], draw: RandomStream): void {
  const { layout, addresses, steps, busyMs } = history
  const drawKind = (): FaultKind => draw.pick(draw.chance(0.7) ? draw.pick(subjects).fears : COMMON_FAULTS)
  const kinds = Array.from({ length: draw.between(1, 4) }, drawKind)
  for (let left = draw.pick([2, 2, 3, 3, 4, 6]); left > 0; left--) {
    const atMs = WARM_MS + draw.between(0, busyMs - 1000)
    const forMs = Math.min(draw.pick([1, 3, 10, 20, 40, 40, 70, 120]) * 1000, WARM_MS + busyMs - atMs)
    const fault = drawFault(draw, draw.pick(kinds), layout, addresses)
    steps.push(faultStep(fault, atMs, draw.chance(0.15) ? undefined : forMs))
  }
}
