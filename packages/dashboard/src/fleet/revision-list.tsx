import { clock, rolloutOutcome, type StatusBody } from '@windrose/api'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { useFirstRows } from '../common/first-rows.tsx'

/** What was applied and rolled back, newest first. Nothing is shown where `windrose apply` was never used. */
export function RevisionList({ now }: Pick<StatusBody, 'now'>): JSX.Element | null {
  // Asks again every ten seconds: a rollout that is refused changes nothing in the status.
  const { body } = useResponse('GET /api/v1/rollouts', {}, `${Math.floor(Date.parse(now) / 10_000)}`)
  const [rollouts, more] = useFirstRows(body?.rollouts ?? [], 5, 'revisions')
  if (rollouts.length === 0) return null
  return (
    <section>
      <div class="head">
        <h2>Revisions</h2>
        <span class="note">Return to one with windrose rollback --to ID.</span>
      </div>
      <ul class="problems">
        {rollouts.map((one) => (
          <li key={one.id}>
            <b>{one.reason || 'No reason given'}</b>{' '}
            <span class={one.aborted ? 'harm' : ''}>
              {rolloutOutcome(one)}
              {one.id === body?.head && ', in force'}
            </span>
            <small>
              {one.kind} <span class="mono">{one.id}</span> by {one.author || 'unknown'},{' '}
              {clock(one.startedAt, Date.parse(now))} UTC
            </small>
            {one.plan !== '' && (
              <details>
                <summary>Plan</summary>
                <pre>{one.plan}</pre>
              </details>
            )}
          </li>
        ))}
      </ul>
      {more}
    </section>
  )
}
