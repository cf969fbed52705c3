import type { DrainBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import { type Fleet, lacksContact } from '@windrose/fleet'
import { findUnmatched, isOfPlatform, listInForce, type Override, printOverrideTarget } from '@windrose/health'
import { printFirst } from '@windrose/text'
import { listServers } from '../../control/await-servers.ts'
import { ApiError } from '../../core/api-error.ts'
import type { Server } from '../../core/server.ts'
import { endOverride } from '../overrides/clear-overrides.ts'
import type { OverrideMaker } from '../overrides/override-maker.ts'
import { printOverride } from '../overrides/print-override.ts'
import { type DrainedTarget, readTarget } from './drained-target.ts'
import { findStaying } from './find-staying.ts'
import { checkSeconds, listIdle, listSick } from './target-health.ts'

/**
 * Admits deploys, and tells pipelines how far their drains are (T7). A deploy is a drain with a mark, so any server can follow it:
 * see docs/decisions/a-deploy-is-a-drain.md.
 */
export function startDeploys(server: Server, maker: OverrideMaker): void {
  const { routes, fleet } = server

  routes.add('POST /api/v1/deploys', async (asked, { caller, signal, reply }) => {
    const { override: drain, ...rest } = maker.draft({ ...asked, action: 'drain' }, caller)
    const target = readTarget(fleet, drain.target)
    const leastSeconds = rest.effect.ttlSeconds + checkSeconds(target)
    if (asked.for !== undefined && asked.for <= leastSeconds * 1000)
      throw new ApiError(
        400,
        `the drain would end too early: caches and checks need ${leastSeconds} s, besides the command`,
      )
    const obstacle = findSilent(fleet) ?? findStranded(fleet, drain, target, fleet.overrides.inForce)
    if (obstacle !== undefined) throw refusal(drain, obstacle)
    const sick = listIdle(drain, target).slice(0, SICK_MAX)
    const draft = { ...rest, override: { ...drain, deploy: { sick } } }
    if (asked.dryRun) return maker.describe(draft, signal)
    const { override, response } = maker.make(draft, signal)
    const [body] = await Promise.all([response, admit(server, override)])
    if (signal.aborted) await endOverride(server, override, 'windrose, because the deploy was cancelled')
    reply.code(201)
    return { ...body, servers: serversWith(server, override) }
  })

  routes.add('GET /api/v1/drains/{id}', async ({ id }): Promise<DrainBody> => {
    const drain = fleet.overrides.set.made.get(id)
    if (drain?.action !== 'drain' || drain.percent !== undefined)
      throw new ApiError(404, `no full drain with the id "${id}": "windrose override list" shows the ids`)
    const isInForce = fleet.overrides.inForce.some((one) => one.id === id)
    const target = readTarget(fleet, drain.target)
    const staying = isInForce ? findStaying(target, inForceAnywhere(fleet), fleet.clock.timeMs()) : []
    return {
      override: printOverride(drain),
      isInForce,
      servers: serversWith(server, drain),
      staying: staying.map(({ service, message, defeatsPlatform }) => ({ service, message, defeatsPlatform })),
      retreats: countRetreats(fleet, target),
      sick: listSick(fleet, drain, target),
      checkSeconds: checkSeconds(target),
    }
  })
}

/** The list travels with the drain. A deploy waits for what does not fit. */
const SICK_MAX = 100

/**
 * Waits until all servers have the drain, and its clients can still leave. Otherwise it ends the drain, and throws an ApiError.
 *
 * A server confirms a drain by publishing all its overrides. So of two deploys that begin at once on different servers, each sees the
 * other before it is admitted. The later one gives way, and the earlier one waits for that.
 */
async function admit(server: Server, drain: Override): Promise<void> {
  const { host, fleet } = server
  const isLater = ({ deploy, createdAt, id }: Override): boolean =>
    deploy !== undefined && (createdAt === drain.createdAt ? id > drain.id : createdAt > drain.createdAt)
  const endsAt = fleet.clock.now() + ADMIT_MS
  for (;;) {
    const { missing } = serversWith(server, drain)
    const target = readTarget(fleet, drain.target)
    const stranded = findStranded(fleet, drain, target, inForceAnywhere(fleet))
    const obstacle =
      stranded ??
      printUnreached(missing, drain.target.kind === 'team' ? 'if it runs 0.4.0, deploy each pool by itself' : undefined)
    if (obstacle === undefined) return
    const earlier = fleet.overrides.inForce.filter((one) => !isLater(one))
    if (
      fleet.clock.now() >= endsAt ||
      (stranded !== undefined && findStranded(fleet, drain, target, earlier) !== undefined)
    ) {
      await endOverride(server, drain, REFUSED)
      throw refusal(drain, obstacle)
    }
    await host.clock.sleep(POLL_MS)
  }
}

const REFUSED = 'windrose, because the deploy was refused'

/** Until the later of two rivals gives way, all pools may be drained. That can be over between two looks of a third deploy. */
function countRetreats({ overrides: { set } }: Fleet, { index, nearby }: DrainedTarget): number {
  const refused = [...set.cleared.values()].flatMap(({ id, by }) => (by === REFUSED ? (set.made.get(id) ?? []) : []))
  const ids = [...nearby].map((row) => index.endpoints[row]!.id)
  return refused.length - findUnmatched(refused, ids, teamsIn(index.configuration)).length
}

/** A write may need 5 s to reach the other servers (ES1), and their confirmation as long. */
const ADMIT_MS = 10_000
const POLL_MS = 100

/** A server that has not heard of the end of an override still answers by it. */
function inForceAnywhere({ overrides, peers, clock }: Fleet): readonly Override[] {
  const theirs = peers.flatMap(({ key, isAlive }) => (isAlive ? listInForce(overrides.at(key), clock.timeMs()) : []))
  return [...overrides.inForce, ...theirs.filter(({ id }) => overrides.set.cleared.has(id))]
}

function serversWith(server: Server, { id }: Override): DrainBody['servers'] {
  return listServers(server, server.fleet.overrides, ({ made }) => made.has(id))
}

/** A silent server may still answer queries, also after months. This is known before any client is moved. */
function findSilent({ roster, hasCaughtUp, contact }: Fleet): string | undefined {
  if (!hasCaughtUp || lacksContact(contact)) return 'this server has no contact with the fleet; see "windrose status"'
  return printUnreached(
    roster.members.flatMap(({ kind, isAlive, vantage, name }) =>
      kind === 'server' && !isAlive ? `${vantage}/${name}` : [],
    ),
  )
}

function printUnreached(servers: readonly string[], advice = 'see "windrose status"'): string | undefined {
  if (servers.length === 0) return undefined
  return `the drain does not reach ${printFirst(servers, 5)}, which may go on sending clients there; ${advice}`
}

function findStranded(
  fleet: Fleet,
  drain: Override,
  target: DrainedTarget,
  overrides: readonly Override[],
): string | undefined {
  const staying = findStaying(target, [...overrides, drain], fleet.clock.timeMs())
  // A team may accept the outage of its service, but not send clients where the platform keeps them out (T6).
  const forbidden = isOfPlatform(drain) ? undefined : staying.find(({ defeatsPlatform }) => defeatsPlatform)
  if (forbidden !== undefined)
    return `${forbidden.message}. Wait until the platform ends its drain, or ask it to deploy`
  const contested = staying.find(({ hasRival }) => hasRival)
  if (contested !== undefined) return `${contested.message}. Wait until the other deploy is over, or end its drain`
  const stranded = staying.filter(({ service }) => !drain.outage?.includes(service))
  if (stranded.length === 0) return undefined
  const messages = stranded.slice(0, NAMED).map(({ message }) => message)
  if (stranded.length > NAMED) messages.push(`and the clients of ${stranded.length - NAMED} more`)
  const services = staying.length > 4 * NAMED ? 'SERVICES' : staying.map(({ service }) => service).join()
  return `${messages.join('; ')}. To deploy anyway, accept their outage: --outage ${services} --for DURATION`
}

const NAMED = 5

function refusal({ target }: Override, obstacle: string): ApiError {
  return new ApiError(409, `the deploy of ${printOverrideTarget(target)} is refused: ${obstacle}`)
}
