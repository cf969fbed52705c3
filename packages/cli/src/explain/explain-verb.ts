import { basename } from 'node:path'
import type {
  AreaExplanationBody,
  ExplainedAreaBody,
  ExplainedDecisionBody,
  ExplanationBody,
  PickBody,
  UnitsBody,
} from '@windrose/api'
import { explainHeadline, formatLearntEntry, formatRoute, isClientCode, withCountry } from '@windrose/messages'
import { paint, print, printJson } from '@windrose/terminal'
import { formatMore, formatNumber, formatPrecisePercent, parseEndpointId } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { WHAT_IF_TIMEOUT_MS } from '../client/waits.ts'
import { formatUtcTime, readMoment } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { EXPLAIN } from '../verbs/inspect.ts'

/** `windrose explain`: asks the running server, or with `--current` a configuration with every endpoint up. */
export async function explain(input: InputOf<typeof EXPLAIN>): Promise<void> {
  const { name, type, client, classes, resolver, at, code, current } = input
  const time = at === undefined ? undefined : readMoment(at, new Date(), 'past')
  const about = isClientCode(name) ? { code: name } : { name, code }
  const question = { ...about, type, client: client && withCountry(client), classes, resolver, at: time }
  const explanation =
    current === undefined
      ? await clientOf(input).call('GET /api/v1/explain', question, { timeoutMs: WHAT_IF_TIMEOUT_MS })
      : await (await import('./explain-file.ts')).explainFile(current, question)
  if (input.json) printJson(explanation)
  else print(formatExplanation(explanation))
}

/** Formats the answer in one sentence, then the decision and the trace of each name; for an area, those of each client class. */
function formatExplanation(explanation: ExplanationBody | AreaExplanationBody): string {
  const { heading } = explainHeadline(explanation)
  if (!('classes' in explanation)) return `${heading}\n\n${clientText(explanation)}`
  return (explanation.parts.length > 0 ? `${heading}\n\n` : '') + areaExplanationText(explanation)
}

function areaExplanationText({ question, units, classes, classesLeftOut }: AreaExplanationBody): string {
  const count = classes.length + classesLeftOut
  if (count === 0) return `${question.client}: the geo databases have no network in this area`
  const number = count === 1 ? 'all in one client class' : `in ${count} client classes`
  const parts = [`${paint('bold', question.client ?? '')}: ${countUnits(units)}, ${number}`]
  for (const [i, { units: part, shares, explanation }] of classes.entries()) {
    const share = [sharePart(shares.ipv4, '/24s', units.ipv4), sharePart(shares.ipv6, '/48s', units.ipv6)]
    const head = `class ${i + 1} of ${count}: ${share.filter(Boolean).join(', ')} (${countUnits(part)}), such as`
    parts.push(`${head} ${explanation.question.client}`, clientText(explanation))
  }
  if (classesLeftOut > 0) parts.push(`and ${classesLeftOut} smaller classes: --classes ${count} shows all`)
  return parts.join('\n\n')
}

function countUnits({ ipv4, ipv6 }: UnitsBody): string {
  return `${formatUnits(ipv4)} /24s and ${formatUnits(ipv6)} /48s`
}

function formatUnits(units: number): string {
  return units.toLocaleString('en-US', { maximumFractionDigits: 2 })
}

/** Empty if the area has no clients of this family. */
function sharePart(share: number, unit: string, all: number): string {
  return all === 0 ? '' : `${formatPrecisePercent(share, 4)} of its ${unit}`
}

function clientText(explanation: ExplanationBody): string {
  const { question, place, response, names, past } = explanation
  const who = question.client ?? `resolver ${question.resolver}`
  const lines = [`${paint('bold', `${question.name} ${question.type}`)} for ${who}`]
  if (past !== undefined)
    lines.push(`time     ${formatUtcTime(past.at)}`, ...past.notes.map((note) => paint('yellow', `note     ${note}`)))
  lines.push(`place    ${place === null ? 'not in any geo database' : placeText(place)}`)
  for (const name of names) {
    const where = [name.kind, name.zone && `in zone ${name.zone}`, name.service && `by service ${name.service}`]
    lines.push('', `${paint('bold', name.owner)} is ${where.filter(Boolean).join(' ')}`)
    for (const line of decisionLines(name)) lines.push(line)
    for (const hint of name.hints ?? []) {
      const family = hint.family === 'ipv4' ? 'IPv4' : 'IPv6'
      lines.push(`  ${paint('bold', `${family} addresses of ${hint.target}`)} by service ${hint.service}`)
      for (const line of decisionLines(hint)) lines.push(line)
    }
  }
  const scope = response.scope === null ? '' : `, scope /${response.scope}`
  lines.push('', `answer   ${response.rcode} (${response.flags.join(' ')})${scope}`)
  for (const record of [...response.answers, ...response.authorities]) lines.push(`  ${record}`)
  return lines.join('\n')
}

function decisionLines({ service, clientClass, decision, picked }: Partial<ExplainedDecisionBody>): string[] {
  if (decision === undefined) return []
  const line = (head: string, text: string): string => `  ${head.padEnd(10)} ${text}`
  return [
    ...(clientClass?.areas ?? []).map((area) => line('area', areaText(area, service))),
    ...(clientClass?.routes ?? []).map((route) => line('distance', `${route.site}: ${formatRoute(route)}`)),
    ...(clientClass?.learnt === undefined ? [] : [line('learnt', formatLearntEntry(clientClass.learnt))]),
    ...decision.trace.map(({ stage, text }) => line(stage, text)),
    ...decision.variants.map(({ share, endpoints, more = 0 }) =>
      line(`${(share * 100).toFixed(share < 0.01 ? 3 : 1)} %`.padStart(8), endpoints.join(', ') + formatMore(more)),
    ),
    ...(picked === undefined ? [] : [line('pick', pickText(picked))]),
    ...leftOutTexts(decision.leftOut).map((text) => line('left out', text)),
  ]
}

/** Groups endpoints by reason, in the order of the first endpoint of each. */
function leftOutTexts(leftOut: ExplainedDecisionBody['decision']['leftOut']): string[] {
  const byReason = new Map<string, string[]>()
  for (const { endpoint, reason } of leftOut) byReason.getOrInsert(reason, []).push(endpoint)
  return [...byReason].map(([reason, endpoints]) => `${endpoints.join(', ')}: ${reason}`)
}

/** Formats only addresses; the variants above show the whole ids, `service/site/target`. */
function pickText({ client, bucket, buckets, endpoints }: PickBody): string {
  const targets = endpoints.map((id) => parseEndpointId(id).endpoint)
  return `by client ${client}: bucket ${bucket} of ${formatNumber(buckets)} -> ${targets.join(', ')}`
}

/** Names the service only if it is nested in the one that answers. */
function areaText({ service, area, by }: ExplainedAreaBody, answering: string | undefined): string {
  return `${area}${by === null ? '' : ` by ${basename(by)}`}${service === answering ? '' : ` in service ${service}`}`
}

function placeText(place: NonNullable<ExplanationBody['place']>): string {
  const names = [place.city, place.subdivision, place.country, place.continent]
  const known = names.filter((part) => part !== undefined).join(', ')
  const at = place.latitude === undefined ? '' : ` at ${place.latitude}, ${place.longitude}`
  return `${known || 'unknown location'}${at} (${place.prefix} in ${basename(place.database)})`
}
