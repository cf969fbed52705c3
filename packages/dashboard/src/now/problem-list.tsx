import type { StatusBody } from '@windrose/api'
import { formatClock } from '@windrose/messages'
import { formatCount } from '@windrose/text'
import type { JSX } from 'preact'
import { useFirstRows } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'
import { listProblemLines, type ProblemLine } from './problem-lines.ts'

/** One line for each problem, the worst first. A line opens to its whole text and its remedy. */
export function ProblemList({ status }: { readonly status: StatusBody }): JSX.Element {
  return <Lines lines={listProblemLines(status)} now={Date.parse(status.now)} />
}

const SHOWN = 6

function Lines({ lines, now }: { readonly lines: readonly ProblemLine[]; readonly now: number }): JSX.Element {
  const [shown, more] = useFirstRows(lines, SHOWN, 'problems')
  return (
    <>
      <ul class="problems lines">
        {shown.map(({ key, label, message, kind, since, remedy, service, consequences }) => (
          <li key={key}>
            <details>
              <summary>
                <b class={label === 'Critical' ? 'harm' : ''}>{label}</b> {message}
                {consequences && <span class="faint"> ({formatCount(consequences.length, 'consequence')})</span>}
              </summary>
              <div>
                <p>
                  {remedy} {service && <a href={linkTo('service', { name: service })}>Open {service}</a>}
                </p>
                <small>
                  <span class="mono">{kind}</span> {since && `since ${formatClock(since, now)}`}
                </small>
                {consequences && <Lines lines={consequences} now={now} />}
              </div>
            </details>
          </li>
        ))}
      </ul>
      {more}
    </>
  )
}
