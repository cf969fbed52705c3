import type { ClientsBody, StatusBody } from '@windrose/api'
import { splitLinks, WEIGHT_NOTES } from '@windrose/messages'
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

interface MapTitleProps {
  readonly services: readonly { readonly name: string }[]
  readonly value: string | undefined
  readonly onChoice: (service: string) => void
  /** The words before the name of the service. */
  readonly children: string
}

/** The heading of a map, with the choice of the service that it shows. */
export function MapTitle({ services, value, onChoice, children }: MapTitleProps): JSX.Element {
  return (
    <h2>
      {children}{' '}
      {services.length < 2 ? (
        value
      ) : (
        <select aria-label="Service on the map" value={value} onChange={(event) => onChoice(event.currentTarget.value)}>
          {services.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      )}
    </h2>
  )
}
