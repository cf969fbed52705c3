import { BAD_STORE, type Connectivity, connectivityOf, REJOIN_MS } from '../../evidence/connectivity.ts'
import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { broken, brokenBy, KEPT, type Ruling } from '../../ruling.ts'
import { SECONDARIES, transferWithSerial } from '../../world/resolver.ts'
import type { World } from '../../world/world.ts'
import type { Operators } from './operators.ts'

/** Gives the zone a secondary that has all servers as primaries, and judges R7. */
export function addSecondary(history: SimulatedHistory): void {
  history.settings.zone['secondaries'] = SECONDARIES
  const judge = new SecondaryJudge(connectivityOf(history))
  history.judges.push((world) => judge.judge(world))
}

/** Adds that the first server of a rollout dies for good, after the secondary has taken its trial. Nothing changes afterwards. */
export function addLastTrial(
  { layout, steps, busyMs }: SimulatedHistory,
  operators: Operators,
  draw: RandomStream,
): void {
  const at = draw.pick(layout.servers).name
  const atMs = WARM_MS + busyMs
  operators.apply(atMs, at, 'a check that fails')
  steps.push(faultStep({ kind: 'killed', at }, atMs + draw.between(2000, 3000)))
}

/** A serial with one content, and where it was first seen. */
interface Given {
  readonly serial: number
  readonly records: readonly string[]
  readonly content: string
  readonly server: ServerMachine
  readonly at: number
  /** Whether all running servers have surely heard of it. */
  isKnown: boolean
}

class SecondaryJudge {
  readonly #hearing: Connectivity
  readonly #given = new Map<number, Given[]>()
  /** What each server gives out now. `since` is when its content last changed. */
  readonly #served = new Map<ServerMachine, { readonly copy: Given; readonly since: number }>()
  /** What the secondary has. */
  #held: Given | undefined
  /** When a server last came, went or had no good store. */
  #disturbedAt = 0
  #running = ''
  /** When all last had the same serial, or were not yet expected to. */
  #agreedAt = 0

  constructor(hearing: Connectivity) {
    this.#hearing = hearing
  }

