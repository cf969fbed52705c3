import { KINDS } from '@windrose/api'
import type { ServiceChoice } from '@windrose/core'
import type { Problem } from '@windrose/fleet'
import { formatExtent, formatIncident, presentExtent } from '@windrose/messages'
import { formatFirst, formatList, formatRoughDuration } from '@windrose/text'
import { type Incident, toIncidentBody } from '../incidents/incident.ts'
import type { RecordedAction } from '../incidents/records/record.ts'
import { type Group, groupOf } from '../problems/problem-keys.ts'

/** The facts that a text needs besides its problems. */
export interface TextContext {
  readonly seenFrom: readonly string[]
  readonly sites: readonly { readonly name: string; readonly title?: string | undefined }[]
  readonly incidents: (site: string) => Incident | undefined
  /** Whether a pool of the chosen services is out of the answers, and responds with errors now. */
  readonly respondsWithErrors: (incident: Incident, isChosen: ServiceChoice) => boolean
  /** The last change that has touched one of these services, in the ten minutes before a time. */
  readonly findChange: (services: readonly string[], at: number) => RecordedAction | undefined
}

/** The most words of a page. It must fit the screen of a phone. */
export const PAGE_WORDS_MAX = 60

/**
 * Says what has failed, who is affected, and what to do. The group of the first problem leads, and the others share its page. `at` is the
 * time of the first notification about them.
 */
export function describeProblems(
  label: 'New' | 'Ongoing',
  problems: readonly Problem[],
  context: TextContext & { readonly flaps: boolean; readonly at: number },
): string {
  const { seenFrom, flaps, at } = context
  const [own, ...others] = Map.groupBy(problems, groupOf).values()
  const { kind } = own![0]!
  const isPage = KINDS[kind].severity === 'page'
  const change = isPage ? context.findChange(servicesOf(problems), at) : undefined
  const held = distinct(problems.flatMap(({ impact, labels }) => (impact?.awaitsFailback ? labels!.pool! : [])))
  const remedy =
    held.length > 0 ? `Check ${formatFirst(held, 1)}, then run windrose failback ${held[0]}.` : KINDS[kind].remedy
  const rest = [
    ...(kind === 'site_down' ? describeUsers(own!, context) : []),
    flaps && 'It is flapping, so this stays open until 15 quiet minutes.',
    change &&
      `Changed ${formatRoughDuration(at - change.at)} earlier by ${clip(change.by, 2)}: ${clip(change.text, CHANGE_WORDS)}.`,
    remedy && `What to do: ${remedy}`,
  ].filter((sentence) => typeof sentence === 'string')
  const room = isPage ? PAGE_WORDS_MAX - countWords(rest.join(' ')) : Number.POSITIVE_INFINITY
  const doubt = seenFrom.length > 0 ? `, seen from ${formatFirst(seenFrom, 3)} only` : ''
  const compose = (named: number): string => {
    const unserved = distinct(
      problems.flatMap(({ kind, impact }) =>
        kind === 'site_down' && impact!.kind === 'no_address' ? impact!.clients : [],
      ),
    )
    const also = others.map((some) => describeGroup(some, named, context, true))
    const lacking = unserved.length === 0 ? '' : `no healthy address for ${formatFirst(unserved, named)}; `
    return `${label}${doubt}: ${lacking}${describeGroup(own!, named, context, false)}.${also.length === 0 ? '' : ` Also: ${formatFirst(also, Math.max(2, named))}.`}`
  }
  const named = [5, 3, 2].find((count) => countWords(compose(count)) <= room) ?? 1
  return [clip(compose(named), room), ...rest].join(' ')
}

