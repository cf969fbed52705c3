import type { PlanBody, ProblemBody } from '@windrose/api'
import { teamsWithRemovedSites } from '@windrose/config'
import { paint, visible } from '@windrose/terminal'
import { planHeadline } from './plan-headline.ts'
import { type PlanLine, planSections } from './plan-sections.ts'

/** Formats a plan for a terminal: only what differs, the most dangerous first. */
export function formatPlan(body: PlanBody): string {
  const sections = planSections(body, LINES_MAX).map(({ title, lines, leftOut }) =>
    [paint('bold', title), ...lines.flatMap(lineText), ...(leftOut > 0 ? [`  and ${leftOut} more`] : [])].join('\n'),
  )
  return [
    formatPlanSides(body),
    ...sections,
    [...listPlanRemarks(body), paint('bold', planHeadline(body))].join('\n'),
  ].join('\n\n')
}

/** The lines of each kind that are printed; `--json` has more. */
export const LINES_MAX = 20

function lineText({ mark, text, details = [] }: PlanLine): readonly string[] {
  const line = `  ${mark} ${text}`
  return [mark === '!' ? paint('red', line) : line, ...details.map((detail) => `      ${detail}`)]
}

/** What was compared with what. */
export function formatPlanSides({ before, after }: PlanBody): string {
  const health = before.verdicts === 'present' ? 'current health and overrides' : 'every endpoint up'
  return `${before.file}, revision ${before.revision} -> ${after.file}, revision ${after.revision}; ${health}`
}

/** The warnings of the candidate, and what the plan does not show. */
export function listPlanRemarks({ warnings, notes }: PlanBody): readonly string[] {
  const more = warnings.length - WARNINGS_MAX
  const teams = teamsWithRemovedSites(warnings).join(', ')
  return [
    ...warnings.slice(0, WARNINGS_MAX).map((warning) => `warning: ${formatProblemLine(warning)}`),
    ...(more > 0 ? [`and ${more} more warnings: --json lists all`] : []),
    ...(teams === ''
      ? []
      : [`note: tell these teams to remove the site from their files, or their next apply fails: ${teams}`]),
    ...notes.map((note) => `note: ${note}`),
  ]
}

const WARNINGS_MAX = 5

/** A problem of a file in one line. */
export function formatProblemLine({ file, line, column, message, hint }: ProblemBody): string {
  return `${file}:${line}:${column}: ${message}${hint === undefined ? '' : ` (${hint})`}`
}

/** A plan in at most 20 lines of at most 200 characters, without styles or control characters, to keep with a revision. */
export function planSummary(body: PlanBody): string[] {
  // Every reader of the history sees it, so it only counts the tokens.
  const orphans = body.orphans.filter(({ kind }) => kind !== 'token')
  const sections = planSections({ ...body, orphans }, SUMMARY_LINES)
  const lines = sections.flatMap(({ lines: some }) => some.map(({ mark, text }) => `${mark} ${text}`))
  const shown = lines.slice(0, SUMMARY_LINES - 2)
  const more = sections.reduce((sum, { leftOut }) => sum + leftOut, lines.length - shown.length)
  return [planHeadline(body), ...shown, ...(more > 0 ? [`and ${more} more`] : [])]
    .map(visible)
    .map((line) => (line.length > SUMMARY_WIDTH ? `${line.slice(0, SUMMARY_WIDTH - 3)}...` : line))
}

const SUMMARY_LINES = 20
const SUMMARY_WIDTH = 200
