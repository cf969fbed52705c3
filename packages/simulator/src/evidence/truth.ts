import type { StatusBody } from '@windrose/api'
import { AGENT_SAVE_MS } from '@windrose/server'
import type { ServerMachine } from '../host/server-machine.ts'
import { type NetworkMember, OUTSIDE, siteOf } from '../layout.ts'
import type { FaultKind } from '../world/faults.ts'
import type { Episode, Network } from '../world/network.ts'
import { read } from '../world/user.ts'
import type { World } from '../world/world.ts'

/*
 * What the judges know from the world: when it last changed, and what each place could see.
 */

/** The time in which all servers follow a change with the check `tcp`: its fall or rise, a control query, the silence, and two beats. */
export const SETTLE_MS = 24_000
/** The time in which all servers follow a change with any check of the simulator. */
export const SETTLE_ALL_MS = 36_000

/** One interval of the check `tcp`, and the way of its result. After a repair, endpoints return one by one in this time (EH1). */
export const ROUND_MS = 3000

/** For how long no fault has begun or ended, and no process has started. */
export function quietMs({ network, machines, timeline: { now } }: World): number {
  let changedAt = 0
  for (const { from, to } of network.episodes) changedAt = Math.max(changedAt, to <= now ? to : from)
  for (const { process } of machines) changedAt = Math.max(changedAt, process?.startedAt ?? 0)
  // EH2: a starved process and a slow store make everything late.
  const isSlow = network.episodes.length > 1 && network.faults.some(({ kind }) => kind === 'starved')
  const isLate = network.episodes.length > 1 && network.faults.some(({ kind }) => kind === 'slow')
  return (now - changedAt) / (isSlow ? STARVED_SLOWER : isLate ? 2 : 1)
}

/** Of 12 seconds it runs for two, and its pause counts as one beat. */
const STARVED_SLOWER = 3

/**
 * The faults that have lasted in the last `ms`, or so shortly before one of these that it may have kept a server from learning
 * of their end.
 *
 * A condition that has always been so, such as a firewall, is no fault by itself, nor
 * when the site behind the firewall fails.
 */
export function episodesWithin({ network, timeline }: World, ms: number): readonly Episode[] {
  const endedSince = (at: number): readonly Episode[] => network.episodes.filter(({ to }) => to >= at - ms)
  const recent = endedSince(
    endedSince(timeline.now).reduce((first, { from }) => Math.min(first, from || first), timeline.now),
  )
  const faults = recent.filter(({ from }) => from > 0)
  const isBehind = ({ fault }: Episode): boolean =>
    LOSSES.includes(fault.kind) && recent.every((episode) => episode.from > 0 || episode.fault.at === fault.at)
  return faults.every(isBehind) ? faults : recent
}

const LOSSES: readonly FaultKind[] = ['burn', 'cut', 'dead']

/** The fault of a history that has had exactly one so far. */
export function onlyEpisode(world: World): Episode | undefined {
  const all = episodesWithin(world, Number.POSITIVE_INFINITY)
  return all.length === 1 ? all[0] : undefined
}

/** Whether two faults overlapped, or one came before the fleet had got over another, between two times (EH4). Routine is no fault. */
export function hadSeveralFaults({ network }: World, since: number, until: number): boolean {
  const near = network.episodes.filter(({ from, to }) => from <= until && to + SETTLE_MS >= since)
  return near.some((episode, i) => near.slice(i + 1).some((later) => later.from <= episode.to + SETTLE_MS))
}

/** Faults under which votes come and go. */
export const INTERMITTENT: readonly FaultKind[] = ['starved', 'emptied']

/**
 * Whether an address can have fallen so often that it is still flapping (EH5). One fault makes nothing flap. With several, each
 * change of the world can turn the votes once while some place sees the address fail, and a fall with its recovery takes two turns.
 */
export function mayFlap(world: World, address: string): boolean {
  const { network, timeline, machines } = world
  const faults = episodesWithin(world, Number.POSITIVE_INFINITY)
  if (faults.length <= 1) return false
  const starts = machines.map(({ process }) => process!.startedAt)
  const turns = [...new Set([...faults.flatMap(({ from, to }) => [from, to]), ...starts])].filter((at) => {
    if (at === 0 || at > timeline.now) return false
    const states = network.statesSince(at - SETTLE_MS, at)
    return states.some((state) => membersOf(world).some((member) => state.probe(member, address) === 'failure'))
  })
  if (turns.length < 2) return false
  if (faults.some(({ fault }) => INTERMITTENT.includes(fault.kind))) return true
  // A process counts only the time in which it runs.
  const lastAt = [...turns, ...starts].reduce((latest, at) => Math.max(latest, at))
  return timeline.now < lastAt + SETTLE_MS + FIRST_FLAP_MS * 2 ** Math.floor(turns.length / 2 - 1)
}

const FIRST_FLAP_MS = 15_000

/** Whether users outside reach a server. */
export function isAsked({ network }: World, { member }: ServerMachine): boolean {
  return network.reaches(OUTSIDE, member)
}

/** The stores that a machine reaches, as a text to compare; empty if there are none. */
export function storesOf({ network, layout }: World, member: NetworkMember): string {
  return layout.stores.flatMap((store) => (network.reachesStore(member, store) ? store.name : [])).join()
}

