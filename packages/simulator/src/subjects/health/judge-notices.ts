import { isIP } from 'node:net'
import type { IncidentBody, StatusBody } from '@windrose/api'
import { SILENCE_MS } from '@windrose/health'
import type { History } from '../../history.ts'
import type { FaultKind } from '../../world/faults.ts'
import { type Layout, type Member, OUTSIDE, siteOf } from '../../world/layout.ts'
import type { Network } from '../../world/network.ts'
import type { ReceivedNotice } from '../../world/outside.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { membersOf, onlyEpisode, placesOf, quietMs, SETTLE_ALL_MS, SETTLE_MS, statusOf } from './truth.ts'

/** As docs/how-to/get-notified.md describes it, with its arrival. */
export interface Notice extends Omit<ReceivedNotice, 'body'> {
  readonly status: 'down' | 'up'
  readonly kind: 'site_down' | 'endpoints_unconfirmed' | 'cut_off'
  readonly subject: string
  readonly seenFrom: readonly string[]
  readonly text: string
  readonly harms: readonly { readonly service: string; readonly kind: string; readonly clients: string }[]
  readonly incident: IncidentBody
}

/** S8 and H17: holds the notices about the services of all subjects to the truth. */
export class NoticeJudge {
  readonly #addresses: readonly string[]
  readonly #services: History['settings']['services']
  /** By kind and subject, the oldest first. */
  readonly #topics = new Map<string, readonly Notice[]>()
  /** The topics with harm that a source has caused, and no fault. */
  readonly #emptied = new Set<string>()
  #judged = 0

  constructor({ addresses, settings }: History) {
    this.#services = settings.services
    this.#addresses = addresses
  }

