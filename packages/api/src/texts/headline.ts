import type { IncidentBody } from '../bodies/incidents.ts'
import type { OverrideBody } from '../bodies/overrides.ts'
import type { SiteBody, StatusBody } from '../bodies/status.ts'
import { largestMove } from './incident-text.ts'
import { titlesOf } from './site-titles.ts'
import { WEIGHT_WORDS } from './weights.ts'
import { clock, countWords, listWords, partWords } from './words.ts'

/** The answer to "are users hurt?". */
export interface Headline {
  /** Whether users are affected now, or are about to be. */
  readonly isHurt: boolean
  /** One sentence. */
  readonly heading: string
  /** What happened, and its effect. */
  readonly lead: string
}

/**
 * Returns the worst condition: nothing healthy, errors, moved clients, full sites, drained sites, all healthy. The dashboard begins
 * with it, and the messages of `notify` end with it.
 */
export function statusHeadline(status: Omit<StatusBody, 'endpoints' | 'endpointsLeftOut'>): Headline {
  const { problems, sites, overrides, incidents } = status
  const now = Date.parse(status.now)
  const titleOf = titlesOf(sites)
  if (sites.length === 0) {
    return calm('There are no sites yet.', `Add them to ${status.config.file}, then: windrose reload`)
  }
  if (!status.ready) return calm('This server is starting.', `It waits for ${listWords(status.waitingFor)}.`)
  const ofKind = (kind: string): StatusBody['problems'] => problems.filter((problem) => problem.kind === kind)
  if (ofKind('cut_off').length > 0 && status.basis !== 'witnesses') {
    return hurt(
      'Not known: this server is cut off.',
      'It hears nobody else. Ask another server, and repair this network.',
    )
  }
  /** Perhaps only the checks are wrong, or the network of this server. */
  const neverUp = status.services.filter(({ endpoints: { unknown, total } }) => total > 0 && unknown === total)
  const unhealthy = problems.filter(
    ({ kind, subject }) =>
      kind === 'service_unresolved' || (kind === 'service_unhealthy' && !neverUp.some(({ name }) => name === subject)),
  )
  if (unhealthy.length > 0) {
    const subjects = new Set(unhealthy.map(({ subject }) => subject))
    const isAll = status.services.every(({ name }) => subjects.has(name))
    return hurt(
      isAll ? 'Users reach no healthy site.' : `Users of ${listWords([...subjects])} reach no healthy site.`,
      describeProblem(unhealthy[0]!),
    )
  }
  const total = sumEndpoints(sites)
  if (status.prober.targets === 0 && total.up === total.total) {
    return calm('Not known: no checks are configured.', 'DNS answers with every endpoint, whether it works or not.')
  }
  const unconfirmed = ofKind('endpoints_unconfirmed')
  const unseen = `nobody can check endpoints at ${listWords(unconfirmed.map(({ subject }) => titleOf(subject)))}`
  if (unconfirmed.length > 0 && (incidents.length === 0 || total.up === 0)) {
    return hurt(`Not known: ${unseen}.`, describeProblem(unconfirmed[0]!))
  }
  if (status.basis === 'nobody' || total.up === 0) {
    return hurt(
      'Not known: nobody sees an endpoint.',
      'DNS keeps answering by the last verdicts. Look at the network of this server, and at what should report to it.',
    )
  }
  if (neverUp.length > 0) {
    return hurt(
      `Users of ${listWords(neverUp.map(({ name }) => name))} may get errors: no endpoint was ever up.`,
      'DNS answers with all of them. Look at the reasons, and whether the checks are right.',
    )
  }
  const full = ofKind('site_full')
  const tooFull = `${listWords(full.map(({ subject }) => titleOf(subject)))} ${full.length === 1 ? 'is' : 'are'} too full`
  if (incidents.length > 0) {
    const { heading, lead } = incidentHeadline(status, full.length === 0 ? '' : `, and ${tooFull}`)
    return hurt(heading, unconfirmed.length === 0 ? lead : `${lead} ${describeProblem(unconfirmed[0]!)}`)
  }
  if (full.length > 0) return hurt(`${tooFull}.`, full.map(describeProblem).join(' '))
  const others = [
    ['down', total.down],
    ['flapping', total.flapping],
    ['not known yet', total.unknown],
  ] as const
  const state =
    total.up === total.total
      ? `All ${countWords(total.total, 'endpoint')} at ${countWords(sites.length, 'site')} are up.`
      : `${total.up.toLocaleString('en')} of ${countWords(total.total, 'endpoint')} are up, ${listWords(
          others.flatMap(([word, count]) => (count === 0 ? [] : `${count.toLocaleString('en')} ${word}`)),
        )}.`
  const drained = overrides.filter(({ action }) => action === 'drain').map((one) => describeDrain(one, titleOf, now))
  const lead = [state, ...drained.slice(0, 2)].join(' ')
  const doubt = problems.find(({ kind }) => kind in DOUBTS)
  if (doubt === undefined) return calm('All users reach a healthy site.', lead)
  return calm(`Users reach a healthy site, but ${DOUBTS[doubt.kind]}.`, `${describeProblem(doubt)} ${lead}`)
}

