import { WEIGHT_WORDS } from '@windrose/messages'
import { formatPercent } from '@windrose/text'
import { escapeMarkdown, markdownList, markdownTable } from '../markdown.ts'
import { formatUtcTime } from '../times.ts'
import type { DrillReport } from './drill-report.ts'

/** The report of a drill as Markdown. */
export function formatDrillMarkdown(report: DrillReport): string {
  const { site, outcome, refusals, warnings, override } = report
  const sections = [
    `# Drill of ${escapeMarkdown(site)}: ${outcome}`,
    markdownList([...refusals.map((text) => `Refused: ${text}`), ...warnings.map((text) => `Warning: ${text}`)]),
    ...prediction(report),
    ...(override === null ? [] : [...events(report), ...leaving(report), '## What this report measures', MEASURES]),
  ]
  return sections.filter((text) => text !== '').join('\n\n')
}

function prediction({ predicted: { services, loads, ttlSeconds } }: DrillReport): readonly string[] {
  const moves = services.map(({ service, by, moved, moves: all }) => {
    const targets = all.map(({ to, share }) => `${formatPercent(share)} to ${to ?? 'no site'}`).join(', ')
    return `${service}: ${formatPercent(moved)} of ${by === undefined ? 'the clients' : WEIGHT_WORDS[by]} move${targets && `: ${targets}`}`
  })
  return [
    '## What was predicted',
    markdownList([...moves, `Cached answers expire within ${ttlSeconds} s`]),
    markdownTable(
      ['site', 'load before', 'predicted load', 'limit', 'unit'],
      loads.map(({ site, before, after, limit, unit }) => [site, figure(before), figure(after), figure(limit), unit]),
    ),
  ]
}

function events({ override, end, servers, observed }: DrillReport): readonly string[] {
  const { startsAt, author, reason } = override!
  const how = end?.clearedBy == null ? 'as planned' : `early, by ${end.clearedBy}`
  return [
    '## What happened',
    markdownList([
      `Started at ${formatUtcTime(startsAt)} by ${author}: ${reason}`,
      ...(end === null ? [] : [`Ended at ${formatUtcTime(end.at)} ${how}`]),
      `In force at ${servers.have.join(', ')}`,
      ...(servers.missing.length === 0 ? [] : [`Did not reach ${servers.missing.join(', ')}`]),
    ]),
    markdownTable(
      ['site', 'peak load', 'last load', 'source of the load', 'last answers per second'],
      observed.map(({ site, peakLoad, lastLoad, isReported, lastAnswers }) => {
        const source = isReported ? 'reported' : peakLoad === null ? 'none' : 'counted answers'
        return [site, figure(peakLoad), figure(lastLoad), source, figure(lastAnswers)]
      }),
    ),
  ]
}

function leaving(report: DrillReport): readonly string[] {
  const own = report.observed.find(({ site }) => site === report.site)
  const after = (seconds: number | null): string =>
    seconds === null ? 'not seen during the drill' : `after ${seconds} s`
  const stopped =
    own?.lastAnswers === null ? 'not measured, because no site has a capacity' : after(report.answersStoppedSeconds)
  return [
    '## How long traffic took to leave',
    markdownList([
      `Every server had the drain: ${after(report.inForceSeconds)}`,
      `No server answered with the site any more: ${stopped}`,
      `The last cached answer expired: ${after(report.trafficLeftSeconds)}`,
      ...(own?.isReported ? [`The reported load fell to a tenth: ${after(report.loadLeftSeconds)}`] : []),
    ]),
    'DNS moves only new connections, so connected clients may have stayed longer.',
  ]
}

const MEASURES = `Once a second it reads the DNS answers of all reachable servers, and the load that endpoints report, if they do.
Servers measure and exchange their rates every 2 s, so the end of the answers shows a few seconds late.
The expiry of cached answers is computed: the end of the answers plus the longest TTL. Only a reported load shows clients
that ignore the TTL or keep connections open.`

function figure(value: number | null): string {
  return value === null ? 'unknown' : String(Number(value.toFixed(2)))
}
