import { formatClock } from '@windrose/messages'
import { formatCount, formatList } from '@windrose/text'
import type { JSX } from 'preact'
import { useFirstRows } from '../common/first-rows.tsx'
import type { TimelineEvent } from './changes.ts'
import type { FoldedChange } from './fold-changes.ts'

const SHOWN = 20

/** What happened, newest first. */
export function ChangeList({ changes }: { readonly changes: readonly FoldedChange[] }): JSX.Element {
  const [shown, more] = useFirstRows(changes, SHOWN, 'lines')
  if (changes.length === 0) return <p class="faint">No events.</p>
  return (
    <>
      <ol class="events">{shown.map((change) => item(change, change.similar))}</ol>
      {more}
    </>
  )
}

function item(change: TimelineEvent, similar: readonly TimelineEvent[] = []): JSX.Element {
  const { at, isHarm, subject, text, detail } = change
  // The oldest event is the key, so that a run stays open while it grows.
  const oldest = similar.at(-1) ?? change
  const names = formatList([...new Set(similar.flatMap((change) => change.names ?? []))])
  return (
    <li key={`${oldest.at} ${oldest.subject} ${oldest.text}`}>
      <time dateTime={new Date(at).toISOString()}>{formatClock(at)}</time>
      <div class={isHarm ? 'bad' : ''}>
        <b>{subject}</b> {text}
        {detail !== undefined && <small>{detail}</small>}
        {similar.length > 0 && (
          <details>
            <summary>
              {formatCount(similar.length, 'similar event')} since {formatClock(oldest.at)}
              {names && `: ${names}`}
            </summary>
            <ol>{similar.map((change) => item(change))}</ol>
          </details>
        )}
      </div>
    </li>
  )
}
