import type { OverrideBody, OverrideMadeBody } from '@windrose/api'
import { countWords, duration, hourMinute } from '@windrose/api'
import type { JSX, TargetedSubmitEvent } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { ask } from '../client/ask.ts'
import { Dialog } from '../common/dialog.tsx'

interface OverrideDialogProps {
  /** The target in the format of the API, such as `site:fra`. */
  readonly target: string
  readonly action: OverrideBody['action']
  /** The suggested start in epoch milliseconds; default: now. */
  readonly from?: number | undefined
  readonly onClose: () => void
}

const VERBS: Readonly<Record<OverrideBody['action'], string>> = { drain: 'Drain', down: 'Force down', up: 'Force up' }

const MEANINGS: Readonly<Record<OverrideBody['action'], string>> = {
  drain: 'New users go elsewhere, unless nothing else is up.',
  down: 'Nobody is sent to it, whatever the checks say.',
  up: 'Users are sent to it, whatever the checks say.',
}

/** Suggested durations, because an override without an end is easily forgotten. */
const SPANS = { '30m': 'after 30 minutes', '2h': 'after 2 hours', '8h': 'after 8 hours', '1d': 'after a day' } as const

/** Shows the effect of an override, asks for the reason, and makes the override. */
export function OverrideDialog({ target, action, from, onClose }: OverrideDialogProps): JSX.Element {
  const [effect, setEffect] = useState<OverrideMadeBody>()
  const [error, setError] = useState<string>()
  const make = (more: object): Promise<OverrideMadeBody> =>
    ask<OverrideMadeBody>('/api/v1/overrides', {
      method: 'POST',
      body: { target, action, ...more },
    })
  const fail = ({ message }: Error): void => setError(message)
  useEffect(() => void make({ reason: 'foresee', dryRun: true }).then(setEffect, fail), [target, action])
  const send = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const { reason, start, span } = Object.fromEntries(new FormData(event.currentTarget))
    const begins = start === '' ? {} : { from: nextTime(String(start)) }
    make({ reason, ...begins, ...(span === '' ? {} : { for: span }) }).then(onClose, fail)
  }
  const title = `${VERBS[action]} ${target.replace(/^\w+:/, '')}`
  return (
    <Dialog title={title} onClose={onClose}>
      <p>
        {MEANINGS[action]} {effect && describeEffect(effect)}
      </p>
      {effect?.warnings.map((warning) => (
        <p key={warning} class="harm">
          {warning}
        </p>
      ))}
      <form class="form" onSubmit={send}>
        <label>
          Why
          <input name="reason" required maxLength={500} autoComplete="off" />
        </label>
        <label>
          Begins (UTC; empty: now)
          <input name="start" type="time" defaultValue={from === undefined ? '' : hourMinute(from, 60_000)} />
        </label>
        <label>
          Ends by itself
          <select name="span">
            {Object.entries(SPANS).map(([span, words]) => (
              <option key={span} value={span} selected={span === '2h'}>
                {words}
              </option>
            ))}
            <option value="">never</option>
          </select>
        </label>
        {error !== undefined && (
          <p class="harm" role="alert">
            Nothing was changed: {error}.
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

/** The next time of day such as `22:30`, in UTC and ISO 8601. */
function nextTime(text: string): string {
  const time = Date.parse(`${new Date().toISOString().slice(0, 10)}T${text}Z`)
  return new Date(time <= Date.now() ? time + DAY_MS : time).toISOString()
}

const DAY_MS = 86_400_000

function describeEffect({ affected, ttlSeconds }: OverrideMadeBody): string {
  const endpoints = countWords(affected.endpoints.length, 'endpoint')
  const services = countWords(affected.services.length, 'service')
  return `Affects ${endpoints} of ${services}. Cached answers expire within ${duration(ttlSeconds * 1000)}; some browsers keep addresses for minutes.`
}
