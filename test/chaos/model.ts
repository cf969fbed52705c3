import { spawn } from 'node:child_process'
import type { Section } from '../../bench/src/report/section.ts'
import { surveyHistories } from '../../packages/fleet/src/testing/promises/survey.ts'

const SEED = 1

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

/** Plays histories of faults with the real code of health in simulated time: all with one fault, and `overlapping` with more. */
export async function model(overlapping: number): Promise<Section> {
  const survey = await surveyHistories({ overlapping, seed: SEED })
  const { single, overlapping: several } = survey
  for (const history of [...single.broken, ...several.broken]) console.error(`broken ${history}`)
  return {
    title: 'Model histories',
    text: 'The real code of health in simulated time, held to its promises.',
    columns: ['faults at once', 'played', 'broke a promise', 'nobody in reach saw better'],
    rows: [
      ['one', `${single.played}`, `${single.broken.length}`, `${single.uninformed}`],
      ['two or three', `${several.played}`, `${several.broken.length}`, `${several.uninformed}`],
    ],
    goals: [
      { what: 'model histories with one fault that break a promise', value: single.broken.length, max: 0, unit: '' },
      {
        what: 'model histories with two or three faults that break a promise',
        value: (100 * several.broken.length) / Math.max(1, several.played),
        max: 1,
        unit: ' %',
      },
    ],
  }
}
