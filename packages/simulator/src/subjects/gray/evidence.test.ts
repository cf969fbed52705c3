import { play } from '../../play.ts'
import { EVIDENCE_SCENES, evidenceHistory } from './evidence.ts'

describe.each(Object.keys(EVIDENCE_SCENES))('clients move only on evidence when %s', (name) => {
  test.each([1, 2, 3])('seed %d', async (seed) => {
    expect((await play(evidenceHistory(seed, name))).breach).toBeUndefined()
  })
})
