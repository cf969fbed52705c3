import type { StatusBody } from '@windrose/api'
import { statusHeadline } from '@windrose/messages'
import { type ArrivedNotice, namesService, noticesOf, openPages, PAGED_MS } from '../../evidence/notice.ts'
import { HEARD_MS, RETURN_MS, readServerStatus, returnMs } from '../../evidence/truth.ts'
import { WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, KEPT, type Line } from '../../ruling.ts'
import { askNetworks } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from './init-fleet.ts'

/** A service whose pools have only gray failures and rolling deploys, and at most one stretch of the former each. */
export interface GrayService extends InitService {
  readonly intervalMs: number
  /** Its check does not have `when_unreliable: note`. */
  readonly avoids: boolean
  /** It has manual failback, and its check lacks that key. */
  readonly isSpared: boolean
}

/** A time in which most vantages see most endpoints of a pool fail by chance. All three are on the timeline. */
interface Stretch {
  readonly from: number
  /** By then so many probes have failed that chance is no excuse. */
  readonly knownAt: number
  readonly to: number
}

/**
 * Judges promise C8, and A8 for unreliable addresses: what the clients of the first pool get, and what people are told. It keeps no score.
 */
export class UnreliableJudge {
  readonly #service: GrayService
  /** By pool. */
  readonly #stretches: (Stretch | undefined)[]
  /** By address: the same for each machine. */
  readonly #machines = new Map<string, Stretch>()

  /** The servers that have sent the clients of the first pool elsewhere. */
  readonly #movers = new Set<string>()
  /** When a status last had one of its endpoints as down. */
  #downAt = Number.NEGATIVE_INFINITY

  constructor(service: GrayService) {
    this.#service = service
    this.#stretches = service.pools.map(() => undefined)
  }

