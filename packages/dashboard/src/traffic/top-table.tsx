import type { TrafficBody } from '@windrose/api'
import { queryCount } from '@windrose/api'
import { printPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'

interface TopTableProps {
  readonly title: string
  readonly column: string
  readonly rows: TrafficBody['names']
  /** All queries of the span. */
  readonly total: number
  readonly isEstimated?: boolean
  /** For keys that are codes; others are shown as they are. */
  readonly nameOf?: (key: string) => string
}

const SHOWN = 8

/** The most frequent keys of one list, with their share of all queries. */
export function TopTable({ title, column, rows, total, isEstimated, nameOf }: TopTableProps): JSX.Element {
  const [isOpen, open] = useState(false)
  return (
    <section>
      <div class="head">
        <h2>{title}</h2>
        {rows.length > SHOWN && (
          <button type="button" class="link" onClick={() => open(!isOpen)}>
            {isOpen ? `Top ${SHOWN}` : `Top ${rows.length}`}
          </button>
        )}
      </div>
      {rows.length === 0 ? (
        <p class="faint">No queries.</p>
      ) : (
        <table class="dense top-table">
          <thead>
            <tr>
              <th>{column}</th>
              <th class="n">{isEstimated ? 'Queries, estimated' : 'Queries'}</th>
              <th class="n">Share</th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, isOpen ? undefined : SHOWN).map(({ key, queries }) => {
              const share = Math.min(1, queries / Math.max(1, total))
              return (
                <tr key={key}>
                  <td class={nameOf === undefined ? 'mono' : ''}>{nameOf?.(key) ?? key}</td>
                  <td class="n">{queryCount(queries)}</td>
                  <td class="n share" style={{ '--v': String(share) }}>
                    {printPercent(share)}
                  </td>
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
    </section>
  )
}
