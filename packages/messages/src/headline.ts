import type { IncidentBody, OverrideBody, SiteBody, StatusBody } from '@windrose/api'
import { formatCount, formatFraction, formatList, formatNumber, parseOverrideTarget } from '@windrose/text'
import { formatClock } from './clock.ts'
import { errorsOf } from './incident-course.ts'
import {
  formatExtent,
  formatStage,
  isSiteLostIn,
  presentExtent,
  stagesOf,
  worstIncidentsFirst,
} from './incident-extent.ts'
import { largestMove, ongoingServices } from './incident-text.ts'
import { countAlive, failingNotes, formatDrained, shownCounts, titlesOf } from './status-words.ts'
import { WEIGHT_WORDS } from './traffic-words.ts'

/** The answer to "are users affected?". */
export interface Headline {
  /** Whether users are affected now, or are about to be. */
  readonly isHurt: boolean
  /** Whether no endpoint is down and there is no problem at all. */
  readonly isHealthy?: boolean
  /** One sentence. */
  readonly heading: string
  /** What happened, and its effect. */
  readonly lead: string
}

type Summary = Omit<StatusBody, 'endpoints' | 'endpointsLeftOut'>

/**
 * Names the cause first, then the worst effect: nothing healthy, errors, moved clients, full sites, drained sites, all healthy. The
 * dashboard begins with it, and the messages of `notify` end with it.
 */
export function statusHeadline(status: Summary): Headline {
  const { ready, waitingFor } = status
  if (ready || !waitingFor.includes('stopping')) return judgeStatus(status)
  const stopping = 'This server is stopping.'
  // It still answers, and knows as much as before. If it was never ready, it knows nothing.
  if (waitingFor.length > 1) return calm(stopping, 'It had not finished its start.')
  const { isHurt, heading, lead } = judgeStatus({ ...status, ready: true })
  return isHurt ? hurt(heading, `${lead} ${stopping}`) : calm(stopping, `${heading} ${lead}`)
}