  judge(world: World): void {
    const { servers, network, timeline } = world
    for (const server of servers) {
      const copy = this.#transfer(world, server)
      const before = this.#served.get(server)
      if (copy === undefined) {
        this.#served.delete(server)
        continue
      }
      this.#served.set(server, { copy, since: before?.copy.content === copy.content ? before.since : timeline.now })
      if (network.reaches(OUTSIDE, server.member) && copy.serial > (this.#held?.serial ?? 0)) this.#held = copy
    }
    this.#judgeCalm(world)
  }

  #transfer(world: World, server: ServerMachine): Given | undefined {
    const copy = transferWithSerial(server)
    if (copy === undefined) return undefined
    const content = copy.records.toSorted().join()
    const rivals = this.#given.get(copy.serial) ?? []
    const known = rivals.find((rival) => rival.content === content)
    if (known !== undefined) return known
    const given = { ...copy, content, server, at: world.timeline.now, isKnown: false }
    this.#given.set(copy.serial, [...rivals, given])
    world.rule('R7 serial', judgeSerial(world, given, rivals))
    return given
  }

  /** When the running servers hear each other and serve one content, they have one serial, and the secondary has that content. */
  #judgeCalm(world: World): void {
    const { network, layout, timeline } = world
    const running = world.servers.filter(({ process }) => process?.isAlive)
    const heardSince = Math.max(
      ...running.flatMap((server) => running.map((other) => this.#hearing.sureSince(server, other))),
    )
    const hasStore = ({ member }: ServerMachine) => layout.stores.some((store) => network.reachesStore(member, store))
    const isStoreBad = !running.every(hasStore) || network.faultsWithin(0).some(({ kind }) => BAD_STORE.includes(kind))
    const names = running.map(({ name }) => name).join()
    if (isStoreBad || names !== this.#running) this.#disturbedAt = timeline.now
    this.#running = names
    const calmSince = Math.max(heardSince, this.#disturbedAt) + REJOIN_MS
    const served = running.flatMap((server) => this.#served.get(server) ?? [])
    for (const { copy } of served) copy.isKnown ||= timeline.now > Math.max(calmSince, copy.at + HINT_MS)
    const first = served[0]?.copy
    const held = this.#held
    if (first === undefined || held === undefined || served.length < running.length) return
    const isAtRest = ({ copy, since }: (typeof served)[number]): boolean =>
      copy.content === first.content && timeline.now > Math.max(calmSince, since) + SETTLING_MS
    const isAllAtRest = served.every(isAtRest)
    if (!isAllAtRest || served.every(({ copy }) => copy === first)) this.#agreedAt = timeline.now
    world.rule(
      'R7',
      isAllAtRest
        ? this.#judgeRest(
            world,
            running,
            served.map(({ copy }) => copy),
            held,
          )
        : 'ER11',
    )
  }

  #judgeRest(world: World, running: readonly ServerMachine[], copies: readonly Given[], held: Given): Ruling {
    const { network, timeline } = world
    const first = copies[0]!
    if (hasHadWrongClock(world, MONTH_MS) || (hasHadWrongClock(world) && !held.isKnown)) return 'ER12'
    if (!held.isKnown && running.length < world.servers.length) return 'ER13'
    const isReached = running.some(({ member }) => network.reaches(OUTSIDE, member))
    if (isReached && held.content !== first.content)
      return broken(
        `the secondary keeps ${formatOwn(held, first)} with serial ${held.serial}; all serve ${formatOwn(first, held)} with ${first.serial}`,
      )
    const isLate = timeline.now > this.#agreedAt + SPREAD_MS
    return brokenBy(isLate && `one content has the serials ${copies.map(({ serial }) => serial).join(', ')}`)
  }
}

/** `rivals` are the other contents that have had the same serial. */
function judgeSerial(world: World, given: Given, rivals: readonly Given[]): Ruling {
  const { server, serial, at } = given
  if (hasHadWrongClock(world)) return 'ER12'
  if (serial > secondsAt(world, at) + LEAD_SECONDS)
    return broken(`${server.name} has the serial ${serial}, far ahead of the clock`)
  const rival = rivals.find(
    (candidate) => candidate.server === server || !isOfItsTime(world, candidate) || !isOfItsTime(world, given),
  )
  if (rival === undefined) return rivals.length === 0 ? KEPT : 'ER11'
  return broken(
    `${server.name} gives out ${formatOwn(given, rival)} with the serial that ${rival.server.name} gave to ${formatOwn(rival, given)}`,
  )
}

/** Whether a serial is not older than the compilation that it came from. A server compiles before it starts to answer. */
function isOfItsTime(world: World, { serial, at }: Given): boolean {
  const isSlow =
    world.network.faultsWithin(world.timeline.now - at + STARTING_MS).some(({ kind }) => kind === 'starved') ||
    world.servers.some(({ process }) => process!.startedAt > at - STARTING_MS)
  return serial >= secondsAt(world, at - (isSlow ? STARTING_MS : SPREAD_MS))
}

/** The true time of a moment on the timeline, in epoch seconds. */
function secondsAt({ network, timeline }: World, at: number): number {
  return Math.floor((network.wallMs(OUTSIDE) - timeline.now + at) / 1000)
}

function hasHadWrongClock({ network }: World, byMs = 0): boolean {
  return network.episodes.some(({ fault: { kind, skewMs = 0 } }) => kind === 'clock' && Math.abs(skewMs) > byMs)
}

/** The records that only the first has. */
function formatOwn({ records }: Given, other: Given): string {
  return `[${records.filter((record) => !other.records.includes(record)).join(', ')}]`
}

/** A new serial is published at once. */
const HINT_MS = 500
const SPREAD_MS = 4000
const STARTING_MS = 20_000
/** A server is missed after 8 s, and 10 s later the others number their content again. */
const SETTLING_MS = 25_000
const LEAD_SECONDS = 30
const MONTH_MS = 30 * 86_400_000
