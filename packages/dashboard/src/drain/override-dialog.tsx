import type { Input, OverrideBody, PreviewBody } from '@windrose/api'
import { formatClock, formatHourMinute } from '@windrose/messages'
import { formatCount, formatList, formatRoughDuration, readDuration, readPercent } from '@windrose/text'
import type { JSX, TargetedSubmitEvent } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { api } from '../client/api.ts'
import { serverNow } from '../client/server-clock.ts'
import { useSession } from '../client/session.ts'
import { useResponse } from '../client/use-response.ts'
import { Dialog } from '../common/dialog.tsx'
import type { OverrideEnd } from './chosen-drain.ts'
import { focusResult, useShowDialog } from './page-dialog.tsx'
import { describeStart, readStartTime } from './start-time.ts'
import { isUnknownOutcome } from './unconfirmed.tsx'
import { Warnings } from './warnings.tsx'

/** An override that a button offers. */
export interface OverrideOptions {
  /** The target in the format of the API, such as `site:fra`. */
  readonly target: string
  readonly action: OverrideBody['action']
  /** The action with its target, for people: `Drain api at Frankfurt`. */
  readonly title: string
  /** The suggested start in epoch milliseconds; default: now. */
  readonly from?: number | undefined
  /** The suggested end: see `suggestEnd`. */
  readonly end: OverrideEnd
  /** The drain in force that this one changes. */
  readonly changed?: OverrideBody | undefined
  /** Suggests the first end that is later than that of `changed`. */
  readonly isExtension?: boolean
  /** The suggested share of a drain, 1 to 100; default: all clients. */
  readonly percent?: number
}

const MEANINGS: Readonly<Record<OverrideBody['action'], string>> = {
  drain: 'New connections go elsewhere. Clients that have no other healthy site stay.',
  down: 'It gets no traffic, regardless of health checks.',
  up: 'It gets traffic, regardless of health checks.',
}

/** The durations to choose from. */
const SPANS: Readonly<Record<string, string>> = {
  '30m': 'after 30 minutes',
  '2h': 'after 2 hours',
  '8h': 'after 8 hours',
  '1d': 'after a day',
  '7d': 'after a week',
  '': 'never',
}
/** The choice that keeps the end of the changed drain. */
const KEPT = 'kept'

function chooseSpan({ end, isExtension }: OverrideOptions): string {
  if (end.expires === undefined) return end.for ?? ''
  const leftMs = Date.parse(end.expires) - serverNow()
  return isExtension ? (Object.keys(SPANS).find((span) => Number(readDuration(span)) > leftMs + 60_000) ?? '') : KEPT
}

/** Shows the effect of an override, asks for the reason, and makes the override. */
function OverrideDialog({ onClose, ...options }: OverrideOptions & { readonly onClose: () => void }): JSX.Element {
  const { target, action, title, from, end, changed, percent: suggested = 100 } = options
  const { operate, known } = useSession()
  const [time, setTime] = useState(from === undefined ? '' : formatHourMinute(from, 60_000))
  // The day is fixed when the time is typed, so a start that passes while the dialog is open does not move to tomorrow.
  const [start, setStart] = useState(from)
  const [span, setSpan] = useState(() => chooseSpan(options))
  const spans = { ...(end.expires && { [KEPT]: `as before, at ${formatClock(end.expires, serverNow())}` }), ...SPANS }
  const [percent, setPercent] = useState(String(suggested))
  const share = (readPercent(`${percent}%`) ?? 100) / 100
  const requestAt = (now: number): Input<'GET /api/v1/overrides/preview'> => ({
    target,
    action,
    ...(action === 'drain' && { share }),
    ...(start !== undefined && start > now && { from: new Date(start).toISOString() }),
    ...(span === KEPT ? end : span !== '' && { for: span }),
  })
  const { body: effect, error: previewError } = useResponse(
    'GET /api/v1/overrides/preview',
    requestAt(serverNow()),
    known?.user ?? '',
  )
  const [error, setError] = useState<Error>()
  // A second click may come before the next render.
  const isSending = useRef(false)
  const send = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const reason = String(new FormData(event.currentTarget).get('reason'))
    // An outage that was announced stays so, but only a drain with an end can announce one.
    const outage = changed?.outage && span !== '' && { outage: [...changed.outage] }
    operate(() => {
      if (isSending.current) return
      isSending.current = true
      setError(undefined)
      // Without a signal: a change that was confirmed must be made even if its dialog closes.
      api.call('POST /api/v1/overrides', { ...requestAt(serverNow()), reason, ...outage }).then(
        () => {
          onClose()
          focusResult()
        },
        (failure: Error) => {
          isSending.current = false
          setError(failure)
        },
      )
    })
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <p>
        {MEANINGS[action]}{' '}
        {effect ? describeEffect(effect) : previewError ? `No preview: ${previewError}.` : 'Loading the preview …'}
      </p>
      {effect?.replaced?.map((drain) => (
        <p key={drain.id}>
          It replaces the drain by {drain.author} without a gap: {drain.reason}
        </p>
      ))}
      {changed && effect && !effect.replaced && (
        <p class="harm">
          The drain by {changed.author} stays in force beside this one. End it afterwards, which leaves no gap.
        </p>
      )}
      <Warnings texts={effect?.warnings ?? []} class="harm" />
      <form class="form" onSubmit={send}>
        <label>
          Reason
          <input name="reason" required maxLength={500} autoComplete="off" defaultValue={changed?.reason} />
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
            {Object.entries(spans).map(([value, words]) => (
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
  const show = useShowDialog()
  const open = (): void => show(<OverrideDialog {...request} onClose={() => show(undefined)} />)
  return (
    <button type="button" class={isLink ? 'link' : 'main'} onClick={open}>
      {label ?? request.title} …
    </button>
  )
}
