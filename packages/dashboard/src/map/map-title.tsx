import type { JSX } from 'preact'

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