function judgeStatus(status: Summary): Headline {
  const { problems, sites, incidents, causes } = status
  const titleOf = titlesOf(sites)
  if (sites.length === 0) {
    return calm('There are no sites yet.', `Add them to ${status.config.file}, then run: windrose reload`)
  }
  if (!status.ready) return calm('This server is starting.', `It is waiting for ${formatList(status.waitingFor)}.`)
  const ofKind = (kind: string): StatusBody['problems'] => problems.filter((problem) => problem.kind === kind)
  if (ofKind('cut_off').length > 0 && status.basis !== 'witnesses') {
    return hurt(
      'Status unknown: this server is isolated.',
      'It cannot reach any other server or agent. Use another server, and check the network of this one.',
    )
  }
  const [hidden] = ofKind('name_servers_unreachable')
  if (hidden !== undefined) return afterOutage(status, 'the name servers cannot be reached', describeProblem(hidden))
  const unresolvable = ofKind('zone_unresolvable')
  if (unresolvable.length > 0) {
    const zones = unresolvable.length === 1 ? 'a zone does' : `${unresolvable.length} zones do`
    return afterOutage(status, `${zones} not resolve`, describeProblem(unresolvable[0]!))
  }
  /** Perhaps only the checks are wrong, or the network of this server. */
  const neverUp = status.services.filter(({ endpoints: { unknown, total } }) => total > 0 && unknown === total)
  const neverUpNames = new Set(neverUp.map(({ name }) => name))
  const unhealthy = problems.filter(
    ({ kind, subject }) =>
      kind === 'service_unresolved' || (kind === 'service_unhealthy' && !neverUpNames.has(subject)),
  )
  if (unhealthy.length > 0) {
    const subjects = new Set(unhealthy.map(({ subject }) => subject))
    const isAll = status.team === undefined && status.services.every(({ name }) => subjects.has(name))
    const effect = `users${isAll ? '' : ` of ${formatList([...subjects])}`} reach no healthy site`
    const caused = strandedBy(incidents, status)
    const busiest = unhealthy.find(({ subject }) => subject === caused[0]?.subject) ?? unhealthy[0]!
    return afterOutage(status, effect, describeProblem(busiest), caused.length === subjects.size)
  }
  const total = sumEndpoints(sites)
  if (status.team !== undefined && total.total === 0) return calmHeadline(status)
  if (status.prober.targets === 0 && total.up === total.total) {
    return calm(
      'Status unknown: no health checks are configured.',
      'DNS answers with every endpoint, whether it works or not.',
    )
  }
  const unconfirmed = ofKind('endpoints_unconfirmed')
  if (unconfirmed.length > 0 && (incidents.length === 0 || total.up === 0)) {
    const [cause] = causes
    const places = formatList(unconfirmed.map(({ subject }) => titleOf(subject)))
    const heading =
      cause === undefined
        ? `Status unknown: endpoints at ${places} cannot be checked.`
        : `${titleOf(cause.subject)} is unreachable: endpoints at ${places} cannot be checked.`
    return hurt(heading, [...causes, unconfirmed[0]!].map(describeProblem).join(' '))
  }
  // The error outlasts a repair by two probes, and the note does not.
  const noted = new Set(failingNotes(status).map(({ service }) => service))
  const failing = ofKind('answers_failing').filter(({ subject }) => noted.has(subject))
  if (failing.length > 0) {
    const effect = `users of ${formatList(failing.map(({ subject }) => subject))} get failing answers`
    return afterOutage(status, effect, describeProblem(failing[0]!))
  }
  if (status.basis === 'nobody' || countAlive(total) + total.flapping === 0) {
    return hurt(
      'Status unknown: no health check reaches any endpoint.',
      'DNS answers from the last known health. Check the network of this server, and the agents that report to it.',
    )
  }
  if (neverUp.length > 0) {
    const effect = `users of ${formatList(neverUp.map(({ name }) => name))} may get errors: no endpoint has ever been up`
    return afterOutage(status, effect, 'DNS answers with all of them. Make sure that the health checks are right.')
  }
  const shares = [...ofKind('requests_failing')].sort((a, b) => (b.failedShare ?? 0) - (a.failedShare ?? 0))
  const unreliable = [...shares, ...ofKind('pool_unreliable')].filter(({ level }) => level === 'error')
  if (unreliable.length > 0) {
    const services = new Set(unreliable.map(({ subject, service = subject }) => service))
    return afterOutage(status, `users of ${formatList([...services])} may get errors`, describeProblem(unreliable[0]!))
  }
  const [lostZone] = ofKind('zone_not_refreshed').filter(({ level }) => level === 'error')
  if (lostZone !== undefined) {
    return afterOutage(status, `zone ${lostZone.subject} is missing or has expired`, describeProblem(lostZone))
  }
  const full = ofKind('site_full')
  const overloaded = `${formatList(full.map(({ subject }) => titleOf(subject)))} ${full.length === 1 ? 'is' : 'are'} over capacity`
  if (incidents.length > 0) {
    const { heading, lead } = incidentHeadline(status, full.length === 0 ? '' : `, and ${overloaded}`)
    return hurt(heading, unconfirmed.length === 0 ? lead : `${lead} ${describeProblem(unconfirmed[0]!)}`)
  }
  if (full.length > 0) return hurt(`${overloaded}.`, full.map(describeProblem).join(' '))
  return calmHeadline(status)
}

/** The services of incidents, or their fenced areas, that have no healthy endpoint now. The service with most queries comes first. */
export function strandedBy(
  incidents: readonly IncidentBody[],
  { problems }: Pick<StatusBody, 'problems'>,
): readonly { readonly subject: string; readonly service: string }[] {
  const down = new Set(incidents.flatMap((incident) => presentExtent(incident).down))
  const counted = incidents.flatMap(ongoingServices).filter(({ weighted }) => weighted?.by === 'queries')
  const queries = new Map(counted.map(({ service, weighted }) => [service, weighted!.units]))
  return problems
    .flatMap(({ kind, subject, service = subject }) =>
      kind === 'service_unhealthy' && down.has(service) ? { subject, service } : [],
    )
    .sort((a, b) => (queries.get(b.service) ?? 0) - (queries.get(a.service) ?? 0))
}

