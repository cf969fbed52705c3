import { check } from '@windrose/cli/check/check-verb'
import { RandomStream } from '@windrose/simulator/random-stream'
import { withSurroundings } from '@windrose/terminal'
import { capture } from '@windrose/terminal/testing/capture'
import { drawSettings } from './loss-settings.ts'

/** How often the judges had something to compare. */
export const JUDGED = { proofs: 0, counterexamples: 0, loads: 0, strandings: 0 }

/** Gives a judge a random configuration. If it throws, the error gets the seed, the settings and the steps. */
export async function runJudge(configurations, seed, judge) {
  const draw = new RandomStream(`${judge.name} ${seed}`)
  const trial = { configurations, draw, steps: [] }
  try {
    trial.settings = await drawSettings(configurations, draw.fork('settings'))
    await judge(trial)
  } catch (error) {
    const lines = [`seed ${seed}: ${error.message}`, JSON.stringify(trial.settings), ...trial.steps]
    throw Object.assign(error, {
      message: lines.join('\n'),
      stack: `${lines.join('\n')}\n${error.stack.match(/^ +at .*/gm)?.join('\n')}`,
    })
  }
}

/** What `windrose check --json` says about each of these guarantees. */
export async function prove({ configurations, settings }, guarantees) {
  const file = configurations.write({ ...settings, guarantees }, 'windrose.yaml')
  const [surroundings, captured] = capture()
  await withSurroundings(surroundings, () => check({ file, json: true }))
  const { guarantees: proofs, problems } = JSON.parse(captured.stdout)
  if (proofs === undefined) throw new Error(`check proves nothing: ${JSON.stringify(problems)}`)
  return proofs.map((proof, i) => ({ ...proof, guarantee: guarantees[i] }))
}

export function isAssumed({ assumes }, words) {
  return assumes.some((assumption) => words.test(assumption))
}

export function formatProof({ guarantee, result, message, assumes }) {
  return `${JSON.stringify(guarantee)} is ${result} (${[message ?? [], assumes].flat().join('; ')})`
}

/** What `status` says against the guarantee at this index. */
export function findDoubt({ problems }, index) {
  return problems.find(({ kind, subject }) => kind.startsWith('guarantee_') && subject === `guarantees[${index}]`)
}
