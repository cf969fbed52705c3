import type { Section } from '../../bench/src/report/section.ts'
import { surveyHistories } from '../../packages/fleet/src/promises/survey.fixture.ts'

const SEED = 1

/** Plays histories of faults with the real code of health in simulated time: all with one fault, and `overlapping` with more. */
export async function model(overlapping: number): Promise<Section> {
  const survey = await surveyHistories({ overlapping, seed: SEED })
  const { single, overlapping: several } = survey
  for (const history of [...single.broken, ...several.broken]) console.error(`broken ${history}`)
  return {
    title: 'Model histories',
    text: 'The real code of health in simulated time, held to its promises.',
    columns: ['faults at once', 'played', 'broke a promise'],
    rows: [
      ['one', `${single.played}`, `${single.broken.length}`],
      ['two or three', `${several.played}`, `${several.broken.length}`],
    ],
    goals: [
      { what: 'model histories with one fault that break a promise', value: single.broken.length, most: 0, unit: '' },
      {
        what: 'model histories with two or three faults that break a promise',
        value: (100 * several.broken.length) / Math.max(1, several.played),
        most: 1,
        unit: ' %',
      },
    ],
  }
}