/** `named` is the most items of a list. A group that only shares a page `isBrief`. */
function describeGroup(problems: readonly Problem[], named: number, context: TextContext, isBrief: boolean): string {
  const { kind, subject, message } = problems[0]!
  const title = titleOf(subject, context)
  const messages = distinct(problems.map((problem) => problem.message))
  const clients = formatFirst(distinct(problems.map(({ impact, subject }) => impact?.clients ?? subject)), named)
  switch (kind) {
    case 'site_down': {
      const incident = findFailing(problems, context)
      if (incident === undefined)
        return `site ${title} is up, but awaits failback for ${formatFirst(servicesOf(problems), named)}`
      const extent = formatExtent(presentExtent(toIncidentBody(incident)), 'is', (services) =>
        formatFirst(services, named),
      )
      return `site ${title} ${extent}${isBrief ? '' : `: ${clip(incident.services[0]!.outages?.at(-1)?.reason ?? incident.reason, REASON_WORDS)}`}`
    }
    case 'unreliable':
      return `some probes fail for ${clients}`
    case 'endpoints_unconfirmed':
      return `site ${title} lacks health data: ${message}`
    case 'cut_off':
      return `server ${subject} is cut off: the connectivity test fails, so its health checks do not count`
    case 'answers_failing':
    case 'requests_failing':
      return messages.length === 1
        ? message
        : `${kind.replace('_failing', '')} fail for ${clients}. For example, ${message}`
    case 'isolated': {
      const sites = formatList(distinct(problems.map(({ about }) => titleOf(about.site!, context))).sort(), named + 1)
      const unserved = distinct(
        problems.flatMap(({ impact }) => (impact!.kind === 'no_address' ? impact!.clients : [])),
      )
      const lacks = unserved.length === 0 ? '' : `, and has no healthy address for ${formatFirst(unserved, named)}`
      return `${title} cannot reach ${sites}${lacks} (${clip(message, REASON_WORDS)}). It hears few other vantages, so the fault may be its own`
    }
    default: {
      if (isBrief) return `pool ${clients} is unreliable`
      // One machine may serve a thousand services, and is named once.
      const byMessage = Map.groupBy(problems, (problem) => problem.message)
      const texts = KINDS[kind].togetherMs
        ? [...byMessage].map(([text, same]) => `${formatFirst(servicesOf(same), named)}: ${text}`)
        : messages
      return [...texts.slice(0, named), ...(texts.length > named ? [`and ${texts.length - named} more`] : [])].join(
        '; ',
      )
    }
  }
}

/** The open incident of some problems, with only those of their services that still fail. */
function findFailing(problems: readonly Problem[], { incidents }: TextContext): Incident | undefined {
  const incident = incidents(problems[0]!.subject)
  const byName = new Map(incident?.upAt === undefined ? incident?.services.map((hurt) => [hurt.service, hurt]) : [])
  const services = servicesOf(problems)
    .flatMap((service) => byName.get(service) ?? [])
    .filter(({ now }) => now !== 'over')
  return services.length === 0 ? undefined : { ...incident!, services }
}

function describeUsers(problems: readonly Problem[], context: TextContext): readonly (string | false)[] {
  const incident = findFailing(problems, context)
  if (incident === undefined) return ['Its users stay at a later tier.']
  const places = distinct(incident.services.flatMap(({ moved }) => moved?.flatMap(({ to }) => to ?? []) ?? []))
  const names = new Set(servicesOf(problems))
  return [
    problems.every(({ impact }) => impact!.isIdle)
      ? 'It had no users.'
      : places.length > 0 &&
        `Its users get ${formatFirst(
          places.map((site) => titleOf(site, context)),
          2,
        )}.`,
    context.respondsWithErrors(incident, (service) => names.has(service)) &&
      'Connected clients stay there, and get errors.',
  ]
}

/** Says that a group is over. `problems` are those of its last notifications that this server has seen. */
export function describeEnd(
  { kind, subject }: Group,
  incident: Incident,
  problems: readonly Problem[],
  context: TextContext,
): string {
  const title = titleOf(subject, context)
  const clients =
    formatFirst(distinct(problems.flatMap(({ impact }) => impact?.clients ?? [])), 5) || 'the reported services'
  const ends: Partial<Record<Group['kind'], string>> = {
    site_down:
      incident.services.length === 0
        ? `no server sees the failure at site ${title} any more`
        : formatIncident(toIncidentBody(incident), (site) => titleOf(site, context)),
    endpoints_unconfirmed: `site ${title} has health data again`,
    cut_off: `server ${subject} is no longer cut off`,
    answers_failing: `clients of ${clients} no longer get failing answers, unless an operator has announced that`,
    requests_failing:
      'the failed share of all reported services is low again, unless an operator has announced an outage',
    isolated: `${title} no longer reports that it is isolated`,
    zone_unresolvable: 'no checked zone has a lost delegation or a broken chain of trust any more',
    name_servers_unreachable: 'each zone has a reachable name server again',
  }
  const was = incident.reason && `. It was: ${clip(incident.reason, PAGE_WORDS_MAX - REASON_WORDS)}`
  return `Resolved: ${ends[kind] ?? `problem ${kind}${subject && ` of ${subject}`} has ended${was}`}.`
}

function titleOf(site: string, { sites }: TextContext): string {
  return sites.find(({ name }) => name === site)?.title ?? site
}

/** Those whose clients have no address come first. */
function servicesOf(problems: readonly Problem[]): readonly string[] {
  return distinct(
    [...problems.filter(({ impact }) => impact?.kind === 'no_address'), ...problems].flatMap(
      ({ about }) => about.services ?? [],
    ),
  )
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)]
}

function countWords(text: string): number {
  return text.match(/\S+/g)?.length ?? 0
}

function clip(text: string, wordsMax: number): string {
  return countWords(text) <= wordsMax ? text : `${text.match(/\S+/g)!.slice(0, wordsMax).join(' ')}...`
}

const REASON_WORDS = 12
const CHANGE_WORDS = 9
