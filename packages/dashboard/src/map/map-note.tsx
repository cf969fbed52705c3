import type { ClientsBody, StatusBody } from '@windrose/api'
import { splitLinks, WEIGHT_NOTES } from '@windrose/api'
import type { ComponentChildren, JSX } from 'preact'

interface MapNoteProps {
  readonly status: StatusBody
  readonly clients?: ClientsBody | undefined
  readonly children?: ComponentChildren
}

/** The text below a map: what it shows, how shares are weighted, and the attribution that the licences of databases require. */
export function MapNote({ status, clients, children }: MapNoteProps): JSX.Element {
  const attributions = new Set(status.geo.databases.flatMap(({ attribution }) => attribution ?? []))
  return (
    <p class="note">
      {children} {clients && WEIGHT_NOTES[clients.weighted.by]}{' '}
      {splitLinks([...attributions].join('; ')).map(({ text, isLink }) =>
        isLink ? (
          <a key={text} href={text} rel="noreferrer">
            {text}
          </a>
        ) : (
          text
        ),
      )}
    </p>
  )
}
