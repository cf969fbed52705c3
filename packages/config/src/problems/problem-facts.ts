import type { Problem } from '@windrose/text'
import type { DocumentPath } from '../yaml/document-path.ts'

/** What the message of a problem states in words, for programs that act on it. */
export interface ProblemFacts {
  /** The path that the message begins with, and the message without it. */
  readonly entry?: { readonly path: DocumentPath; readonly message: string }
  /** The YAML tag that is not known, such as `!include`. */
  readonly unknownTag?: string
  /** See `asMistake`. */
  readonly isMistake?: true
}

/** Attaches facts to a problem. They follow its copies, but reach neither JSON nor other threads. */
export function withFacts(problem: Problem, facts: ProblemFacts): Problem {
  return Object.assign(problem, { [FACTS]: facts })
}

/** The facts that `withFacts` has attached to a problem. */
export function problemFacts(problem: Problem & { readonly [FACTS]?: ProblemFacts }): ProblemFacts {
  return problem[FACTS] ?? {}
}

/**
 * Marks a warning as a mistake: something that cannot be right, although the rest of the configuration works. It refuses files that
 * somebody hands in. What a server has stored must stay usable, so there it remains a warning.
 */
export function asMistake(problem: Problem): Problem {
  return withFacts(problem, { ...problemFacts(problem), isMistake: true })
}

const FACTS: unique symbol = Symbol('facts')
