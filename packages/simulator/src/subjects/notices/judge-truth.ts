import { isIP } from 'node:net'
import type { StatusBody } from '@windrose/api'
import { readDuration } from '@windrose/text'
import {
  hasAlias,
  hasRoutineCause,
  type NoticedHarm,
  type NoticeSample,
  OF_ANSWERS,
  owningService,
  PAGED_MS,
} from '../../evidence/notice.ts'
import { membersOf, onlyEpisode, placesOf, returnMs, SETTLE_ALL_MS, SETTLE_MS } from '../../evidence/truth.ts'
import { type NetworkMember, siteOf } from '../../layout.ts'
import { KEPT, type Ruling } from '../../ruling.ts'
import type { Network } from '../../world/network.ts'
import type { World } from '../../world/world.ts'
import { webAddresses } from '../services/static-services.ts'

/** Judges promise S8: what a notice says has happened in the world. */
export function judgeTruth(sample: NoticeSample): Ruling {
  const { world, history, notice, before, sender, breaks } = sample
  const { kind, status, from, at, incident } = notice
  const states = world.network.statesSince(at - lagMs(world))
  const only = onlyEpisode(world)
  const isLate = only !== undefined && only.to - only.from >= PAGED_MS && at > only.to + JOINED_MS
  if (
    status === 'down' &&
    !OF_ANSWERS.includes(kind) &&
    isLate &&
    !hasRoutineCause(world, history, [...before, notice])
  )
    return breaks('the fault is repaired')
  if (kind === 'cut_off')
    return states.some((state) => passesTest(world, state, from) === (status === 'up'))
      ? KEPT
      : breaks('its network says otherwise')
  if (kind === 'requests_failing' && status === 'down') return judgeFailing(sample)
  // Which votes a server has is known only within the delays of EC1. A1 and H11 judge the problem itself.
  if (kind !== 'site_down') return 'EC1'
  const isMisled = states.some((state) => state.has('misled', from.name) || state.has('unresolved', from.name))
  if (isMisled && incident.services.some(({ service }) => hasAlias(history, service))) return 'EH9'
  return status === 'down' ? judgeDown(sample, sender) : judgeUp(sample, states)
}

/** A9: a probe of each newly named service has failed lately. Only the set `shares` knows how many requests did. */
function judgeFailing(sample: NoticeSample): Ruling {
  const { world, history, notice, sender, breaks } = sample
  const since = notice.at - SHARE_MS
  const states = world.network.statesSince(since)
  const hasFailed = (address: string): boolean =>
    world.network.origins.mayHaveFailed(address, since) ||
    states.some((state) => membersOf(world).some((member) => state.probe(member, address) === 'failure'))
  if (notice.harms.length === 0) return breaks('it names no harm')
  let ruling: Ruling = KEPT
  for (const { service } of notice.harms.filter(({ isNew }) => isNew)) {
    // A name that answers with one site alone is called `service/site`.
    const own = sender.endpoints.filter(
      (endpoint) =>
        endpoint.service === owningService(history, service, endpoint.site) ||
        `${endpoint.service}/${endpoint.site}` === service,
    )
    if (own.some(({ target }) => hasFailed(target))) continue
    if (!world.layout.sites.some((site) => world.outside.pools.get(`${service}/${site}`)?.hasCallers))
      return breaks(`no probe of ${service} has failed`)
    ruling = 'EC1'
  }
  return ruling
}

/** A failed share describes this much of the past. */
const SHARE_MS = 300_000

/** A6: the response of another site is as good as that of a control server. */
function passesTest(world: World, state: Network, member: NetworkMember): boolean {
  const responds = (address: string): boolean =>
    siteOf(world.layout, address) !== member.site && state.probe(member, address) === 'success'
  return state.reachesControl(member) || webAddresses(world).some(responds)
}

