import { clock } from '@windrose/api'
import type { JSX } from 'preact'
import type { Change } from './changes.ts'

/** What happened, newest first. */
export function ChangeList({ changes }: { readonly changes: readonly Change[] }): JSX.Element {
  if (changes.length === 0) return <p class="faint">No events.</p>
  return (
    <ol class="events">
      {changes.map(({ at, isHarm, subject, text, detail }) => (
        <li key={`${at} ${subject} ${text}`}>
          <time dateTime={new Date(at).toISOString()}>{clock(at)}</time>
          <span class={isHarm ? 'bad' : ''}>
            <b>{subject}</b> {text}
            {detail !== undefined && <small>{detail}</small>}
          </span>
        </li>
      ))}
    </ol>
  )
}
