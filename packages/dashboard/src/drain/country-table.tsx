import type { ClientsBody } from '@windrose/api'
import { nameCountry, WEIGHT_HEADINGS } from '@windrose/messages'
import { formatPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { movedCountries, newSitesOf } from '../map/countries.ts'
import { Chip } from '../sites/site-table.tsx'

interface CountryTableProps {
  readonly clients: ClientsBody | undefined
  readonly colours: ReadonlyMap<string, string>
  readonly isOld: boolean
}

const SHOWN = 7

/** The countries where clients move, each with the share of all clients that it moves: the content of the map as a table. */
export function CountryTable({ clients, colours, isOld }: CountryTableProps): JSX.Element | undefined {
  const [isOpen, open] = useState(false)
  const movers = movedCountries(clients)
  if (clients === undefined || movers.length === 0) return undefined
  return (
    <section class="later" aria-busy={isOld}>
      <div class="head">
        <h2>Rerouted countries of {clients.service}</h2>
        {movers.length > SHOWN && (
          <button type="button" class="link" onClick={() => open(!isOpen)}>
            {isOpen ? 'Show fewer' : `Show all ${movers.length} countries`}
          </button>
        )}
      </div>
      <table class="dense">
        <thead>
          <tr>
            <th>Country</th>
            <th class="n">{WEIGHT_HEADINGS[clients.weighted.by]} (est.)</th>
            <th>New site</th>
          </tr>
        </thead>
        <tbody>
          {movers.slice(0, isOpen ? undefined : SHOWN).map(([code, country]) => (
            <tr key={code}>
              <td>{nameCountry(code)}</td>
              <td class="n">{formatPercent(country.movedWeight)}</td>
              <td>
                {newSitesOf(country).map((site) => (
                  <span key={site}>
                    <Chip colour={colours.get(site ?? '')} />
                    {site ?? 'nowhere'}{' '}
                  </span>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