  readonly judge = async (world: World): Promise<void> => {
    for (const { body, ...arrival } of world.outside.notices.slice(this.#judged)) {
      this.#judged++
      const notice = { ...body, ...arrival } as Notice
      const topic = `${notice.kind} ${notice.subject}`
      const before = this.#topics.get(topic) ?? []
      this.#topics.set(topic, [...before, notice])
      if (notice.text.includes('endpoints were removed')) this.#emptied.add(topic)
      if (!world.demands('S8', world.outside.isMisconfigured && 'EH9')) continue
      const status = await statusOf(world, world.server(notice.from.name))
      const flaw =
        findNeedless(world, notice, before, status, this.#isTroubled(world, notice) || this.#emptied.has(topic)) ??
        this.#findUntrue(world, notice, status, listReturned(world, before))
      if (flaw !== undefined) world.breach('S8', `${notice.from.name} sends "${notice.text}", but ${flaw}`)
    }
    if (world.timeline.now % EVERY_MS === 0 && !world.outside.isMisconfigured) await this.#judgeMissing(world)
  }

  /** Whether the site of a notice has had trouble of its own since some time, which is not among the faults. */
  #isTroubled({ network, layout, outside }: World, { subject, incident }: Notice, since = 0): boolean {
    if (incident?.services.some(({ service }) => outside.reporting.has(service))) return true
    return this.#addresses.some((one) => siteOf(layout, one) === subject && network.origins.mayHaveFailed(one, since))
  }

  /** `status` is that of the sender, if it still runs. */
  #findUntrue(
    world: World,
    notice: Notice,
    status: StatusBody | undefined,
    returned: readonly string[],
  ): string | undefined {
    const { kind, subject, seenFrom, from, at, text, incident } = notice
    const emptiedMs = this.#emptiedMs(notice, status)
    const states = world.network.statesSince(at - lagMs(world) - emptiedMs)
    const members = membersOf(world)
    const sees = (some: readonly Member[], addresses: readonly string[], outcome: string): boolean =>
      states.some((state) => some.some((one) => addresses.some((address) => state.probe(one, address) === outcome)))
    if (kind === 'cut_off') {
      const isSo = (state: Network): boolean => state.reaches(from, OUTSIDE) === (notice.status === 'up')
      return states.some(isSo) ? undefined : 'its network says otherwise'
    }
    if (kind === 'endpoints_unconfirmed') return undefined
    // EH9: a server believes its resolver about an alias.
    const isMisled = states.some((state) => state.has('misled', from.name) || state.has('unresolved', from.name))
    const hasAlias = ({ service }: { service: string }): boolean =>
      JSON.stringify(this.#services[service] ?? '').includes('"alias"')
    if (isMisled && incident.services.some(hasAlias)) return undefined
    if (notice.status === 'down') {
      // C3 judges notices about the routine of origins.
      if (this.#isTroubled(world, notice, at - SETTLE_ALL_MS)) return undefined
      if (text.includes('endpoints were removed')) return findKept(notice, status)
      const sick = world.network.episodes.flatMap(({ fault }) => (fault.kind === 'sick' ? fault.at : []))
      // A source may list an address that stands elsewhere.
      const listed = status?.endpoints.flatMap(({ site, target }) => (site === subject ? target : [])) ?? []
      const standing = [...this.#addresses, ...sick].filter((address) => siteOf(world.layout, address) === subject)
      const addresses = [...standing, ...listed.filter((target) => isIP(target) !== 0)]
      const places = placesOf(members)
      const failing = places.filter((place) =>
        sees(
          members.filter(({ site }) => site === place),
          addresses,
          'failure',
        ),
      )
      // A server that has never heard of a place cannot count it.
      const known =
        status === undefined ? 1 : new Set([...status.servers, ...status.agents].map((one) => one.vantage)).size
      // An emptied pool is down for all places, and a sender that has restarted no longer knows which of them saw it fail.
      const needed = emptiedMs > at - world.server(from.name).process!.startedAt ? 0 : known / 2
      const isTrue =
        seenFrom.length === 0 ? failing.length > needed : seenFrom.every((place) => failing.includes(place))
      return isTrue ? undefined : `only [${failing.join(' ')}] of ${places.length} places saw a failure`
    }
    const claimed = /is up again for (.*?), (after|and) /.exec(text)?.[1]?.split(', ') ?? []
    const unseen = incident.services.find(({ service }) => {
      const owner = this.#ownerOf(service, subject)
      const listed = status?.endpoints.filter((one) => one.service === owner && one.site === subject)
      const pool = `${owner}/${subject}/`
      const former = returned.flatMap((id) => (id.startsWith(pool) ? id.slice(pool.length) : []))
      const addresses = listed?.map(({ target }) => target).concat(former)
      // The addresses of an alias are not listed.
      if (addresses === undefined || addresses.some((address) => !this.#addresses.includes(address))) return false
      return claimed.includes(service) && !world.outside.reporting.has(owner) && !sees(members, addresses, 'success')
    })
    return unseen && `nobody has seen an endpoint of ${unseen.service} up there`
  }

  /** The service that has the endpoints of a pool, which may be a nested one. */
  #ownerOf(service: string, site: string): string {
    const { pools } = (this.#services[service] ?? {}) as { pools?: Record<string, { service?: string }> }
    return pools?.[site]?.service ?? service
  }

  /** A pool whose dead endpoints have left it stays down, for the reason and by the places of the start of its incident. */
  #emptiedMs({ status, harms, subject, incident }: Notice, sender: StatusBody | undefined): number {
    if (status === 'up' || sender === undefined || harms.length === 0) return 0
    const owners = harms.map(({ service }) => this.#ownerOf(service, subject))
    const isListed = sender.endpoints.some(({ site, service }) => site === subject && owners.includes(service))
    return isListed ? 0 : Math.max(0, Date.parse(sender.now) - Date.parse(incident.downAt))
  }

  async #judgeMissing(world: World): Promise<void> {
    const { network, timeline, layout } = world
    const only = onlyEpisode(world)
    const wanted = only && WANTED[only.fault.kind]
    const lastedMs = only === undefined ? 0 : Math.min(only.to, timeline.now) - only.from
    if (
      wanted &&
      network.episodes.length === 1 &&
      lastedMs >= PAGED_MS &&
      !this.#topics.has(`${wanted} ${only.fault.at}`)
    )
      world.breach('S8', `nobody has sent a notice of ${wanted} for ${only.fault.at}`)
    if (network.faults.length > 0 || quietMs(world) < endedMs(layout)) return
    const flapping = new Set(
      [...this.#topics.values()].flat().flatMap(({ text, subject }) => (text.includes('flapping') ? subject : [])),
    )
    for (const last of [...this.#topics.values()].map((notices) => notices.at(-1)!)) {
      // EH10: a server that loses its disk, or is off for a week, forgets what it alone has reported.
      const isForgotten = network.episodes.some(
        ({ fault: { kind, at, skewMs = 0 }, to }) =>
          to > last.at &&
          (kind === 'days' ? skewMs >= WEEK_MS : (kind === 'wiped' || kind === 'restored') && at === last.from.name),
      )
      if (flapping.has(last.subject) && !world.demands('S8 end', 'EA3')) continue
      if (
        last.status === 'down' &&
        !isForgotten &&
        ((only !== undefined && !this.#isTroubled(world, last) && !this.#emptied.has(`${last.kind} ${last.subject}`)) ||
          !(await isRecent(world, last.subject, endedMs(layout))))
      )
        world.breach('S8', `all is repaired, but nobody has ended "${last.text}"`)
    }
  }
}

const EVERY_MS = 2000
/** Each server waits so long for the one before it. */
export const RANK_MS = 30_000
/** The way to the receiver and back, and a write to the disk. */
const RESPONSE_MS = 500
const PAGED_MS = 42_000
const WEEK_MS = 7 * 86_400_000
const WANTED: Partial<Record<FaultKind, Notice['kind']>> = {
  burn: 'site_down',
  dead: 'site_down',
  unprobed: 'endpoints_unconfirmed',
}

/** The end of an incident is sent within this time after its repair, even by the last server. */
export function endedMs({ servers }: Layout): number {
  return SETTLE_MS + RANK_MS * (servers.length - 1)
}

/** A verdict describes this much of the past. */
function lagMs(world: World): number {
  return onlyEpisode(world) === undefined ? SETTLE_ALL_MS : SETTLE_MS
}

/** Whether some server has had an incident at a site in the last `ms`: one goes on while its endpoints flap. */
async function isRecent(world: World, site: string, ms: number): Promise<boolean> {
  for (const server of world.servers) {
    const incidents = (await read(world, server, 'GET /api/v1/incidents'))?.body.incidents ?? []
    const since = world.network.wallMs(server.member) - ms
    if (incidents.some((one) => one.site === site && (one.upAt === null || Date.parse(one.upAt) > since))) return true
  }
  return false
}

/** The endpoints that were called up since a topic was opened. They may have left their source before its end is sent. */
function listReturned({ calledUpAt }: World, before: readonly Notice[]): readonly string[] {
  const opening = before.filter(({ status }, i) => status === 'down' && before[i - 1]?.status !== 'down').at(-1)
  return [...calledUpAt].flatMap(([id, at]) => (opening !== undefined && at > opening.at - SETTLE_MS ? id : []))
}

/** S1 and S2 judge whether the sender was right to remove endpoints. One may have joined since the notice. */
function findKept({ harms, subject }: Notice, status: StatusBody | undefined): string | undefined {
  const isKept = ({ service }: Notice['harms'][number]): boolean =>
    status?.endpoints.some(
      (one) =>
        one.service === service &&
        one.site === subject &&
        one.verdict === 'up' &&
        Date.parse(status.now) - Date.parse(one.since ?? '') > EVERY_MS,
    ) === true
  return harms.every((harm) => !harm.clients.includes(' over IPv') && isKept(harm))
    ? 'each of these services has an endpoint up there'
    : undefined
}

/** Why a notice should not have been sent, true or not. `before` are the earlier ones of its topic. */
function findNeedless(
  world: World,
  notice: Notice,
  before: readonly Notice[],
  status: StatusBody | undefined,
  isTroubled: boolean,
): string | undefined {
  const { kind, at, from } = notice
  const cut = status?.problems.find((one) => one.kind === 'cut_off')
  if (
    kind !== 'cut_off' &&
    cut !== undefined &&
    Date.parse(status!.now) - Date.parse(cut.since) > world.timeline.now - at
  )
    return 'it is cut off'
  if (notice.status === 'up' && before.length === 0) return 'nobody has sent the beginning'
  const only = onlyEpisode(world)
  if (!world.demands('H17', (only === undefined || isTroubled) && 'EH4') || only === undefined) return undefined
  if (notice.status === 'down' && only.to - only.from >= PAGED_MS && at > only.to + EVERY_MS)
    return 'the fault is repaired'
  const last = before.at(-1)
  const isTold = ({ kind, clients }: Notice['harms'][number]): boolean =>
    last!.harms.some((one) => one.clients === clients && (one.kind === kind || kind === 'partial'))
  if (last?.status !== notice.status || !notice.harms.every(isTold)) return undefined
  // EH10: a server that dies before it has the receiver's response sends the notice again.
  const { startedAt } = world.server(last.from.name).process!
  if (startedAt >= last.at && startedAt < last.at + RESPONSE_MS) return undefined
  // EH10: servers without a common store may each send one. They need a moment to hear each other again.
  const sharesStore = (state: Network): boolean =>
    world.layout.stores.some(
      (store) => !state.has('frozen', store.name) && [from, last.from].every((one) => state.reachesStore(one, store)),
    )
  return last.from === from || world.network.statesSince(last.at - SILENCE_MS).every(sharesStore)
    ? `${last.from.name} has sent that before`
    : undefined
}
