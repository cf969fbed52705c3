import type { OverrideBody, StatusBody } from '@windrose/api'
import { formatClock, formatDrained, targetName } from '@windrose/messages'
import { formatList, formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { api } from '../client/api.ts'
import { useSession } from '../client/session.ts'
import { Dialog } from '../common/dialog.tsx'
import { focusResult, useShowDialog } from './page-dialog.tsx'
import { useRights } from './rights.ts'
import { isUnknownOutcome } from './unconfirmed.tsx'

interface OverrideListProps {
  readonly status: StatusBody
  readonly overrides: readonly OverrideBody[]
}

/** The overrides, each with a button to undo it. */
export function OverrideList({ status, overrides }: OverrideListProps): JSX.Element {
  return (
    <ul class="problems">
      {overrides.map((override) => (
        <li key={override.id}>
          <Override status={status} override={override} />
        </li>
      ))}
    </ul>
  )
}

const STATES: Readonly<Record<OverrideBody['action'], string>> = {
  drain: 'drained',
  down: 'forced down',
  up: 'forced up',
}

function Override({ status, override }: { status: StatusBody; override: OverrideBody }): JSX.Element {
  const { id, target, action, author, reason, startsAt, expiresAt } = override
  const { operate } = useSession()
  const { mayEnd } = useRights(status)
  const show = useShowDialog()
  const name = targetName(target)
  const now = Date.parse(status.now)
  const cachedMs = 1000 * status.services.reduce((max, { ttl }) => Math.max(max, ttl.max), 0)
  const start = Date.parse(startsAt)
  const isPlanned = start > now
  const leftMs = isPlanned ? 0 : start + cachedMs - now
  const gap = status.unconfirmed.find((change) => change.id === id)
  const title = `${action === 'drain' ? (isPlanned ? 'Cancel the drain of' : 'Undrain') : 'Clear the override of'} ${name}`
  const end = (): void => {
    api
      .call('DELETE /api/v1/overrides/{target}', { target: id })
      .then(focusResult, (error: Error) => show(<FailedEnd {...{ title, error }} onClose={() => show(undefined)} />))
  }
  return (
    <>
      <p>
        <b>{name}</b> {isPlanned ? 'will be' : 'is'}{' '}
        {override.share === undefined ? STATES[action] : formatDrained(override)}
        {override.drill === true && ' in a drill'} by {author}
        {isPlanned && ` from ${formatClock(start, now)}`}
        {expiresAt !== null && ` until ${formatClock(expiresAt, now)}`}: {reason}
      </p>
      {gap && (
        <small class="harm">
          {gap.isUnknown ? 'Not confirmed by' : 'Not yet at'} {formatList(gap.missing)}.
        </small>
      )}
      {status.outsideServers && (
        <small>
          This may not reach {formatList(status.outsideServers)}:{' '}
          {status.isAlone
            ? 'this server has no store, so set it and end it on each windrose server.'
            : 'secondaries get no overrides.'}
        </small>
      )}
      {!gap && leftMs > 0 && action !== 'up' && (
        <>
          <small>Traffic is draining: cached answers expire within {formatRoughDuration(leftMs)}.</small>
          <progress max={cachedMs} value={cachedMs - leftMs} aria-label="Cached answers that have expired" />
        </>
      )}
      {mayEnd(override) && (
        <button type="button" class="link" onClick={() => operate(end)}>
          {title}
        </button>
      )}
    </>
  )
}

function FailedEnd({ title, error, onClose }: { title: string; error: Error; onClose: () => void }): JSX.Element {
  return (
    <Dialog title={title} onClose={onClose}>
      <p class="harm" role="alert">
        {isUnknownOutcome(error) ? 'The outcome is unknown' : 'Still active'}: {error.message}.
      </p>
      <div class="actions">
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  )
}
