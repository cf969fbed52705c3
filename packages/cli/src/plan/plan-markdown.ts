import type { PlanBody } from '@windrose/api'
import { visible } from '@windrose/terminal'
import { planHeadline } from './plan-headline.ts'
import { planSections } from './plan-sections.ts'
import { formatPlanSides, LINES_MAX, listPlanRemarks } from './plan-text.ts'

/** Formats a plan as a comment for a pull request. Names, reasons and records are in code blocks, where nothing is markup. */
export function formatPlanMarkdown(body: PlanBody): string {
  const sections = planSections(body, LINES_MAX).flatMap(({ title, lines, leftOut }) => [
    `#### ${title}`,
    codeBlock('diff', [
      ...lines.flatMap(({ mark, text, details = [] }) => [
        `${mark} ${text}`,
        ...details.map((detail) => `    ${detail}`),
      ]),
      ...(leftOut > 0 ? [`  and ${leftOut} more`] : []),
    ]),
  ])
  const foot = codeBlock('text', [formatPlanSides(body), ...listPlanRemarks(body)])
  return [HEADING, codeBlock('text', [planHeadline(body)]), ...sections, foot].join('\n\n')
}

/** Formats why there is no plan, as a comment for a pull request. */
export function formatRefusalMarkdown(lines: readonly string[]): string {
  return [HEADING, '**Refused.**', codeBlock('text', lines)].join('\n\n')
}

const HEADING = '### windrose plan'

/** The fence is longer than any run of backticks inside (CommonMark 4.5). Long lines are cut: a comment has a limited size. */
function codeBlock(language: string, lines: readonly string[]): string {
  const text = lines
    .map(visible)
    .map((line) => (line.length > WIDTH ? `${line.slice(0, WIDTH - 3)}...` : line))
    .join('\n')
  const fence = '`'.repeat((text.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length + 1), 3))
  return `${fence}${language}\n${text}\n${fence}`
}

const WIDTH = 300