/** Each harm has a cause in its own pool, and the places for which the page speaks have seen a failure. */
function judgeDown(sample: NoticeSample, sender: StatusBody): Ruling {
  const { notice, breaks } = sample
  if (notice.harms.length === 0) return notice.text.includes('flapping') ? 'EA3' : breaks('it names no harm')
  // A pool that awaits failback may have recovered long ago. H14 judges the wait.
  const isWait = ({ kind, service }: NoticedHarm): boolean =>
    kind === 'partial' &&
    notice.text.includes('windrose failback') &&
    sender.problems.some(
      ({ kind, subject }) => kind === 'awaits_failback' && subject === `${service}/${notice.subject}`,
    )
  if (notice.harms.every((harm) => !harm.isNew || isWait(harm)) && notice.harms.some(isWait)) return KEPT
  const causes = notice.harms.filter((harm) => !isWait(harm)).map((harm) => findCause(sample, harm))
  const unfounded = causes.find(({ isFounded }) => isFounded === false)?.harm
  if (unfounded !== undefined)
    return breaks(`"${unfounded.kind}" has no cause in ${unfounded.service}/${notice.subject}`)
  const news = causes.filter(({ harm }) => harm.isNew)
  const failing = [...new Set(news.flatMap(({ places }) => places))]
  // A server that has never heard of a place cannot count it.
  const known = new Set([...sender.servers, ...sender.agents].map(({ vantage }) => vantage)).size
  const isSeen =
    notice.seenFrom.length === 0
      ? failing.length > known / 2
      : notice.seenFrom.every((place) => failing.includes(place))
  // What callers withdraw is gone for all places.
  if (isSeen || news.some(({ isWithdrawn }) => isWithdrawn))
    return causes.every(({ isFounded }) => isFounded) ? KEPT : 'EC1'
  if (news.some(({ isWithdrawn }) => isWithdrawn === undefined)) return 'EC1'
  return breaks(`only [${failing.join(' ')}] of ${known} places saw a failure`)
}

/** What the world has done to the pool of a harm. A field is undefined if it depends on what has reached the sender. */
interface Cause {
  readonly harm: NoticedHarm
  /** Enough endpoints have failed or were withdrawn: all for `down`, and else one. */
  readonly isFounded: boolean | undefined
  /** A source has taken an endpoint away, or its pushes have ended. */
  readonly isWithdrawn: boolean | undefined
  /** The places from which a probe has failed. */
  readonly places: readonly string[]
}

function findCause(sample: NoticeSample, harm: NoticedHarm): Cause {
  const { world, history, notice } = sample
  const { network, outside, layout } = world
  const since = notice.at - lagMs(world)
  const failedSince = Math.min(since, notice.at - unreliableMs(sample, harm))
  const states = network.statesSince(failedSince)
  const failsAt = (address: string): readonly NetworkMember[] =>
    membersOf(world).filter(
      (member) =>
        network.origins.mayHaveFailed(address, failedSince) ||
        states.some((state) => state.probe(member, address) === 'failure'),
    )
  const pool = outside.pools.get(`${harm.service}/${notice.subject}`)
  const listed = pool?.addresses ?? listedOf(sample, harm.service)
  // S1 and S2 judge whether the sender was right to remove the endpoints of other subjects.
  if (listed.length === 0) {
    const isEmpty = endpointsOf(sample, harm.service).length === 0 || undefined
    return { harm, isFounded: isEmpty, isWithdrawn: isEmpty, places: [] }
  }
  // The addresses of an alias or a host name are not listed, so any address of the site may be meant.
  const ofSite = history.addresses.filter((address) => siteOf(layout, address) === notice.subject)
  const successors =
    pool === undefined ? successorsOf(sample, harm, listed).filter((address) => failsAt(address).length > 0) : []
  const endpoints = [...listed, ...successors].map((target) => ({
    failing: (isIP(target) === 0 ? ofSite : [target]).flatMap(failsAt),
    isWithdrawn: pool === undefined ? false : pool.wasWithdrawn(notice.from, target, since),
  }))
  const lost = endpoints.map(({ failing, isWithdrawn }) => failing.length > 0 || isWithdrawn)
  return {
    harm,
    isFounded: harm.kind === 'down' ? allOf(lost) : anyOf(lost),
    isWithdrawn: anyOf(endpoints.map(({ isWithdrawn }) => isWithdrawn)),
    places: placesOf(endpoints.flatMap(({ failing }) => failing)),
  }
}

