import { SILENCE_MS } from '@windrose/health'
import { predictLosses } from '../../problems/survival.ts'
import { type FaultKind, Network } from './faults.ts'
import { playHistory, type SimulatedServer } from './fleet-world.ts'
import type { History } from './histories.ts'

export const PROMISES = {
  dead: 'no reachable server answers with a dead endpoint while another one is healthy',
  inside: 'clients that are cut off together with a site get that site',
  keeps: 'a server that reaches two other places keeps all healthy sites when one of three lies, starves or is cut off',
  agree: 'servers that reach the same stores give the same answers',
  still: 'answers do not change while nothing happens',
  confirmed: 'an endpoint that no server or agent can check ranks behind confirmed ones, and is a problem',
  last: 'disagreement never takes away the last endpoint',
  repair: 'a repair takes no healthy site out of an answer',
  uplink: 'nobody moves while only the uplink of a server is away',
  holds: 'manual failback holds a pool that was down, and none that most places saw up',
  start: 'a start does not answer with an endpoint that was known to be dead',
  clock: 'a wrong clock moves nobody, and is a problem',
  survives: 'if the status says that the loss of a site is survived, it is',
} as const
export type Promised = keyof typeof PROMISES

export interface HistoryResult {
  /** The broken promises, each with the first beat and what was seen. */
  readonly broken: ReadonlyMap<Promised, string>
  /** Whether a server answered wrongly because nobody that it could reach saw better, or differently because it reached others. No rule can prevent that. */
  readonly wasUninformed: boolean
  /** The largest number of times that the answers of one server changed. */
  readonly flips: number
}

/** What the check remembers of one server. */
interface Past {
  /** Its last answer, and the last one to clients outside. */
  answer: readonly number[]
  asked: string | undefined
  flippedAt: number
  flips: number
  /** The healthy sites that it answered just before the last fault ended. */
  beforeRepair: readonly number[]
  /** The endpoints that it, or a server that it can reach, called dead before its start. Cleared as they come back. */
  knownDead: readonly number[]
  /** The sites that it reported as survivable, before the first fault. */
  survivable: readonly number[]
}

