import { checkHistory } from './check-history.ts'
import { worldsOf } from './faults.ts'
import { createDraw, type History, overlappingFaults, printHistory, singleFaults } from './histories.ts'

export interface Survey {
  readonly played: number
  /** One line for each history that breaks a promise. */
  readonly broken: readonly string[]
  /** Further histories, with several faults, in which a server answered wrongly because nobody that it reached could see better. */
  readonly uninformed: number
}

/** Plays all histories with one fault, and a number of random ones with two or three. */
export async function surveyHistories({
  overlapping,
  seed,
}: {
  readonly overlapping: number
  readonly seed: number
}): Promise<{ readonly single: Survey; readonly overlapping: Survey }> {
  return {
    single: await survey(worldsOf([2, 3, 4]).flatMap(singleFaults)),
    overlapping: await survey(overlappingFaults(overlapping, createDraw(seed))),
  }
}

export async function survey(histories: readonly History[]): Promise<Survey> {
  const broken: string[] = []
  let uninformed = 0
  for (const history of histories) {
    const checked = await checkHistory(history)
    const promises = [...checked.broken].map(([promise, what]) => `${promise}: ${what}`)
    if (promises.length > 0) broken.push(`${printHistory(history)}: ${promises.join('; ')}`)
    else if (checked.wasUninformed) uninformed++
  }
  return { played: histories.length, broken, uninformed }
}
