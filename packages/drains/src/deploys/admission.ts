import type { DrainBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import { ApiError, type Server } from '@windrose/core'
import { type Fleet, lacksContact } from '@windrose/fleet'
import type { LostServers } from '@windrose/monitoring'
import { findUnmatched, isOfPlatform, type Override } from '@windrose/overrides'
import { listInForce } from '@windrose/store'
import { formatFirst, formatOverrideTarget } from '@windrose/text'
import { endOverride } from '../overrides/clear-overrides.ts'
import { type DrainedTarget, readDrainedTarget } from '../overrides/obstacles/drained-target.ts'
import { type DrainQuestion, findObstacles } from '../overrides/obstacles/find-obstacles.ts'
import type { OverrideReach } from '../overrides/override-reach.ts'
import type { ExpectedLoad } from './expected-load.ts'
import type { Renewals } from './renewals.ts'

/** Admits a deploy if it makes no client worse off, on any name server that may still answer (T7). */
export class DeployAdmission {
  readonly #server: Server
  readonly #reach: OverrideReach
  readonly #lost: LostServers
  readonly #renewals: Renewals

  constructor(server: Server, reach: OverrideReach, lost: LostServers, renewals: Renewals) {
    this.#server = server
    this.#reach = reach
    this.#lost = lost
    this.#renewals = renewals
  }

  /** Throws an ApiError for what is known before any client is moved. Without `load`, no overload refuses the deploy. */
  refuseEarly(drain: Override, target: DrainedTarget, load: ExpectedLoad | undefined): void {
    const obstacle = this.#findSilent() ?? this.#findHarm(drain, target, this.#server.fleet.overrides.inForce, load)
    if (obstacle !== undefined) throw refusal(drain, obstacle)
  }

  /**
   * Waits until the servers have the drain, and it still harms no client. Otherwise it ends the drain, and throws an ApiError.
   *
   * A server confirms a drain by publishing all its overrides. So of two deploys that begin at once on different servers, each sees the
   * other before it is admitted. The later one gives way, and the earlier one waits for that.
   */
  async confirm(drain: Override, load: ExpectedLoad | undefined): Promise<void> {
    const { host, fleet } = this.#server
    const isLater = ({ deploy, createdAt, id }: Override): boolean =>
      deploy !== undefined && (createdAt === drain.createdAt ? id > drain.id : createdAt > drain.createdAt)
    for (const endsAt = fleet.clock.now() + CONFIRM_MS; ; await host.clock.sleep(POLL_MS)) {
      const target = readDrainedTarget(fleet, drain.target)
      const harm = this.#findHarm(drain, target, inForceAnywhere(fleet), load)
      const obstacle = harm ?? formatUnreached(this.serversWith(drain).servers.missing)
      if (obstacle === undefined) return
      const earlier = fleet.overrides.inForce.filter((override) => !isLater(override))
      const isFinal = harm !== undefined && this.#findHarm(drain, target, earlier, load) !== undefined
      if (!isFinal && fleet.clock.now() < endsAt) continue
      await endOverride(this.#server, drain, REFUSED)
      throw refusal(drain, obstacle)
    }
  }

  /** How far the clients of any drain have moved. */
  progressOf(drain: Override, target: DrainedTarget): Omit<DrainBody, 'override' | 'sick' | 'checkSeconds'> {
    const { fleet } = this.#server
    const isInForce = fleet.overrides.inForce.some(({ id }) => id === drain.id)
    // A deploy goes by its admission, which only warns of addresses that other sites share.
    const kinds = drain.deploy === undefined ? (['staying', 'sharing'] as const) : (['staying'] as const)
    const staying = isInForce ? findObstacles(fleet, this.#ask(drain, target, inForceAnywhere(fleet)), kinds) : []
    return {
      isInForce,
      ...this.serversWith(drain),
      staying: staying.map((obstacle) => ({
        service: obstacle.service,
        message: obstacle.message,
        defeatsPlatform: obstacle.kind === 'staying' && obstacle.defeatsPlatform,
      })),
      retreats: countRetreats(fleet, target),
    }
  }

  serversWith({ id }: Override): Pick<DrainBody, 'servers'> & { readonly lostServers: readonly string[] } {
    const { servers, lostServers = [] } = this.#reach.serversWith(({ made }) => made.has(id))
    return { servers, lostServers }
  }

  /**
   * Says which server is silent, if one is. A silent server may still answer queries, also after months. If it has only just gone silent,
   * `confirm` waits for the evidence.
   */
  #findSilent(): string | undefined {
    const { roster, replication, contact } = this.#server.fleet
    if (!replication.hasCaughtUp || lacksContact(contact))
      return 'this server has no contact with the fleet; see "windrose status"'
    const silent = roster.members.flatMap(({ kind, isAlive, ageMs, vantage, name }) =>
      kind === 'server' && !isAlive && ageMs >= CONFIRM_MS ? `${vantage}/${name}` : [],
    )
    return formatUnreached(
      silent.filter((peer) => !this.#lost.has(peer)),
      this.#server.served.current.compiled.configuration.server.checksNameServers
        ? undefined
        : 'without server.check_name_servers, nothing shows whether it answers queries',
    )
  }

  #ask(drain: Override, drained: DrainedTarget, overrides: readonly Override[]): DrainQuestion {
    const deploy = drain.deploy && {
      isAbandoned: (override: Override): boolean => this.#renewals.isAbandoned(override),
    }
    return { target: drain.target, drained, overrides, deploy }
  }

  #findHarm(
    drain: Override,
    target: DrainedTarget,
    overrides: readonly Override[],
    load: ExpectedLoad | undefined,
  ): string | undefined {
    const obstacles = findObstacles(
      this.#server.fleet,
      { ...this.#ask(drain, target, [...overrides, drain]), ...load },
      load === undefined ? ['staying'] : ['staying', 'over_capacity', 'shared_overload'],
    )
    const staying = obstacles.filter((obstacle) => obstacle.kind === 'staying')
    // A team may accept the outage of its service, but not send clients where the platform keeps them out (T6).
    const forbidden = isOfPlatform(drain) ? undefined : staying.find(({ defeatsPlatform }) => defeatsPlatform)
    if (forbidden !== undefined)
      return `${forbidden.message}. Wait until the platform ends its drain, or ask it to deploy`
    const { message, rival } = staying.find((obstacle) => obstacle.rival !== undefined) ?? {}
    if (rival !== undefined) {
      return this.#renewals.isAbandoned(rival)
        ? `${message}. That deploy has stopped: repeat it, or run "windrose deploy end ${rival.id}"`
        : `${message}. Wait until the other deploy is over, or end its drain ${rival.id}`
    }
    const stranded = staying.filter(({ service }) => !drain.outage?.includes(service))
    if (stranded.length === 0) return formatOverload(obstacles.find(({ kind }) => kind !== 'staying')?.message)
    const messages = stranded.slice(0, NAMED).map(({ message }) => message)
    if (stranded.length > NAMED) messages.push(`and the clients of ${stranded.length - NAMED} more`)
    const services = staying.length > 4 * NAMED ? 'SERVICES' : staying.map(({ service }) => service).join()
    return `${messages.join('; ')}. To deploy anyway, accept their outage: --outage ${services} --for DURATION`
  }
}

/**
 * The longest wait for the other servers to confirm a drain. A write may need 5 s to reach the other servers (ES1), and their confirmation
 * as long. The vantages need a little more to find that a server is gone.
 */
const CONFIRM_MS = 15_000
const POLL_MS = 100
const NAMED = 5
const REFUSED = 'windrose, because the deploy was refused'

/**
 * Counts the refused deploys near a target. Until the later of two rivals gives way, all pools may be drained. That can be over between two
 * looks of a third deploy.
 */
function countRetreats({ overrides: { set } }: Fleet, { index, nearby }: DrainedTarget): number {
  const refused = [...set.cleared.values()].flatMap(({ id, by }) => (by === REFUSED ? (set.made.get(id) ?? []) : []))
  const ids = [...nearby].map((row) => index.endpoints[row]!.id)
  return refused.length - findUnmatched(refused, ids, teamsIn(index.configuration)).length
}

/** The overrides that any server may have in force. A server that has not heard of the end of an override still answers by it. */
function inForceAnywhere({ overrides, peers, clock }: Fleet): readonly Override[] {
  const theirs = peers.flatMap(({ key, isAlive }) => (isAlive ? listInForce(overrides.at(key), clock.timeMs()) : []))
  return [...overrides.inForce, ...theirs.filter(({ id }) => overrides.set.cleared.has(id))]
}

function formatUnreached(servers: readonly string[], advice = 'see "windrose status"'): string | undefined {
  if (servers.length === 0) return undefined
  return `the drain does not reach ${formatFirst(servers, 5)}, which may go on sending clients there; ${advice}`
}

function formatOverload(message: string | undefined): string | undefined {
  return message && `${message}. Wait until the load is lower. To deploy anyway, add --allow-overload`
}

function refusal({ target }: Override, obstacle: string): ApiError {
  return new ApiError(409, `the deploy of ${formatOverrideTarget(target)} is refused: ${obstacle}`)
}
