import { formatTimelineTime, type HistoryStep } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, type Exception, KEPT } from '../../ruling.ts'
import { type Fault, LOSE_DISK } from '../../world/faults.ts'
import { call, type Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { CallerInstruction } from './callers.ts'

/** A request. Times are on the timeline; `doneAt` is undefined unless the server has confirmed it. */
interface Write {
  readonly server: string
  readonly sentAt: number
  doneAt?: number
}

/** What all servers must show, and the event that demands it. */
interface Expected {
  readonly isInForce: boolean
  readonly why: 'made' | 'cleared' | 'over'
  readonly since: number
}

/** Sends one instruction and its end, and holds all servers to them: S4, S5, and H6 to H8. */
export class InstructionJudge {
  readonly #instruction: CallerInstruction
  #made: Write | undefined
  #ended: Write | undefined
  /** When all servers had first followed the end. */
  #goneAt: number | undefined

  constructor(instruction: CallerInstruction) {
    this.#instruction = instruction
  }

  make(atMs: number, server: string): HistoryStep {
    const { text, make, isInForce, isDrill } = this.#instruction
    const run = async (world: World): Promise<void> => {
      this.#made = { server, sentAt: world.timeline.now }
      const status = await send(world, this.#made, make(world))
      if (status === undefined || isDrill || this.#ended !== undefined) return
      const isFirstProcess = (world.server(server).process?.startedAt ?? 0) < this.#made.sentAt
      const isMissing = isFirstProcess && (await isInForce(world, world.server(server))) === false
      const hasStepped = world.network.faultsWithin(world.timeline.now - this.#made.sentAt).some(isClock)
      const flaw =
        (isMissing || status >= 300) && `${server} responds with ${status} to ${text}, which is not in force there`
      world.rule('H6', hasStepped && status < 300 ? 'ES4' : brokenBy(flaw))
    }
    return { atMs, text: `${server} gets ${text}`, run }
  }

  end(atMs: number, server: string): HistoryStep {
    const run = async (world: World): Promise<void> => {
      if (this.#made === undefined) return
      this.#ended = { server, sentAt: world.timeline.now }
      await send(world, this.#ended, this.#instruction.end(world), this.#instruction.endsAnywhere)
    }
    return { atMs, text: `${server} gets the end of ${this.#instruction.text}`, run }
  }

  async judge(world: World): Promise<void> {
    const { now } = world.timeline
    const { text, isInForce } = this.#instruction
    const expected = this.#expect(world)
    if (expected === undefined) return
    if (typeof expected === 'string') {
      for (const _ of world.servers) world.rule('S4', expected)
      return
    }
    const hasWrongClock = expected.why !== 'cleared' && world.network.episodes.some(({ fault }) => isClock(fault))
    const promise = this.#goneAt !== undefined ? 'H7' : hasWrongClock ? 'S5' : 'S4'
    let followers = 0
    for (const server of world.servers) {
      const exception = this.#excuse(world, server, hasWrongClock)
      if (exception) world.rule(promise, exception)
      const found = exception ? undefined : await isInForce(world, server)
      if (found === undefined) continue
      if (found === expected.isInForce) followers++
      const since = `${expected.why} at ${formatTimelineTime(expected.since)}`
      const flaw = `${text} is ${found ? '' : 'not '}in force at ${server.name}: it was ${since}`
      world.rule(promise, found === expected.isInForce ? KEPT : broken(flaw))
    }
    if (expected.why === 'cleared' && followers === world.servers.length) this.#goneAt ??= now
  }

  #excuse(world: World, server: ServerMachine, hasWrongClock: boolean): Exception | false {
    const recent = world.network.faultsWithin(SETTLE_MS)
    if (!recent.every(isClock)) return this.#goneAt === undefined ? 'ES1' : hasOldDisk(world, server) && 'ES2'
    const isStarting = world.timeline.now - (server.process?.startedAt ?? 0) < SETTLE_MS / 2
    return hasWrongClock && (isStarting || recent.some(({ at }) => at === server.name)) && 'ES4'
  }

  /** Undefined unless a server has acknowledged the latest request. */
  #expect(world: World): Expected | Exception | undefined {
    const { now } = world.timeline
    const made = this.#made
    const ended = this.#ended
    const { forMs = Number.POSITIVE_INFINITY, isDrill } = this.#instruction
    if (made?.doneAt === undefined) return undefined
    if (ended?.doneAt !== undefined && ended.sentAt > made.doneAt && isKept(world, ended)) {
      return now > ended.doneAt + SPREAD_MS ? { isInForce: false, why: 'cleared', since: ended.doneAt } : 'ES1'
    }
    if (forMs < Number.POSITIVE_INFINITY && mayKeepWrongTimes(world, made)) return 'ES4'
    if (now > made.doneAt + forMs + SLACK_MS) return { isInForce: false, why: 'over', since: made.doneAt + forMs }
    if (ended !== undefined) return ended.doneAt === undefined || isKept(world, ended) ? undefined : 'ES3'
    const isTroubled = world.outside.hasRoutine || !world.network.episodes.every(({ fault }) => isClock(fault))
    if (isDrill && isTroubled) return 'ES5'
    if (now <= made.doneAt + SPREAD_MS) return 'ES1'
    if (now >= made.sentAt + forMs - SLACK_MS) return 'ES4'
    return isKept(world, made) ? { isInForce: true, why: 'made', since: made.doneAt } : 'ES3'
  }
}

/** Returns the status. A drill that is refused and an end that finds nothing have the status 200, and are not done. */
async function send(world: World, write: Write, request: Request, isAlwaysDone = false): Promise<number | undefined> {
  const response = await call<{ made?: []; cleared?: [] }>(world, world.server(write.server), request)
  if (response === undefined) return undefined
  const { status, body } = response
  const hasChanged = status === 201 || (body.made?.length ?? 0) + (body.cleared?.length ?? 0) > 0
  if (status < 300 && (hasChanged || isAlwaysDone)) write.doneAt = world.timeline.now
  return status
}

/** Whether some disk surely has the write. */
function isKept({ network, servers }: World, { server, sentAt, doneAt }: Write): boolean {
  const hasLost = (name: string): boolean =>
    network.episodes.some(({ fault, to }) => fault.at === name && to > sentAt && LOSE_DISK.includes(fault.kind))
  const hasSpread = network.episodes.every(
    ({ fault, from, to }) => isClock(fault) || to < sentAt - SETTLE_MS || from > doneAt! + SPREAD_MS,
  )
  return !hasLost(server) || (hasSpread && !servers.every(({ name }) => hasLost(name)))
}

function mayKeepWrongTimes({ network, servers }: World, { server, sentAt, doneAt }: Write): boolean {
  const during = network.episodes.filter(({ from, to }) => from <= doneAt! + SETTLE_MS && to >= sentAt - SETTLE_MS)
  const hasRestarted = ({ process }: ServerMachine): boolean => !process?.isAlive || process.startedAt > sentAt
  const hasWrongTimes = during.some(({ fault }) => isClock(fault) && fault.at === server)
  const isAlone = during.some(({ fault }) => !isClock(fault))
  return hasWrongTimes && servers[isAlone ? 'some' : 'every'](hasRestarted)
}

function hasOldDisk({ network }: World, { name }: ServerMachine): boolean {
  return network.episodes.some(({ fault }) => fault.at === name && LOSE_DISK.includes(fault.kind))
}

function isClock({ kind }: Fault): boolean {
  return kind === 'clock'
}

/** Servers hear each other again after this time. */
const SETTLE_MS = 25_000
const SPREAD_MS = 5000
/** Clocks within this time count as equal (ES4). */
const SLACK_MS = 10_000
