import type { AreaExplanationBody } from '@windrose/api'
import { formatPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { linkTo } from '../route.ts'
import { Chip } from '../sites/site-table.tsx'

interface AreaPartsProps {
  readonly area: AreaExplanationBody
  readonly colours: ReadonlyMap<string, string>
}

/** Where the clients of an area go. What follows explains one network of the largest class. */
export function AreaParts({ area, colours }: AreaPartsProps): JSX.Element | null {
  const { parts } = area
  const { name, type } = area.question
  if (parts.length === 0) return null
  return (
    <>
      <table>
        <thead>
          <tr>
            <th>Site</th>
            <th class="n">{parts[0]!.example.includes(':') ? '/48' : '/24'} networks</th>
            <th>Example</th>
          </tr>
        </thead>
        <tbody>
          {parts.map(({ share, sites, example }) => (
            <tr key={example}>
              <td>
                {sites.length === 0 && 'no address'}
                {sites.map((site) => (
                  <span key={site} class="goes">
                    <Chip colour={colours.get(site)} />
                    {site}
                  </span>
                ))}
              </td>
              <td class="n">{formatPercent(share)}</td>
              <td>
                <a class="mono" href={linkTo('explain', { name: name.replace(/\.$/, ''), type, client: example })}>
                  {example}
                </a>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="note">The details below are for {area.classes[0]?.explanation.question.client}.</p>
    </>
  )
}
