import { hash } from 'node:crypto'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/** Something that stands between a fleet and real traffic. `hint` is its remedy. */
export interface ProductionFinding {
  readonly level: 'error' | 'warn'
  readonly kind: string
  /** What `--accept` calls it: the kind, and what it is about. */
  readonly id: string
  readonly message: string
  readonly hint: string
}

/** Makes a finding that fails the check. Without a `subject`, an acceptance lasts only while the message stays the same. */
export function errorFinding(
  kind: string,
  message: string,
  hint: string,
  subject: string = digestOf(message),
): ProductionFinding {
  const id = subject === '' ? kind : `${kind}:${/^[\w.,:/@-]{1,500}$/.test(subject) ? subject : digestOf(subject)}`
  return { level: 'error', kind, id, message, hint }
}

function digestOf(text: string): string {
  return hash('sha256', text, 'hex').slice(0, 8)
}

/** Reads the values of `--accept` into reasons by id. Throws a usage error. */
export function readAcceptances(texts: readonly string[]): ReadonlyMap<string, string> {
  const refuse = (problem: string): CommandFailure => new CommandFailure(`--accept ${problem}`, ExitCode.usage)
  if (texts.length > ACCEPTED_MAX) throw refuse(`is given ${texts.length} times: expected at most ${ACCEPTED_MAX}`)
  return new Map(
    texts.map((text) => {
      if (text.length > LENGTH_MAX) throw refuse(`has ${text.length} characters: expected at most ${LENGTH_MAX}`)
      const at = text.indexOf('=')
      const id = text.slice(0, at).trim()
      const reason = text.slice(at + 1).trim()
      if (at < 0 || id === '' || reason === '')
        throw refuse(`"${text}": expected ID=REASON, with the id that the finding shows`)
      return [id, reason]
    }),
  )
}

/** Sets the accepted findings apart. An acceptance that is not needed is a warning: it would hide the finding's return. */
export function applyAcceptances(
  all: readonly ProductionFinding[],
  reasons: ReadonlyMap<string, string>,
): {
  readonly findings: readonly ProductionFinding[]
  readonly accepted: readonly (ProductionFinding & { readonly reason: string })[]
} {
  const found = new Set(all.map(({ id }) => id))
  const unused = reasons
    .keys()
    .filter((id) => !found.has(id))
    .map(
      (id): ProductionFinding => ({
        ...errorFinding('acceptance_unused', `no finding has the id ${id}`, 'correct or remove its --accept', id),
        level: 'warn',
      }),
    )
    .toArray()
  return {
    findings: [...all.filter(({ id }) => !reasons.has(id)), ...unused],
    accepted: all
      .filter(({ id }) => reasons.has(id))
      .map((finding) => ({ ...finding, reason: reasons.get(finding.id)! })),
  }
}

const ACCEPTED_MAX = 1000
const LENGTH_MAX = 1000
