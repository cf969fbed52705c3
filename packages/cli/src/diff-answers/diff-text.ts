import { formatColumns } from '@windrose/terminal'
import type { AnswerDifference, DiffReport, SideReport } from './compare-servers.ts'
import type { DifferenceKind } from './differences.ts'

const MEANINGS: Readonly<Record<DifferenceKind, string>> = {
  lost: 'queries that a server did not answer',
  rcode: 'queries with different response codes',
  answers: 'queries with different answers',
  scope: 'queries with different ECS scopes',
  ttl: 'names with different TTL ranges',
}

/** Formats a report for people. */
export function formatDiff(report: DiffReport, ignored: ReadonlySet<DifferenceKind>): string {
  const { queries, equal, different, asked, byKind, examples } = report
  const lines = [`${queries} queries: ${equal} identical, ${different} different (${asked} packets)`]
  for (const [kind, meaning] of Object.entries(MEANINGS) as [DifferenceKind, string][]) {
    if (byKind[kind] === 0) continue
    lines.push('', `${byKind[kind]} ${meaning}${ignored.has(kind) ? ' (ignored)' : ''}`)
    const shown = examples.filter((example) => example.kind === kind)
    const rows = shown.map((example) => [
      example.name,
      example.type,
      example.client ?? '-',
      side(example, example.against),
      side(example, example.server),
    ])
    if (rows.length > 0) lines.push(formatColumns(['NAME', 'TYPE', 'CLIENT', 'CURRENT', 'CANDIDATE'], rows))
  }
  return lines.join('\n')
}

function side({ kind }: AnswerDifference, { rcodes, answers, ttl, scopes }: SideReport): string {
  switch (kind) {
    case 'lost':
      return rcodes.length === 0 ? 'no answer' : rcodes.join(' ')
    case 'rcode':
      return rcodes.join(' ')
    case 'answers':
      return answers.length === 0 ? 'nothing' : answers.join(' ')
    case 'scope':
      return scopes.length === 0 ? 'none' : scopes.map((scope) => `/${scope}`).join(' ')
    case 'ttl':
      return ttl === null ? '-' : ttl.min === ttl.max ? `${ttl.min} s` : `${ttl.min} to ${ttl.max} s`
  }
}