function calmHeadline({ sites, problems, notes, overrides, config, now, team }: Summary): Headline {
  const total = sumEndpoints(sites.map((site) => ({ ...site, endpoints: shownCounts(site.endpoints) })))
  const used = sites.filter(({ endpoints }) => team === undefined || endpoints.total > 0)
  const others = [
    ['passive', total.passive],
    ['down', total.down],
    ['flapping', total.flapping],
    ['unknown', total.unknown],
  ] as const
  const state =
    total.up === total.total
      ? (['There are no endpoints.', 'The only endpoint is up.', 'Both endpoints are up.'][total.total] ??
        `All ${formatCount(total.total, 'endpoint')} at ${formatCount(used.length, 'site')} are up.`)
      : `${formatNumber(total.up)} of ${formatCount(total.total, 'endpoint')} are up, ${formatList(
          others.flatMap(([word, count]) => (count === 0 ? [] : `${formatNumber(count)} ${word}`)),
        )}.`
  const drains = overrides.filter(({ action }) => action === 'drain')
  const drained = drains.slice(0, 2).map((drain) => describeDrain(drain, titlesOf(sites), Date.parse(now)))
  if (drains.length > 2) drained.push(`Also in force: ${formatCount(drains.length - 2, 'more drain')}.`)
  const lead = [state, ...drained].join(' ')
  const [failing] = failingNotes({ notes })
  if (failing !== undefined) {
    // A verdict follows the probes by some seconds. Until then, "all are up" would contradict the note.
    const counts = total.up === total.total ? [] : [state]
    return calm(failingHeading(failing), [describeProblem(failing), ...counts, ...drained].join(' '))
  }
  // Clients may still be connected to an endpoint that is down, and DNS cannot see them (A4).
  const isAnyDown = total.down > 0
  const doubt = problems.find(({ kind }) => kind in DOUBTS)
  if (doubt !== undefined) {
    const who = isAnyDown ? 'New connections' : 'Users'
    return calm(`${who} reach a healthy site, but ${DOUBTS[doubt.kind]}.`, `${describeProblem(doubt)} ${lead}`)
  }
  const open = problems.length + (config.lastError === undefined ? 0 : 1)
  const attention = open === 0 ? '' : ` ${formatCount(open, 'problem')} ${open === 1 ? 'needs' : 'need'} attention.`
  if (team !== undefined && total.total === 0) return calm(`Team ${team} has no endpoints.`, attention.trim())
  const who = `${isAnyDown ? 'New connections' : 'All users'}${team === undefined ? '' : ` of team ${team}`}`
  return {
    ...calm(`${who} reach a healthy site.`, `${lead}${attention}`),
    isHealthy: open === 0 && countAlive(total) === total.total,
  }
}

function failingHeading({ kind, service }: NonNullable<StatusBody['notes']>[number]): string {
  if (kind === 'path_broken') return `Some locations cannot reach an address of ${service}.`
  if (kind === 'path_unreliable') return 'The path between two locations is unreliable.'
  return kind === 'unreliable' ? 'Some endpoints are unreliable.' : 'Some answers have a failing address.'
}

/** Problems that affect no user yet, but belong in the heading. */
const DOUBTS: Readonly<Record<string, string>> = {
  checks_not_running: 'some checks cannot run',
  probes_limited: 'some endpoints limit their probes',
  prober_behind: 'some checks run late',
  clock_wrong: 'a clock is wrong',
  service_drained: 'a drained site still gets traffic',
}

/** Puts the sites that are down, if any, before an effect on users. `isCaused`: the effect is known to follow from them. */
function afterOutage(status: Summary, effect: string, detail: string, isCaused = false): Headline {
  if (status.incidents.length === 0) return hurt(`${capitalize(effect)}.`, detail)
  const { what, began, moves } = describeOutage(status)
  return hurt(`${what}${isCaused ? ':' : ', and'} ${effect}.`, `${began}${moves}${detail}`)
}

/** Describes sites that clients were moved away from, while every service still has a healthy endpoint. */
function incidentHeadline(status: Summary, andFull: string): Headline {
  const { incidents } = status
  const now = Date.parse(status.now)
  const { what, began, moves } = describeOutage(status)
  const felt = incidents.filter((incident) => ongoingServices(incident).some(({ isIdle }) => !isIdle))
  if (felt.length === 0) return hurt(`${what}: no users were sent there${andFull}.`, began.trim())
  const failUntil = Math.max(...incidents.flatMap(errorsOf).map(({ to }) => to))
  // The problem of such clients is raised a moment later.
  if (failUntil === Infinity) return hurt(`${what}: some users reach no healthy site.`, `${began}${moves}`.trim())
  if (now < failUntil) {
    return hurt(
      `${what}: new connections may fail until ${formatClock(failUntil, now)} UTC.`,
      `${began}${moves}Resolvers may cache the old addresses until then.`,
    )
  }
  const move = largestMove(...incidents)
  const haveExpired = felt.every(({ cachesExpireAt }) => Date.parse(cachesExpireAt) <= now)
  const lead = `${began}${moves}${haveExpired ? 'Cached answers have expired.' : ''}`.trim()
  if (move?.share === 0) return hurt(`${what}: no ${WEIGHT_WORDS[move.by]} go to other sites${andFull}.`, lead)
  // The share is that of one service.
  const isOneOfMany = new Set(incidents.flatMap(ongoingServices).map(({ service }) => service)).size > 1
  const part =
    move && ` (${formatFraction(move.share)} ${WEIGHT_WORDS[move.by]}${isOneOfMany ? ` of ${move.service}` : ''})`
  return hurt(`${what}: new connections go to other sites${part ?? ''}${andFull}.`, lead)
}

