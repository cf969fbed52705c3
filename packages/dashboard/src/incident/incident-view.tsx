import type { StatusBody } from '@windrose/api'
import type { ReportTable } from '@windrose/messages'
import { reportSummary, reportTables } from '@windrose/messages'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { Filter, matchesFilter } from '../common/filter.tsx'
import { useFirstRows } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'

interface IncidentViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** The report of an incident, in the words of `windrose incident show`. */
export function IncidentView({ status, asked }: IncidentViewProps): JSX.Element {
  const id = asked.get('id') || undefined
  const [filter, setFilter] = useState('')
  // Counts and the records of other servers arrive without an event, so the report is requested every ten seconds.
  const mark = `${changeMarkOf(status)} ${status.now.slice(0, 18)}`
  const { body, error, isOld } = useResponse('GET /api/v1/incidents/{id}', id === undefined ? id : { id }, mark)
  if (body === undefined) {
    const lead = id === undefined ? 'Choose an incident in the timeline.' : (error ?? 'Loading …')
    return <MainMessage isHurt={false} heading="Incident report" lead={lead} />
  }
  const { heading, effects, gaps } = reportSummary(body)
  return (
    <>
      <MainMessage isHurt={false} isOld={isOld} heading={heading} lead={effects[0]!}>
        {effects.slice(1).map((text) => (
          <p key={text} class="lead">
            {text}
          </p>
        ))}
        {gaps.length > 0 && <p class="lead faint">{gaps.join(' ')}</p>}
        <div class="actions">
          <Filter value={filter} onInput={setFilter} />
          <small>
            For the post-mortem: <span class="mono">windrose incident show {body.id} --markdown</span>
          </small>
        </div>
      </MainMessage>
      <div class="wide stack" aria-busy={isOld}>
        {reportTables(body).map((table) => (
          <Part key={table.title} {...table} filter={filter} />
        ))}
      </div>
    </>
  )
}

const SHOWN = 10

function Part({ title, headings, rows, notes, filter }: ReportTable & { readonly filter: string }): JSX.Element {
  const [shown, more] = useFirstRows(
    rows.filter((row) => matchesFilter(row, filter)),
    SHOWN,
    'rows',
  )
  return (
    <section>
      <h2>{title}</h2>
      {shown.length > 0 ? (
        <table class="cards report">
          <thead>
            <tr>
              {headings.map((heading) => (
                <th key={heading}>{heading}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((row, i) => (
              <tr key={i}>
                {row.map((cell, column) => (
                  <td key={column} data-label={column === 0 ? undefined : headings[column]}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      ) : (
        rows.length > 0 && <p class="faint">No row matches the filter.</p>
      )}
      {more}
      {notes.length > 0 && <p class="note">{notes.join(' ')}</p>}
    </section>
  )
}
