import type { StatusBody } from '@windrose/api'
import { clock, listLosses, nextLosses, remedyOf, repeatsIncident, seeRemedies, shownNotes } from '@windrose/api'
import { printCount } from '@windrose/text'
import type { JSX } from 'preact'

const SITE_LOST = 'Restore the site or its network. Drain it first to prevent automatic failback.'
const REPEATS_SHOWN = 3

/** Each cause with its consequences, then the other problems, worst first and with advice. Notes come last. */
export function ProblemList({ status }: { readonly status: StatusBody }): JSX.Element {
  const { causes, problems, config, now } = status
  const notes = shownNotes(status)
  const hidden = new Set(problems.filter((one) => repeatsIncident(one, status.incidents)).slice(REPEATS_SHOWN))
  const item = (problem: StatusBody['problems'][number], below?: JSX.Element): JSX.Element => {
    const { level, kind, subject, message, since } = problem
    return (
      <li key={`${kind} ${subject}`}>
        <p>
          <b class={level === 'error' ? 'harm' : ''}>{level === 'error' ? 'Critical' : 'Warning'}</b> {message}{' '}
          <span class="faint whole">since {clock(since, Date.parse(now))}</span>
        </p>
        <small>{kind === 'site_lost' ? SITE_LOST : remedyOf(kind)}</small>
        <small>More: {seeRemedies([kind])}</small>
        {below}
      </li>
    )
  }
  return (
    <ul class="problems">
      {causes.map((cause) =>
        item(
          cause,
          <details>
            <summary>{printCount(cause.problems.length, 'consequence')}</summary>
            <ul>{cause.problems.map((i) => item(problems[i]!))}</ul>
          </details>,
        ),
      )}
      {problems
        .filter((one, i) => !hidden.has(one) && !causes.some((cause) => cause.problems.includes(i)))
        .map((problem) => item(problem))}
      {hidden.size > 0 && <li>Clients have also left {printCount(hidden.size, 'more unreliable pool')}.</li>}
      {config.lastError !== undefined && (
        <li>
          <p>
            <b>Warning</b> the last reload failed: {config.lastError.message}
          </p>
          <small>The previous revision is still active. Fix the file, then run: windrose reload</small>
        </li>
      )}
      {notes.slice(0, NOTES_SHOWN).map(({ message }) => (
        <li key={message}>
          <p>
            <b>Note</b> {message}
          </p>
        </li>
      ))}
      {notes.length > NOTES_SHOWN && <li>and {printCount(notes.length - NOTES_SHOWN, 'more note')}</li>}
    </ul>
  )
}

const NOTES_SHOWN = 5

/** What users would miss if one more thing failed. */
export function NextLoss({ status }: { readonly status: StatusBody }): JSX.Element {
  const losses = nextLosses(status)
  const impact = new Map<string, string[]>()
  for (const { of, missing, unknown } of losses) {
    const why = unknown ? `unknown: ${unknown}` : missing.join('; ')
    if (why !== '') impact.set(why, [...(impact.get(why) ?? []), of])
  }
  if (impact.size === 0 && losses.length < status.losses.length)
    return <p>The loss of one more site would stop no further service.</p>
  if (impact.size === 0) return <p>All services survive the loss of any one site.</p>
  return (
    <ul class="problems">
      {[...impact].map(([why, lost]) => (
        <li key={why}>
          If you lose <b>{listLosses(lost)}</b>
          <small>{why}</small>
        </li>
      ))}
    </ul>
  )
}
