import type { IncidentReportBody } from '@windrose/api'
import { reportSummary, reportTables } from '@windrose/messages'
import { formatColumns, paint } from '@windrose/terminal'
import { formatCount, printableText } from '@windrose/text'
import { escapeMarkdown, markdownList, markdownTable } from '../markdown.ts'

/** More rows of one table would push the summary out of a terminal's sight. */
const ROWS_SHOWN = 60
/** The action that loads a configuration lists each of its changes. */
const ACTION_LENGTH = 120

/** The report of an incident for a terminal. */
export function formatIncidentReport(report: IncidentReportBody): string {
  const { heading, effects, gaps } = reportSummary(report)
  const summary = [paint('bold', heading), ...effects, ...gaps.map((gap) => paint('yellow', gap))]
  const actions = report.actions.map((action) => ({ ...action, text: shorten(action.text) }))
  const parts = reportTables({ ...report, actions }).map(({ title, headings, rows, notes }) => {
    const more = rows.length - ROWS_SHOWN
    const capitals = headings.map((text) => text.toUpperCase())
    return [
      paint('bold', `${title}:`),
      ...(rows.length === 0 ? [] : [formatColumns(capitals, rows.slice(0, ROWS_SHOWN))]),
      ...(more > 0 ? [`and ${formatCount(more, 'more row')}: --markdown and --json list all`] : []),
      ...notes,
    ]
  })
  return [summary, ...parts].map((lines) => lines.join('\n')).join('\n\n')
}

function shorten(text: string): string {
  return text.length > ACTION_LENGTH ? printableText(text, ACTION_LENGTH) : text
}

/** The whole report of an incident, for a post-mortem. */
export function formatIncidentMarkdown(report: IncidentReportBody): string {
  const { heading, effects, gaps } = reportSummary(report)
  const parts = reportTables(report).flatMap(({ title, headings, rows, notes }) => [
    `## ${title}`,
    markdownTable(headings, rows),
    notes.map(escapeMarkdown).join('\n'),
  ])
  return [
    `# Incident ${escapeMarkdown(report.id)}`,
    escapeMarkdown(heading),
    markdownList([...effects, ...gaps]),
    ...parts,
  ]
    .filter((text) => text !== '')
    .join('\n\n')
}
