import type { RegionBody } from '@windrose/api'
import { regionShapes, WORLD_WIDTH } from '@windrose/geo'
import type { ComponentChildren, JSX } from 'preact'
import { useId, useMemo } from 'preact/hooks'

interface DividedCountryProps {
  /** The SVG path of the country. */
  readonly outline: string
  readonly regions: readonly RegionBody[]
  readonly styleOf: (region: RegionBody) => { readonly class: string; readonly fill?: string }
  /** The tooltip. */
  readonly children: ComponentChildren
}

/** A country whose regions get different sites. */
export function DividedCountry({ outline, regions, styleOf, children }: DividedCountryProps): JSX.Element {
  const id = useId()
  const shapes = useMemo(
    () => regionShapes(regions, ({ before, after }) => `${before} ${after}`, WORLD_WIDTH),
    [regions],
  )
  return (
    <>
      <clipPath id={id}>
        <path d={outline} />
      </clipPath>
      <g class="regions" clip-path={`url(#${id})`}>
        {shapes.map(({ region, path }) => (
          <path key={`${region.before} ${region.after}`} d={path} {...styleOf(region)} />
        ))}
      </g>
      <path d={outline} fill="transparent">
        {children}
      </path>
    </>
  )
}
