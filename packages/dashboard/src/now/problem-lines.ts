import type { StatusBody } from '@windrose/api'
import { problemRemedy } from '@windrose/api'
import { shownNotes } from '@windrose/messages'
import { severityOf } from '../incident/harms.ts'

/** A cause, a problem or a note. */
export interface ProblemLine {
  /** It outlasts a change of the message, so that an opened line stays open. */
  readonly key: string
  readonly label: 'Critical' | 'Warning' | 'Note'
  readonly message: string
  readonly kind?: string
  readonly since?: string
  readonly remedy?: string | undefined
  readonly service?: string | undefined
  readonly consequences?: readonly ProblemLine[]
}

type Facts = Pick<StatusBody, 'causes' | 'problems' | 'notes' | 'config'>

/** The worst first, and notes last. A cause is as bad as its worst consequence, and holds them all. */
export function listProblemLines(status: Facts): readonly ProblemLine[] {
  const problems = status.problems.map(lineOf)
  const causes = status.causes.map((cause) => {
    const consequences = cause.problems.map((i) => problems[i]!).sort(bySeverity)
    return { ...lineOf(cause), remedy: SITE_LOST, consequences, severity: consequences[0]?.severity ?? 0 }
  })
  const caused = new Set(causes.flatMap(({ consequences }) => consequences))
  const lines: ProblemLine[] = [...causes, ...problems.filter((line) => !caused.has(line))].sort(bySeverity)
  const { lastError } = status.config
  if (lastError !== undefined) {
    const message = `the last reload failed: ${lastError.message}`
    lines.push({ key: 'reload', label: 'Warning', message, since: lastError.at, remedy: RELOAD_FAILED })
  }
  for (const [i, note] of shownNotes(status).entries()) lines.push({ ...note, key: `${note.kind} ${i}`, label: 'Note' })
  return lines
}

const SITE_LOST = 'Restore the site or its network. Drain it first to prevent automatic failback.'
const RELOAD_FAILED = 'The previous revision is still active. Fix the file, then run: windrose reload'

type Ranked = ProblemLine & { readonly severity: number }

type Problem = StatusBody['problems'][number]

/** A cause has no `about`. */
function lineOf({
  level,
  kind,
  subject,
  message,
  since,
  about,
  failedShare,
}: Omit<Problem, 'about'> & Partial<Problem>): Ranked {
  return {
    key: `${kind} ${subject}`,
    label: level === 'error' ? 'Critical' : 'Warning',
    message,
    kind,
    since,
    remedy: problemRemedy(kind),
    service: about?.services?.length === 1 ? about.services[0] : undefined,
    severity: severityOf({ kind, level, failedShare }),
  }
}

function bySeverity(a: Ranked, b: Ranked): number {
  return b.severity - a.severity
}