/** Problems that hurt nobody yet, but make the verdicts less certain. */
const DOUBTS: Readonly<Record<string, string>> = {
  checks_not_running: 'some checks cannot run',
  clock_wrong: 'a clock is wrong',
}

/**
 * Describes sites that clients were moved away from. Other sites are healthy, otherwise the service would have no healthy
 * endpoint.
 */
function incidentHeadline(
  { incidents, sites, services: known, now: time }: Parameters<typeof statusHeadline>[0],
  andFull: string,
): Headline {
  const now = Date.parse(time)
  const titleOf = titlesOf(sites)
  const names = [...new Set(incidents.map(({ site }) => site))]
  const lost = listWords(names.map(titleOf))
  const areDown = names.every((name) => sites.some((site) => site.name === name && isDown(site)))
  const services = [...new Set(incidents.flatMap((one) => one.services.map(({ service }) => service)))]
  const verb = names.length === 1 ? (areDown ? 'is' : 'fails') : areDown ? 'are' : 'fail'
  const what = `${lost} ${verb} ${areDown ? 'down' : `for ${listWords(services)}`}`
  const { site, downAt, reason } = incidents[0]!
  const began = `${titleOf(site)} went down at ${clock(downAt, now)}: ${reason}. `
  const go = describeMoves(
    incidents[0]!,
    titleOf,
    known.map(({ name }) => name),
  )
  const expireAt = Math.max(...incidents.map(({ cachesExpireAt }) => Date.parse(cachesExpireAt)))
  if (now < expireAt) {
    return hurt(
      `${what}: users may get errors until ${clock(expireAt, now)} UTC.`,
      `${began}${go}Resolvers may answer with the old addresses until then.`,
    )
  }
  const move = largestMove(...incidents)
  const part =
    move === undefined ? 'some clients' : `${move.share > 0 ? partWords(move.share) : 'no'} ${WEIGHT_WORDS[move.by]}`
  return hurt(
    `${what}: ${part} go to other sites${andFull}.`,
    `${began}${go}${areDown ? `Nobody is sent to ${lost} any more: cached` : 'Cached'} answers have expired.`,
  )
}

/** Describes the first service in the configuration that lost clients, which is usually the main one. */
function describeMoves(
  { services }: IncidentBody,
  titleOf: (site: string) => string,
  order: readonly string[],
): string {
  const losers = services.filter(({ moved }) => moved !== null && moved.length > 0)
  const { service, moved } = losers.sort((a, b) => order.indexOf(a.service) - order.indexOf(b.service))[0] ?? {}
  const targets = moved?.flatMap(({ to }) => (to === null ? [] : titleOf(to))) ?? []
  return targets.length === 0 ? '' : `DNS now sends its users of ${service} to ${listWords(targets)}. `
}

/** Whether a site has endpoints, and all are down. */
export function isDown({ endpoints }: Pick<SiteBody, 'endpoints'>): boolean {
  return endpoints.total > 0 && endpoints.down === endpoints.total
}

function describeDrain(
  { target, author, reason, expiresAt }: OverrideBody,
  titleOf: (site: string) => string,
  now: number,
): string {
  const until = expiresAt === null ? '' : `, until ${clock(expiresAt, now)}`
  return `${target.startsWith('site:') ? titleOf(target.slice(5)) : target} is drained by ${author}: ${reason}${until}.`
}

function describeProblem({ message }: StatusBody['problems'][number]): string {
  return `${message[0]!.toUpperCase()}${message.slice(1)}.`
}

function sumEndpoints(sites: readonly SiteBody[]): Omit<SiteBody['endpoints'], 'drained'> {
  const sum = (key: keyof SiteBody['endpoints']): number =>
    sites.reduce((all, { endpoints }) => all + endpoints[key], 0)
  return { total: sum('total'), up: sum('up'), down: sum('down'), flapping: sum('flapping'), unknown: sum('unknown') }
}

function calm(heading: string, lead: string): Headline {
  return { isHurt: false, heading, lead }
}

function hurt(heading: string, lead: string): Headline {
  return { isHurt: true, heading, lead }
}
