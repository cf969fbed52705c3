import type { Problem } from '@windrose/text'
import { didYouMean } from './did-you-mean.ts'
import { isErrorProblem } from './is-error.ts'

/** A "did you mean" that is not computed yet. Comparing every wrong name of a file with every known one can take minutes. */
interface Suggestion {
  readonly typed: string
  readonly known: () => readonly string[]
  readonly otherwise: string | undefined
}

/** What to do about a problem. */
export type Hint = string | Suggestion

/** Suggests the nearest of the names that a configuration defines. The hint is `otherwise` if none is near. */
export function suggest(typed: string, known: Suggestion['known'], otherwise?: string): Hint {
  return { typed, known, otherwise }
}

/** The fields of a problem with this hint. A suggestion follows copies of the problem, until `withSuggestions` computes it. */
export function hintFields(hint: Hint | undefined): Pick<Hinted, 'hint' | typeof PENDING> {
  if (hint === undefined) return {}
  return typeof hint === 'string' ? { hint } : { ...hintFields(hint.otherwise), [PENDING]: hint }
}

/** Computes the suggestions of the problems that a server shows. */
export function withSuggestions(problems: readonly Hinted[]): readonly Problem[] {
  const shown = new Set(shownProblems(problems))
  return problems.map((hinted) => {
    const { [PENDING]: pending, ...problem } = hinted
    // A copy of the problem may have been given another hint.
    if (pending === undefined || !shown.has(hinted) || problem.hint !== pending.otherwise) return problem
    return { ...problem, ...hintFields(didYouMean(pending.typed, pending.known())) }
  })
}

/** The first problems, errors before warnings if there are too many. */
export function shownProblems(problems: readonly Problem[]): readonly Problem[] {
  if (problems.length <= SHOWN_MAX) return problems
  return [...problems.filter(isErrorProblem), ...problems.filter((problem) => !isErrorProblem(problem))].slice(
    0,
    SHOWN_MAX,
  )
}

const SHOWN_MAX = 100
const PENDING: unique symbol = Symbol('suggestion')

type Hinted = Problem & { readonly [PENDING]?: Suggestion }
