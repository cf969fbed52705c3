import { spawn } from 'node:child_process'
import type { Section } from '../../bench/src/report/section.ts'
import type { SimulatedHistory } from '../../packages/simulator/src/history.ts'
import { play } from '../../packages/simulator/src/play.ts'
import { SINGLE_COUNT, severalFaults, singleFault } from '../../packages/simulator/src/subjects/health/histories.ts'

/** Runs `model` in a process that gets only the processor time that the worlds leave, because it computes for minutes. */
export function modelAside(overlapping: number): Promise<Section> {
  const self = [process.execPath, process.argv[1]!, '--aside', '--histories', `${overlapping}`]
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', 'nice', '-n', '19', ...self], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  return new Promise((resolve, reject) => {
    child.once('message', (section) => resolve(section as Section))
    child.once('close', (code) => reject(new Error(`the model histories ended without a result (exit code ${code})`)))
  })
}

/** Plays histories of health in the simulator: all with one fault, and `overlapping` with more. */
export async function model(overlapping: number): Promise<Section> {
  const single = await countBroken('single', singleFault, SINGLE_COUNT)
  const several = await countBroken('several', severalFaults, overlapping)
  return {
    title: 'Model histories',
    text: 'Real servers in simulated time, held to the promises of health and of notices.',
    columns: ['faults at once', 'played', 'broke a promise'],
    rows: [
      ['one', `${SINGLE_COUNT}`, `${single}`],
      ['two or three', `${overlapping}`, `${several}`],
    ],
    goals: [
      { what: 'model histories with one fault that break a promise', value: single, max: 0, unit: '' },
      { what: 'model histories with two or three faults that break a promise', value: several, max: 0, unit: '' },
    ],
  }
}

async function countBroken(set: string, historyOf: (seed: number) => SimulatedHistory, count: number): Promise<number> {
  let broken = 0
  for (let seed = 0; seed < count; seed++) {
    const { breach } = await play(historyOf(seed))
    if (breach === undefined) continue
    broken++
    console.error(
      `broken ${breach.promise}: ${breach.text}; again with: npm run simulate:fleet -- --set ${set} --seed ${seed}`,
    )
  }
  return broken
}
