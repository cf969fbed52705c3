import type { OverrideBody, PreviewBody } from '@windrose/api'
import { formatHourMinute } from '@windrose/messages'
import { formatCount, formatList, formatRoughDuration } from '@windrose/text'
import type { JSX, TargetedSubmitEvent } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { api } from '../client/api.ts'
import { serverNow } from '../client/server-clock.ts'
import { useSession } from '../client/session.ts'
import { type Fetched, useResponse } from '../client/use-response.ts'
import { Dialog } from '../common/dialog.tsx'
import { describeStart, readStartTime } from './start-time.ts'
import { isUnknownOutcome } from './unconfirmed.tsx'

/** An override that a button offers. */
export interface OverrideOptions {
  /** The target in the format of the API, such as `site:fra`. */
  readonly target: string
  readonly action: OverrideBody['action']
  /** The action with its target, for people: `Drain api at Frankfurt`. */
  readonly title: string
  /** The suggested start in epoch milliseconds; default: now. */
  readonly from?: number | undefined
  /** Suggests no end: a failed site must not return while nobody watches. */
  readonly isLasting?: boolean
  /** The suggested share of a drain, 1 to 100; default: all clients. */
  readonly percent?: number
}

/** What an override would affect. It is requested again when `mark` changes. */
export function usePreview(target: string, action: OverrideBody['action'], mark?: string): Fetched<PreviewBody> {
  return useResponse('GET /api/v1/overrides/preview', { target, action }, mark)
}

const MEANINGS: Readonly<Record<OverrideBody['action'], string>> = {
  drain: 'New traffic goes elsewhere, unless nothing else is up.',
  down: 'It gets no traffic, regardless of health checks.',
  up: 'It gets traffic, regardless of health checks.',
}

/** Suggested durations, because an override without an end is easily forgotten. */
const SPANS = {
  '30m': 'after 30 minutes',
  '2h': 'after 2 hours',
  '8h': 'after 8 hours',
  '1d': 'after a day',
  '': 'never',
} as const

/** Shows the effect of an override, asks for the reason, and makes the override. */
function OverrideDialog({
  target,
  action,
  title,
  from,
  isLasting,
  percent: suggested = 100,
  onClose,
}: OverrideOptions & { readonly onClose: () => void }): JSX.Element {
  const { operate } = useSession()
  const [time, setTime] = useState(from === undefined ? '' : formatHourMinute(from, 60_000))
  // The day is fixed when the time is typed, so a start that passes while the dialog is open does not move to tomorrow.
  const [start, setStart] = useState(from)
  const [span, setSpan] = useState<string>(isLasting ? '' : '2h')
  const [percent, setPercent] = useState(String(suggested))
  const timesAt = (now: number): { readonly from?: string; readonly for?: string } => ({
    ...(start !== undefined && start > now && { from: new Date(start).toISOString() }),
    ...(span !== '' && { for: span }),
  })
  const { body: effect, error: previewError } = useResponse('GET /api/v1/overrides/preview', {
    target,
    action,
    ...timesAt(serverNow()),
  })
  const [error, setError] = useState<Error>()
  // A second click may come before the next render.
  const isSending = useRef(false)
  const send = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const reason = String(new FormData(event.currentTarget).get('reason'))
    const share = action === 'drain' ? { share: Number(percent) / 100 } : {}
    operate(() => {
      if (isSending.current) return
      isSending.current = true
      setError(undefined)
      // Without a signal: a change that was confirmed must be made even if its dialog closes.
      api
        .call('POST /api/v1/overrides', { target, action, reason, ...share, ...timesAt(serverNow()) })
        .then(onClose, (failure: Error) => {
          isSending.current = false
          setError(failure)
        })
    })
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <p>
        {MEANINGS[action]}{' '}
        {effect ? describeEffect(effect) : previewError ? `No preview: ${previewError}.` : 'Loading the preview …'}
      </p>
      {effect?.warnings.map((warning) => (
        <p key={warning} class="harm">
          Warning{Number(percent) < 100 && ' for a full drain'}: {warning}
        </p>
      ))}
      <form class="form" onSubmit={send}>
        <label>
          Reason
          <input name="reason" required maxLength={500} autoComplete="off" />
        </label>
        {action === 'drain' && (
          <label>
            Share of the clients to move, in %
            <input
              name="percent"
              type="number"
              required
              min={1}
              max={100}
              value={percent}
              onInput={(event) => setPercent(event.currentTarget.value)}
            />
          </label>
        )}
        <label>
          Start (UTC; leave empty to start now)
          <input
            name="start"
            type="time"
            value={time}
            onInput={({ currentTarget: { value } }) => {
              setTime(value)
              setStart(readStartTime(value, serverNow()))
            }}
          />
        </label>
        <small role="status">{describeStart(start, serverNow())}</small>
        <label>
          Expires
          <select name="span" value={span} onChange={(event) => setSpan(event.currentTarget.value)}>
            {Object.entries(SPANS).map(([value, words]) => (
              <option key={value} value={value}>
                {words}
              </option>
            ))}
          </select>
        </label>
        {error !== undefined && (
          <p class="harm" role="alert">
            {isUnknownOutcome(error)
              ? `The outcome is unknown: ${error.message}. The change may be in force. You can send it again, which makes no second one.`
              : `Nothing was changed: ${error.message}.`}
          </p>
        )}
        <div class="actions">
          <button type="submit" class="main">
            {title}
          </button>
          <button type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Dialog>
  )
}

function describeEffect({ affected, ttlSeconds }: PreviewBody): string {
  const endpoints = formatCount(affected.endpoints.length, 'endpoint')
  const services = `${formatCount(affected.services.length, 'service')}: ${formatList(affected.services, 20)}`
  return `Affects ${endpoints} of ${services}. Cached answers expire within ${formatRoughDuration(ttlSeconds * 1000)}; browsers keep an address longer, and connected clients stay.`
}

interface OverrideButtonProps extends OverrideOptions {
  /** The text of the button, if its place already names the target; default: the title. */
  readonly label?: string
  readonly isLink?: boolean
}

/** Opens the preview of an override. Everybody may see that: the sign-in comes when it is confirmed. */
export function OverrideButton({ label, isLink, ...request }: OverrideButtonProps): JSX.Element {
  // The options are copied, so that the dialog keeps its action when the health of the target changes.
  const [opened, setOpened] = useState<OverrideOptions>()
  return (
    <>
      <button type="button" class={isLink ? 'link' : 'main'} onClick={() => setOpened(request)}>
        {label ?? request.title} …
      </button>
      {opened && <OverrideDialog {...opened} onClose={() => setOpened(undefined)} />}
    </>
  )
}