  readonly judge = async (world: World): Promise<void> => {
    const { now } = world.timeline
    this.#observe(world)
    if (now < WARM_MS) return
    // EH3: a server that starts has not yet heard the others.
    const servers = world.servers.filter(({ process }) => process!.isAlive && now - process!.startedAt >= HEARD_MS)
    for (const server of servers)
      for (const addresses of askNetworks(world, server, this.#service.name))
        this.#judgeAnswer(world, server, addresses)
    if (now % STATUS_MS !== 0) return
    // A pool that awaits failback is drained, and its incident has told of it.
    if (this.#movers.size > 0) return
    const isUnreliable = this.#isUnreliable(world)
    for (const server of servers) {
      if (isUnreliable === undefined) world.rule('C8 status', 'EC1')
      else this.#judgeStatus(world, server, (await readServerStatus(world, server))!, isUnreliable)
    }
    this.#judgePages(world)
  }

  #observe({ network, layout, timeline: { now } }: World): void {
    const { pools, intervalMs } = this.#service
    const isMost = (some: readonly unknown[], all: readonly unknown[]): boolean => 2 * some.length > all.length
    const witnessesOf = (address: string) => layout.servers.filter((server) => network.grayFailureFor(server, address))
    for (const [i, addresses] of pools.entries()) {
      const failing = addresses.filter((address) => isMost(witnessesOf(address), layout.servers))
      for (const address of failing) {
        const { effect, share } = network.grayFailures.get(address)!
        // TCP repairs most losses in time.
        const probes = FAILURES / (effect === 'loss' ? share ** 2 : share)
        const stretch = this.#machines.get(address) ?? { from: now, knownAt: now + probes * intervalMs + HEARD_MS }
        this.#machines.set(address, { ...stretch, to: now })
      }
      if (isMost(failing, addresses)) this.#stretches[i] = this.#machines.get(failing[0]!)
    }
  }

  /** Undefined while the servers may believe either. */
  #isUnreliable({ timeline: { now } }: World, forMs = 0): boolean | undefined {
    const [own] = this.#stretches
    if (own === undefined || now > own.to + returnMs(this.#service.intervalMs)) return false
    return (own.to === now && now >= own.knownAt + forMs) || undefined
  }

  #judgeAnswer(world: World, server: ServerMachine, addresses: readonly string[]): void {
    const { name, pools, avoids, isSpared } = this.#service
    const { now } = world.timeline
    const [own, ...others] = this.#stretches
    const isAway = !addresses.some((address) => pools[0]!.includes(address))
    const gives = `${server.name} answers ${name} with [${addresses.join(' ')}], although`
    const isUnreliable = this.#isUnreliable(world)
    // Several failures in a row are a fall, after which the pool may flap.
    const mayFlap =
      own !== undefined &&
      now <= own.to + RETURN_MS &&
      pools[0]!.some((address) => world.calledDown.has(`${name}/${world.layout.sites[0]}/${address}`))
    const mustStay = (line: Line, why: string): void =>
      world.rule(line, isAway && mayFlap ? 'EC3' : brokenBy(isAway && `${gives} ${why}`))
    const bad = addresses.find(
      (address) => this.#machines.get(address)?.to === now && now >= this.#machines.get(address)!.knownAt,
    )
    if (own === undefined && avoids && this.#machines.size > 0)
      world.rule('C8 machine', brokenBy(bad && `${gives} ${bad} is unreliable, and its neighbours are clean`))
    if (isSpared) this.#judgeSpared(world, server, isAway, gives)
    else if (own === undefined) mustStay('C8 stays', 'its first pool is reliable')
    else if (!avoids) mustStay('C8 stays', 'its check asks only for a note')
    else if (isUnreliable === false) mustStay('C8 returns', 'its first pool has long been repaired')
    else if (others.every((stretch) => stretch?.to === now && stretch.from < own.from))
      mustStay('C8 stays', 'no other pool was clean')
    else if (own.to === now && others.every((stretch) => stretch === undefined))
      world.rule(
        'C8 leaves',
        isUnreliable ? brokenBy(!isAway && `${gives} it is unreliable, and the others are clean`) : 'EC1',
      )
  }

  /** Only a fall begins a manual failover, and nothing ends it. */
  #judgeSpared(world: World, { name: server }: ServerMachine, isAway: boolean, gives: string): void {
    const { name, pools } = this.#service
    const hasFallen = pools[0]!.some((address) => world.calledDown.has(`${name}/${world.layout.sites[0]}/${address}`))
    const hasReturned =
      !isAway && this.#movers.has(server) && this.#stretches.slice(1).every((stretch) => stretch === undefined)
    world.rule('C8 manual', brokenBy(isAway && !hasFallen && `${gives} its first pool was never down`))
    world.rule('C8 manual', brokenBy(hasReturned && `${gives} nobody has asked for a failback`))
    if (isAway) this.#movers.add(server)
  }

  #judgeStatus(world: World, server: ServerMachine, status: StatusBody, isUnreliable: boolean): void {
    const { name, avoids } = this.#service
    const pool = `${name}/${world.layout.sites[0]}`
    const says = `${pool} is ${isUnreliable ? 'unreliable' : 'reliable'}, but the status of ${server.name} has`
    // A pool that has just fallen is reported as down. When it is up again, its problem returns only a beat later.
    const { now } = world.timeline
    if (hasDown(status, name, world.layout.sites[0]!)) this.#downAt = now
    const isDown = now - this.#downAt <= STATUS_MS
    const hasProblem = status.problems.some(({ kind, subject }) => kind === 'pool_unreliable' && subject === pool)
    const hasNote = status.notes?.some(({ kind, service }) => kind === 'unreliable' && service === name)
    if (!isUnreliable || !avoids) world.rule('C8 status', brokenBy(hasProblem && `${says} a problem`))
    if (!isUnreliable) return
    const isTold = avoids ? hasProblem : hasNote
    world.rule(
      'C8 status',
      !isTold && isDown ? 'EC1' : brokenBy(!isTold && `${says} no ${avoids ? 'problem' : 'note'}`),
    )
    const { isHealthy, heading } = statusHeadline(status)
    world.rule('A8 unreliable', brokenBy(isHealthy && `${says} the heading "${heading}"`))
  }

  #judgePages(world: World): void {
    const { name, avoids } = this.#service
    const names = (notice: ArrivedNotice): boolean => namesService(notice, name)
    const isClean = this.#stretches.every((stretch) => stretch === undefined)
    if (isClean || !avoids) {
      // A9: without the key a bad machine stays in the answers, so its users keep failing.
      const isFalse = ({ kind }: ArrivedNotice): boolean =>
        kind === 'requests_failing' ? avoids || this.#machines.size === 0 : isClean || kind === 'pool_unreliable'
      const page = noticesOf(world).find((notice) => names(notice) && isFalse(notice))
      world.rule('C8 pages', brokenBy(page && `${name} needs no page, but ${page.from.name} sends "${page.text}"`))
    } else if (this.#isUnreliable(world, PAGED_MS)) {
      const open = openPages(world)
      const isShared = open.some(
        ({ subject, text }) => subject === world.layout.sites[0] && text.includes('unreliable'),
      )
      const unnamed = isShared ? 'EC8' : broken(`${name} is unreliable, and no open page says so`)
      world.rule('C8 pages', open.some(names) ? KEPT : unnamed)
    }
  }
}

/** Whether a status has an endpoint of a service as down. One that falls while it flaps shows that only in the incident of its site. */
function hasDown({ endpoints, incidents }: StatusBody, name: string, site: string): boolean {
  const failing = incidents.flatMap((incident) =>
    incident.site === site && incident.upAt === null ? incident.services : [],
  )
  return (
    endpoints.some(({ service, verdict }) => service === name && verdict === 'down') ||
    failing.some(
      ({ service, now, isUnreliable, isFlapping }) => service === name && !now && !isUnreliable && !isFlapping,
    )
  )
}

/** So many failed probes are to be expected at each vantage before the judge insists. */
const FAILURES = 18
const STATUS_MS = 10_000
