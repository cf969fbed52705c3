import type { Problem } from '@windrose/dns'
import { readTeamFileName } from '../teams/team-files.ts'
import { factsOf, withFacts } from './problem-facts.ts'

/*
 * A mistake is something that cannot be right, although the rest of the configuration works. It refuses files that somebody hands in.
 * What a server has stored must stay usable, so there it is a warning.
 */

/** Marks a warning as a mistake. */
export function asMistake(problem: Problem): Problem {
  return withFacts(problem, { ...factsOf(problem), isMistake: true })
}

/** Makes errors of the mistakes in the files of one team, or with undefined in all files that belong to no team. */
export function refuseMistakes(problems: readonly Problem[], team: string | undefined): readonly Problem[] {
  return problems.map((problem) =>
    factsOf(problem).isMistake && readTeamFileName(problem.position.file)?.team === team
      ? { ...problem, severity: 'error' }
      : problem,
  )
}