/** The sites that have failed; when the worst one did, with its servers and stores; and where its clients go. */
function describeOutage(status: Summary): Record<'what' | 'began' | 'moves', string> {
  const titleOf = titlesOf(status.sites)
  const incidents = worstIncidentsFirst(status.incidents, status)
  const worst = incidents[0]!
  const [first, ...later] = stagesOf(worst)
  const stages = [first, ...later.slice(-1)].map((stage) => {
    const when = formatClock(stage.at, Date.parse(status.now))
    const why = stage === first ? `: ${worst.reason}` : ''
    return `${titleOf(worst.site)} ${formatStage(stage, worst, status)} at ${when}${why}. `
  })
  const lost = status.causes.slice(0, 2).map((cause) => `${describeProblem(cause)} `)
  if (status.causes.length > 2) lost.push(`Also lost: ${formatCount(status.causes.length - 2, 'more site')}. `)
  const { down, partial } = presentExtent(worst)
  const works = down.length + partial.length === 0 && !isSiteLostIn(worst, status)
  const flaps = works ? [`${titleOf(worst.site)} passes its checks now, but has failed repeatedly. `] : []
  // An incident also begins when clients leave a pool that only flaps. Then nothing went down at that time.
  const hasFailed = !works || worst.services.some(({ leftAt }) => leftAt !== undefined)
  const move = largestMove(worst)
  const targets = move?.moved.flatMap(({ to }) => (to === null ? [] : titleOf(to))) ?? []
  return {
    what: describeSites(incidents, status),
    began: [...lost, ...(hasFailed ? stages : []), ...flaps].join(''),
    moves: targets.length === 0 ? '' : `DNS now sends its ${move!.service} traffic to ${formatList(targets)}. `,
  }
}

/** `fra and iad are down; ams is down for billing`. Sites share a clause only if the same is true of each. */
function describeSites(incidents: readonly IncidentBody[], status: Summary): string {
  const alike = new Map<string, IncidentBody[]>()
  for (const incident of incidents) {
    const { down, partial, unreliable = [], flapping = [] } = presentExtent(incident)
    const key = isSiteLostIn(incident, status)
      ? ''
      : JSON.stringify([down, partial, unreliable, flapping].map((some) => [...some].sort()))
    alike.set(key, [...(alike.get(key) ?? []), incident])
  }
  const groups = [...alike.values()]
  const named = groups.length > CLAUSES ? groups.slice(0, CLAUSES - 1) : groups
  const titleOf = titlesOf(status.sites)
  const clauses = named.map((group) => {
    const verb = group.length === 1 ? 'is' : 'are'
    const extent = isSiteLostIn(group[0]!, status) ? `${verb} down` : formatExtent(presentExtent(group[0]!), verb)
    return `${formatList(group.map(({ site }) => titleOf(site)))} ${extent}`
  })
  const others = incidents.length - named.flat().length
  return [...clauses, ...(others === 0 ? [] : [`${others} more sites have failures`])].join('; ')
}

/** More would not be read as a heading. */
const CLAUSES = 3

function describeDrain(
  { target, author, reason, expiresAt, share }: OverrideBody,
  titleOf: (site: string) => string,
  now: number,
): string {
  const until = expiresAt === null ? '' : `, until ${formatClock(expiresAt, now)}`
  const parsed = parseOverrideTarget(target)
  return `${parsed.kind === 'site' ? titleOf(parsed.site) : target} is ${formatDrained({ share })} by ${author}: ${reason}${until}.`
}

function describeProblem({ message }: { readonly message: string }): string {
  return `${capitalize(message)}.`
}

function capitalize(text: string): string {
  return `${text[0]!.toUpperCase()}${text.slice(1)}`
}

type Counted = 'total' | 'up' | 'passive' | 'down' | 'flapping' | 'unknown'

function sumEndpoints(sites: readonly SiteBody[]): Record<Counted, number> {
  const sum = (key: Counted): number => sites.reduce((all, { endpoints }) => all + (endpoints[key] ?? 0), 0)
  return {
    total: sum('total'),
    up: sum('up'),
    passive: sum('passive'),
    down: sum('down'),
    flapping: sum('flapping'),
    unknown: sum('unknown'),
  }
}

function calm(heading: string, lead: string): Headline {
  return { isHurt: false, heading, lead }
}

function hurt(heading: string, lead: string): Headline {
  return { isHurt: true, heading, lead }
}
