import { KINDS } from '@windrose/api'
import type { ServiceChoice } from '@windrose/core'
import type { Problem } from '@windrose/fleet'
import { formatExtent, formatIncident, presentExtent } from '@windrose/messages'
import { formatFirst, formatList, formatRoughDuration } from '@windrose/text'
import { type Incident, toIncidentBody } from '../incidents/incident.ts'
import type { RecordedAction } from '../incidents/records/record.ts'
import { hasNoAddress } from './evidence.ts'
import { type Group, groupOf } from './groups.ts'

/** The facts that a text needs besides its problems. */
export interface TextContext {
  readonly seenFrom: readonly string[]
  readonly sites: readonly { readonly name: string; readonly title?: string | undefined }[]
  /** The pools with `failback: manual`, as `service/site`. */
  readonly manualPools: ReadonlySet<string>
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
  const [own, ...others] = [...Map.groupBy(problems, groupOf).values()].sort(
    (a, b) => Number(isSuspect(a)) - Number(isSuspect(b)),
  )
  const { kind } = own![0]!
  const isPage = KINDS[kind].severity === 'page'
  const change = isPage ? context.findChange(servicesOf(problems), at) : undefined
  const isServed = !hasNoAddress(problems)
  const awaits = ({ kind, impact, labels }: Problem): boolean =>
    kind === 'site_down' &&
    (impact!.awaitsFailback ?? (isServed && !impact!.isIdle && context.manualPools.has(labels!.pool![0]!)))
  const held = problems.find(awaits)?.labels?.pool?.[0]
  const remedy =
    held !== undefined
      ? `Check ${held}, then run windrose failback ${held}.`
      : change && kind === 'site_down'
        ? 'Repair the site, or undo that change.'
        : KINDS[kind].remedy
  const users = kind === 'site_down' ? describeUsers(own!, isServed, context) : []
  const rest = [
    flaps && 'It is flapping, so this page stays open.',
    change &&
      `Changed ${formatRoughDuration(at - change.at)} earlier by ${clip(change.by, 3)}: ${clip(change.text, CHANGE_WORDS)}.`,
    remedy && `What to do: ${remedy}`,
  ]
  const doubt = seenFrom.length > 0 ? `, seen from ${formatFirst(seenFrom, 3)} only` : ''
  const unserved = distinct(
    problems.flatMap(({ kind, impact }) =>
      kind === 'site_down' && impact!.kind === 'no_address' ? impact!.clients : [],
    ),
  )
  const lead = (named: number): string =>
    `${label}${doubt}: ${unserved.length === 0 ? '' : `no healthy address for ${formatFirst(unserved, named)}; `}${describeGroup(own!, named, context, false)}.`
  const also = (
    named: number,
    describe = (some: readonly Problem[]) => describeGroup(some, named, context, true),
  ): string | false => others.length > 0 && `Also: ${formatFirst(others.map(describe), Math.max(2, named))}.`
  for (const named of [5, 3, 2, 1]) {
    const text = join(lead(named), also(named), ...users, ...rest)
    if (!isPage || countWords(text) <= PAGE_WORDS_MAX) return text
  }
  // The sites that share the page get no other, so their names stay.
  const end = join(
    also(1, ([first]) => clip(titleOf(first!.subject, context), 2)),
    ...rest,
  )
  return join(clip(lead(1), PAGE_WORDS_MAX - countWords(end)), end)
}

function isSuspect([first]: readonly Problem[]): boolean {
  return first!.kind === 'unreliable'
}

function join(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ')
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
        ? [...byMessage].map(
            ([text, same]) =>
              `${servicesOf(same).length === 1 ? 'service' : 'services'} ${formatFirst(servicesOf(same), named)}: ${text}`,
          )
        : messages
      return [...texts.slice(0, named), ...(texts.length > named ? [`and ${texts.length - named} more`] : [])].join(
        '; ',
      )
    }
  }
}

/** The open incident of a site, with only those services of some problems that still fail there. */
function findFailing(
  problems: readonly Problem[],
  { incidents }: TextContext,
  site = problems[0]!.subject,
): Incident | undefined {
  const incident = incidents(site)
  const byName = new Map(incident?.upAt === undefined ? incident?.services.map((hurt) => [hurt.service, hurt]) : [])
  const services = servicesOf(problems)
    .flatMap((service) => byName.get(service) ?? [])
    .filter(({ now }) => now !== 'over')
  return services.length === 0 ? undefined : { ...incident!, services }
}

/** Where users are is said only if they have a healthy address, and at a site that has not failed too. */
function describeUsers(
  problems: readonly Problem[],
  isServed: boolean,
  context: TextContext,
): readonly (string | false)[] {
  const incident = findFailing(problems, context)
  if (incident === undefined) return [isServed && 'Its users stay at the standby.']
  const places = distinct(incident.services.flatMap(({ moved }) => moved?.flatMap(({ to }) => to ?? []) ?? []))
  const titles = places.flatMap((site) => (findFailing(problems, context, site) ? [] : titleOf(site, context)))
  const names = new Set(servicesOf(problems))
  return [
    isServed &&
      (problems.every(({ impact }) => impact!.isIdle)
        ? 'It had no users.'
        : titles.length > 0 && `Its users now go to ${formatFirst(titles, 2)}.`),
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