/** For how long after its last failure a pool may still be called unreliable; 0 for other harm. */
function unreliableMs({ history, notice }: NoticeSample, { kind, service }: NoticedHarm): number {
  if (
    kind !== 'partial' ||
    !notice.incident.services.some((affected) => affected.service === service && affected.isUnreliable)
  )
    return 0
  const { services, checks } = history.settings
  const { checks: names = [] } = (services[owningService(history, service, notice.subject)] ?? {}) as {
    checks?: string[]
  }
  const intervals = names.map((name) => (checks[name] as { interval?: string }).interval ?? '0s')
  return returnMs(Math.max(0, ...intervals.map((text) => readDuration(text)!)))
}

/** An address that has never worked has no verdict. It can be a cause only if a revision has put it in place of all of its family. */
function successorsOf(sample: NoticeSample, harm: NoticedHarm, listed: readonly string[]): readonly string[] {
  const { world, history, notice } = sample
  const settings = JSON.stringify(history.settings.services[owningService(history, harm.service, notice.subject)] ?? '')
  const first = settings.split('"').filter((word) => isIP(word) !== 0 && siteOf(world.layout, word) === notice.subject)
  const families = harm.clients.includes('IPv4') ? [4] : harm.clients.includes('IPv6') ? [6] : [4, 6]
  const has = (addresses: readonly string[], family: number): boolean =>
    addresses.some((address) => isIP(address) === family)
  const replaced = families.filter((family) => has(first, family) && !has(listed, family))
  return endpointsOf(sample, harm.service)
    .map(({ target }) => target)
    .filter((address) => replaced.includes(isIP(address)) && !first.includes(address))
}

function anyOf(values: readonly (boolean | undefined)[]): boolean | undefined {
  return values.includes(true) || (values.includes(undefined) ? undefined : false)
}

function allOf(values: readonly (boolean | undefined)[]): boolean | undefined {
  return !values.includes(false) && (values.includes(undefined) ? undefined : true)
}

/** "Up again" needs an endpoint that some place could see up. */
function judgeUp(sample: NoticeSample, states: readonly Network[]): Ruling {
  const { world, history, notice, before, breaks } = sample
  const opening = before.filter(({ status }, i) => status === 'down' && before[i - 1]?.status !== 'down').at(-1)
  const wasSeenUp = (address: string): boolean =>
    states.some((state) => membersOf(world).some((member) => state.probe(member, address) === 'success'))
  let ruling: Ruling = KEPT
  for (const { service } of notice.incident.services.filter(({ endedAs }) => endedAs === undefined)) {
    const pool = `${owningService(history, service, notice.subject)}/${notice.subject}/`
    // An endpoint may have left its source between its recovery and the notice.
    const former = [...world.calledUpAt].flatMap(([id, at]) =>
      id.startsWith(pool) && at > (opening?.at ?? 0) - SETTLE_MS ? id.slice(pool.length) : [],
    )
    const addresses = [...endpointsOf(sample, service).map(({ target }) => target), ...former]
    if (addresses.some(wasSeenUp)) continue
    if (addresses.some((address) => isIP(address) === 0)) ruling = 'ES7'
    else if (world.outside.pools.get(`${service}/${notice.subject}`)?.hasCallers) ruling = 'EC1'
    else if (addresses.some((address) => !history.addresses.includes(address))) ruling = 'EH8'
    else return breaks(`nobody has seen an endpoint of ${service} up there`)
  }
  return ruling
}

function endpointsOf({ history, notice: { subject }, sender }: NoticeSample, service: string): StatusBody['endpoints'] {
  const owner = owningService(history, service, subject)
  return sender.endpoints.filter((endpoint) => endpoint.service === owner && endpoint.site === subject)
}

/** The endpoints of a pool on which the sender had a verdict. Others may have joined since the notice. */
function listedOf(sample: NoticeSample, service: string): readonly string[] {
  const now = Date.parse(sample.sender.now)
  return endpointsOf(sample, service).flatMap(({ target, verdict, since }) =>
    verdict === 'unknown' || (verdict === 'up' && !(now - Date.parse(since ?? '') > JOINED_MS)) ? [] : target,
  )
}

const JOINED_MS = 2000

/** A verdict describes this much of the past. */
function lagMs(world: World): number {
  return onlyEpisode(world) === undefined ? SETTLE_ALL_MS : SETTLE_MS
}