export async function checkHistory(history: History): Promise<HistoryResult> {
  const { world, episodes, beats, restartAt, kill, always = [] } = history
  const broken = new Map<Promised, string>()
  const sites = Array.from({ length: world.sites }, (_, site) => site)
  const wellSince = sites.map(() => 0)
  const pasts = sites.map((): Past => {
    return { answer: [], asked: undefined, flippedAt: 0, flips: 0, beforeRepair: [], knownDead: [], survivable: [] }
  })
  let wasUninformed = false
  const isSingle = episodes.length === 1
  const isOnly = (...kinds: FaultKind[]): boolean => isSingle && kinds.includes(episodes[0]!.fault.kind)
  const networkAt = (beat: number): Network => {
    const active = episodes.filter(({ from, to }) => beat >= from && beat < to)
    return new Network(world, [...always, ...active.map(({ fault }) => fault)])
  }
  const restartsAt = (beat: number, site: number): 'stop' | 'kill' | undefined => {
    const isRebuilt = networkAt(beat - 1).has('burn', site)
    return beat === restartAt ? 'stop' : isRebuilt || (kill?.site === site && kill.beat === beat) ? 'kill' : undefined
  }
  const changes = [...episodes.flatMap(({ from, to }) => [from, to]), restartAt ?? 0, kill?.beat ?? 0]

  const inspect = (beat: number, servers: readonly SimulatedServer[], now: Network): void => {
    const changedAt = Math.max(...changes.filter((at) => at <= beat))
    for (const site of sites) if (!now.isUp(site)) wellSince[site] = beat + 1
    const isRunning = ({ site }: SimulatedServer) =>
      !now.has('burn', site) && !(now.has('starve', site) && beat % 6 > 0)
    const reach = (from: number): string => world.stores.map((_, store) => now.reachesStore(from, store)).join()
    const running = servers.filter((server) => isRunning(server) && server.isAnswering)
    for (const { site } of servers.filter((server) => restartsAt(beat, server.site) !== undefined)) {
      const received = running.filter((other) => reach(site).includes('true') && reach(other.site) === reach(site))
      const knowers = [...(networkAt(beat - 1).has('burn', site) ? [] : [site]), ...received.map((other) => other.site)]
      pasts[site]!.knownDead = sites.filter((one) => knowers.some((other) => !pasts[other]!.answer.includes(one)))
      pasts[site]!.beforeRepair = []
    }
    for (const server of running) {
      const { site, fleet } = server
      const past = pasts[site]!
      const answer = server.answer()
      const breaks = (promise: Promised, why = ''): void => {
        if (!broken.has(promise)) broken.set(promise, `beat ${beat}: ns${site} answers [${answer}]${why}`)
      }
      const hasProblem = (kind: string): boolean => fleet.problems.all.some((one) => one.kind === kind)
      if (world.manualFailback) {
        if (beat === beats)
          checkHolds(
            history,
            fleet.overrides.inForce.map(({ target }) => JSON.stringify(target)),
            breaks,
          )
        continue
      }
      const isAsked = now.isAsked(site)
      const text = answer.join()
      past.answer = answer
      if (beat > WARM && isAsked) {
        if (past.asked !== undefined && past.asked !== text) [past.flippedAt, past.flips] = [beat, past.flips + 1]
        past.asked = text
      }
      if (beat === WARM) {
        const losses = predictLosses(fleet, { vantage: `site${site}`, name: `ns${site}` })
        past.survivable = sites.filter((other) => losses[other]!.missing.length === 0)
      }
      const canBeSeen = (other: number): boolean => !now.has('unprobed', other)
      const well = sites.filter((other) => beat - wellSince[other]! > BOUND && canBeSeen(other))
      const leftOut = well.filter((other) => !answer.includes(other))
      const dead = answer.filter((other) => !now.isUp(other))
      past.knownDead = past.knownDead.filter((other) => !now.isUp(other))
      if (isSingle && beat === episodes[0]!.to - 1) past.beforeRepair = answer.filter((other) => now.isUp(other))
      if (beat > WARM && isAsked) {
        const speaking = fleet.peers.filter(({ ageMs }) => ageMs < SILENCE_MS).length
        // An endpoint that most places cannot reach is down by the rules.
        const isOutvoted = isOnly('isolated') && leftOut.join() === `${episodes[0]!.fault.at}`
        const isReturning = isOnly('unprobed') && beat - episodes[0]!.to < BOUND
        if (isSingle && world.sites > 2 && speaking >= 2 && leftOut.length > 0 && !isReturning && !isOutvoted)
          breaks('keeps')
        if (isSingle && answer.length === 0 && well.length > 0) breaks('last')
        if (isSingle && beat >= episodes[0]!.to && past.beforeRepair.some((other) => !answer.includes(other)))
          breaks('repair')
        if (isOnly('uplink') && leftOut.length > 0) breaks('uplink')
        if (isOnly('ahead', 'behind') && leftOut.length > 0) breaks('clock')
        if (well.length > 0 && dead.some((other) => past.knownDead.includes(other))) breaks('start')
      }
      if (beat - changedAt < BOUND) continue
      const received = [site, ...fleet.voters().map(({ name }) => Number(name.slice(2)))]
      const isSeen = (other: number, isUp: boolean): boolean =>
        received.some((from) => !now.isBlind(from, other) && now.probes(from, other) === isUp)
      const check = (promise: Promised, isKnown: boolean): void => {
        if (isKnown || isSingle) breaks(promise)
        else wasUninformed = true
      }
      if (isAsked && dead.length > 0 && sites.some((other) => now.isUp(other))) {
        check('dead', dead.some((one) => isSeen(one, false)) && sites.some((one) => now.isUp(one) && isSeen(one, true)))
      }
      if (now.has('cut', site) && !now.has('endpoint', site) && text !== `${site}`) check('inside', isSeen(site, true))
      if (past.flippedAt > changedAt + BOUND) breaks('still')
      if (isOnly('unprobed') && !sites.every(canBeSeen)) {
        if (!answer.every(canBeSeen) || !hasProblem('endpoints_unconfirmed')) breaks('confirmed')
      }
      if (isSingle && sites.some((one) => now.skewMs(one) !== 0) && !hasProblem('clock_wrong'))
        breaks('clock', ' without a problem')
      const isSurvivable = isOnly('burn') && past.survivable.some((other) => now.has('burn', other))
      if (isSurvivable && (answer.length === 0 || dead.length > 0)) breaks('survives')
      for (const { site: other } of running) {
        const isAlike = other < site && reach(site).includes('true') && reach(other) === reach(site)
        if (isAlike && pasts[other]!.answer.join() !== text)
          check('agree', votersOf(servers[other]!) === votersOf(server))
      }
    }
  }
  await playHistory(world, beats, networkAt, restartsAt, inspect)
  return { broken, wasUninformed, flips: Math.max(...pasts.map(({ flips }) => flips)) }
}

function votersOf({ fleet }: SimulatedServer): string {
  return fleet
    .voters()
    .map(({ name }) => name)
    .sort()
    .join()
}

/** At the end of a history with one repaired fault. `held` are the targets of the overrides in force. */
function checkHolds(
  { world, episodes }: History,
  held: readonly string[],
  breaks: (promise: Promised, why: string) => void,
): void {
  const during = new Network(world, [episodes[0]!.fault])
  const sites = Array.from({ length: world.sites }, (_, site) => site)
  for (const site of sites) {
    const isHeld = held.some((target) => target.includes(`site${site}`))
    const seeing = sites.filter((from) => during.probes(from, site) && (!during.has('liar', from) || from === site))
    if (isHeld && during.isUp(site) && 2 * seeing.length > world.sites) breaks('holds', `, and holds ${site}`)
    if (!isHeld && !during.isUp(site)) breaks('holds', `, and does not hold ${site}`)
  }
}

/** In beats: fall times interval, the time of the control check, the silence, and two. */
const BOUND = 12
const WARM = 10