/** Reads the status of a server. Undefined if it does not respond. */
export async function readServerStatus(world: World, server: ServerMachine): Promise<StatusBody | undefined> {
  const response = await read(world, server, 'GET /api/v1/status')
  return response?.status === 200 ? response.body : undefined
}

/** The servers and agents whose votes a server counts. One that hears nobody uses its own checks. */
export function votersIn(world: World, { servers, agents }: StatusBody): readonly NetworkMember[] {
  const names = [...servers, ...agents].flatMap(({ name, state }) => (state === 'voting' ? name : []))
  return membersOf(world).filter(({ name }) => (names.length > 0 ? names.includes(name) : name === servers[0]!.name))
}

/** Lists the servers and the agents of a world. */
export function membersOf({ layout }: Pick<World, 'layout'>): readonly NetworkMember[] {
  return [...layout.servers, ...layout.agents]
}

/** Lists the sites of some members, each once. */
export function placesOf(members: readonly NetworkMember[]): readonly string[] {
  return [...new Set(members.map(({ site }) => site))]
}

const FIRST_PROBES_MS = 12_000

/** The majority's view of an address. `disputed`: down, although some place sees it up. */
export type VoteOutcome = 'up' | 'unseen' | 'disputed' | 'down'

/** Returns how the majority of the voters' sites sees an address. A voter that has never seen it up does not vote. */
export function tally(
  world: World,
  voters: readonly NetworkMember[],
  address: string,
  network: Network = world.network,
): VoteOutcome {
  const votes = placesOf(voters).flatMap((place) => {
    const seen = voters
      .filter((voter) => voter.site === place && hasSeenUp(world, voter, address))
      .map((voter) => network.probe(voter, address))
      .filter((outcome) => outcome !== 'inconclusive')
    return seen.length === 0 ? [] : isMost(seen.map((outcome) => outcome === 'success'))
  })
  if (votes.length === 0) return 'unseen'
  return isMost(votes) ? 'up' : votes.includes(true) ? 'disputed' : 'down'
}

/** Whether most vantages outside its site have never reached an address. A tie is not enough (C9). */
export function isUnreached(world: World, address: string): boolean {
  const members = membersOf(world).filter(({ site }) => site !== siteOf(world.layout, address))
  const reached = placesOf(members.filter((member) => hasSeenUp(world, member, address)))
  return 2 * reached.length < placesOf(members).length
}

function isMost(votes: readonly boolean[]): boolean {
  return 2 * votes.filter(Boolean).length > votes.length
}

/** `afterMs`: so long after it last lost its disk. */
function hasSeenUp({ network, timeline }: World, voter: NetworkMember, address: string, afterMs = 0): boolean {
  const forgotten = network.episodes.filter(
    ({ fault: { kind, at }, to }) =>
      at === voter.name && (kind === 'wiped' || kind === 'restored') && to <= timeline.now,
  )
  const since = forgotten.reduce((latest, { to }) => Math.max(latest, to + afterMs), 0)
  return network.statesSince(since).some((state) => state.probe(voter, address) === 'success')
}

/** Whether an agent has seen an address up only before a crash that came before its first save. */
function mayHaveForgotten({ network, machines }: World, voter: NetworkMember, address: string): boolean {
  const crash = network.episodes.find(
    ({ fault: { kind, at } }) => (kind === 'burn' && at === voter.site) || (kind === 'killed' && at === voter.name),
  )
  if (voter.role !== 'agent' || crash === undefined || crash.from > AGENT_SAVE_MS) return false
  const { startedAt } = machines.find(({ member }) => member === voter)!.process!
  return network.statesSince(startedAt).every((state) => state.probe(voter, address) !== 'success')
}

/**
 * Whether the votes that a server counts prefer one of the `living` addresses to a dead one. If not, EH4 applies.
 */
export function knowsBetter(
  world: World,
  status: StatusBody,
  dead: readonly string[],
  living: readonly string[],
): boolean {
  const voters = votersIn(world, status)
  // It depends on the time of its probes whether a new server has seen an endpoint that was up only briefly.
  const isUnsure = (address: string): boolean =>
    voters.some(
      (voter) =>
        hasSeenUp(world, voter, address) &&
        (!hasSeenUp(world, voter, address, FIRST_PROBES_MS) || mayHaveForgotten(world, voter, address)),
    )
  if (dead.some(isUnsure)) return false
  const [bad, good] = [dead, living].map((addresses) => addresses.map((address) => tally(world, voters, address)))
  return (
    (good!.includes('up') && bad!.some((votes) => votes !== 'up')) ||
    (good!.includes('disputed') && bad!.includes('down'))
  )
}

/** Returns how long a repaired pool may still count as unreliable (C8). */
export function returnMs(intervalMs: number): number {
  return RETURN_PROBES * intervalMs + HEARD_MS
}

/** The time in which the findings of a vantage reach all servers. */
export const HEARD_MS = 15_000
/** How long a repaired pool may count as unreliable with the check of `init` (C8). */
export const RETURN_MS = 300_000
/** With the interval of `init` and HEARD_MS, these take RETURN_MS. */
const RETURN_PROBES = 57
