import type { StatusBody } from '@windrose/api'
import type { Exception } from '../../coverage.ts'
import type { History } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import type { FaultKind } from '../../world/faults.ts'
import { siteOf } from '../../world/layout.ts'
import type { Network } from '../../world/network.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { type Steered, webAddresses } from './services.ts'
import {
  episodesWithin,
  INTERMITTENT,
  isAsked,
  knowsBetter,
  mayFlap,
  membersOf,
  onlyEpisode,
  placesOf,
  quietMs,
  ROUND_MS,
  SETTLE_MS,
  statusOf,
  storesOf,
  tally,
  votersIn,
} from './truth.ts'

/** What the judge remembers of one server. All addresses are those of `web`. */
interface Past {
  process: SimulatedProcess | undefined
  answer: readonly string[] | undefined
  /** The healthy addresses that it answered just before the only fault ended. */
  beforeRepair: readonly string[]
  /** When it last answered with all of these. */
  worseSince: number
  /** Those that it, or a server that it can reach, called dead before its start. Cleared as they come back. */
  knownDead: readonly string[]
  /** Its answer when the world had settled, and whether an address may have been flapping then. */
  settled: { readonly answer: readonly string[]; readonly mayFlap: boolean } | undefined
}

/** One server at one moment. */
interface Look {
  readonly world: World
  readonly server: ServerMachine
  readonly past: Past
  readonly answer: readonly string[]
  /** At most one fault has lasted lately. */
  readonly isSimple: boolean
  readonly isOnly: (kind: FaultKind) => boolean
  readonly status: () => Promise<StatusBody>
  readonly breaks: (promise: string, why: string) => void
}

/** Holds the answers of all servers to H1 to H5 and H11 to H16. */
export class AnswerJudge {
  readonly #web: readonly string[]
  readonly #services: readonly Steered[]
  readonly #pasts = new Map<ServerMachine, Past>()
  /** When each address of `web` was last dead, or could not be checked. */
  readonly #unwellAt = new Map<string, number>()

  constructor(history: History, services: readonly Steered[]) {
    this.#web = webAddresses(history)
    this.#services = services
  }

  readonly judge = async (world: World): Promise<void> => {
    const { network, timeline, layout } = world
    for (const address of this.#web) {
      if (!network.isUp(address) || network.has('unprobed', siteOf(layout, address)))
        this.#unwellAt.set(address, timeline.now)
    }
    for (const server of world.servers) this.#noteStart(world, server)
    const looks = world.servers.flatMap((server) => this.#look(world, server) ?? [])
    for (const look of looks) if (isAsked(world, look.server)) await this.#judgeAlways(look)
    const isSettled = quietMs(world) >= SETTLE_MS
    if (!isSettled) for (const past of this.#pasts.values()) past.settled = undefined
    for (const look of timeline.now % SETTLED_EVERY_MS === 0 ? looks : []) {
      if (isSettled) await this.#judgeSettled(look, looks)
      else for (const promise of ['H1', 'H4', 'H5']) world.excuse(promise, 'EH1')
    }
  }

  #noteStart(world: World, server: ServerMachine): void {
    const before = this.#pasts.get(server)
    if (before !== undefined && before.process === server.process) return
    const { network } = world
    const { member } = server
    const hasDisk = !network
      .faultsWithin(SETTLE_MS)
      .some(({ kind, at }) => LOSE_DISK.includes(kind) && (at === member.name || at === member.site))
    const stores = storesOf(world, member)
    const knowers = [...this.#pasts].filter(([other]) =>
      other === server
        ? hasDisk
        : other.process?.isRunning && stores !== '' && storesOf(world, other.member) === stores,
    )
    const knownDead = this.#web.filter((address) =>
      knowers.some(([, { answer }]) => answer?.includes(address) === false),
    )
    this.#pasts.set(server, {
      process: server.process,
      answer: undefined,
      beforeRepair: [],
      worseSince: 0,
      knownDead,
      settled: undefined,
    })
  }

  #look(world: World, server: ServerMachine): Look | undefined {
    const past = this.#pasts.get(server)!
    past.knownDead = past.knownDead.filter((address) => !world.network.isUp(address))
    const answer = ask(world, server, 'web')?.addresses
    if (answer === undefined) return undefined
    past.answer = answer
    const recent = episodesWithin(world, SOON_MS)
    let status: Promise<StatusBody | undefined> | undefined
    return {
      world,
      server,
      past,
      answer,
      isSimple: recent.length <= 1,
      isOnly: (kind) => recent.length === 1 && recent[0]!.fault.kind === kind,
      status: async () => {
        status ??= statusOf(world, server)
        return (await status)!
      },
      breaks: (promise, why) => world.breach(promise, `${server.name} answers web with [${answer.join(' ')}]: ${why}`),
    }
  }

  /** The promises that hold at every moment. */
  async #judgeAlways(look: Look): Promise<void> {
    const { world, past, answer, isSimple, breaks } = look
    const { network, timeline } = world
    const well = this.#web.filter((address) => timeline.now - (this.#unwellAt.get(address) ?? -Infinity) > SETTLE_MS)
    const only = onlyEpisode(world)
    if (only !== undefined && only.to > timeline.now) past.beforeRepair = answer.filter((one) => network.isUp(one))
    const isRepaired = only !== undefined && only.to <= timeline.now && only.to - only.from >= SETTLE_MS
    if (past.beforeRepair.every((address) => answer.includes(address))) past.worseSince = timeline.now
    else if (isRepaired && timeline.now - past.worseSince > ROUND_MS)
      breaks('H12', `before the repair it had ${past.beforeRepair.join(' ')}`)
    if (well.length === 0) return
    if (world.demands('H12', !isSimple && 'EH4') && answer.length === 0) breaks('H12', `${well[0]} is healthy`)
    if (past.knownDead.length > 0) await judgeStart(look, well)
    for (const address of well) await judgeKept(look, address)
  }

  /** The promises that hold when checks and votes have had their time. */
  async #judgeSettled(look: Look, looks: readonly Look[]): Promise<void> {
    const { world, server, past, answer, isSimple, isOnly, breaks } = look
    const { network, layout } = world
    const hasProblem = async (kind: string): Promise<boolean> =>
      (await look.status()).problems.some((one) => one.kind === kind)
    if (isAsked(world, server)) for (const service of this.#services) await judgeDead(look, service)
    const seen = this.#web.filter((address) => network.probe(server.member, address) === 'success')
    const own = this.#web[layout.sites.indexOf(server.member.site)]!
    if (network.has('cut', server.member.site) && seen.join() === own && world.demands('H3') && answer.join() !== own)
      breaks('H3', `it is cut off together with ${own}`)
    if (answer.length === 0) {
      const voters = votersIn(world, await look.status())
      const disputed = this.#web.find((address) => ['up', 'disputed'].includes(tally(world, voters, address)))
      if (disputed !== undefined) breaks('H12', `a place that it hears sees ${disputed} up`)
    }
    const unprobed = this.#web.filter((address) => network.has('unprobed', siteOf(layout, address)))
    if (unprobed.length > 0 && world.demands('H11', !isOnly('unprobed') && 'EH4')) {
      if (answer.includes(unprobed[0]!)) breaks('H11', `nobody can check ${unprobed[0]}`)
      if (!(await hasProblem('endpoints_unconfirmed'))) breaks('H11', 'its status has no problem')
    }
    if (isOnly('clock') && network.faults.some(({ kind }) => kind === 'clock') && !(await hasProblem('clock_wrong')))
      breaks('H16', 'its status has no problem')
    if (!isSimple && network.faults.some(({ kind }) => INTERMITTENT.includes(kind))) return world.excuse('H5', 'EH2')
    past.settled ??= { answer, mayFlap: this.#web.some((address) => mayFlap(world, address)) }
    if (world.demands('H5', past.settled.mayFlap && 'EH5') && past.settled.answer.join() !== answer.join())
      breaks('H5', `nothing has happened since it answered [${past.settled.answer.join(' ')}]`)
    for (const other of looks.slice(0, looks.indexOf(look))) await judgeAgreement(look, other)
  }
}

/** Faults after which a server may not have what it last knew. */
const LOSE_DISK: readonly FaultKind[] = ['burn', 'wiped', 'restored', 'full', 'hung']
/** A fault that has ended counts for so long. */
const SOON_MS = 30_000
/** A process has loaded, and has waited a silence for the others. */
const STARTING_MS = 10_000
const SETTLED_EVERY_MS = 2000

async function judgeStart(
  { world, past, answer, isSimple, status, breaks }: Look,
  well: readonly string[],
): Promise<void> {
  const revived = answer.filter((address) => past.knownDead.includes(address))
  past.knownDead = past.knownDead.filter((address) => !revived.includes(address))
  const known = revived.filter((address) => isSimple || tally(world, membersOf(world), address) === 'down')
  const isMisled = revived.length > 0 && !isSimple && !knowsBetter(world, await status(), known, well)
  if (world.demands('H15', isMisled && 'EH4') && known.length > 0)
    breaks('H15', `${known[0]} was known to be dead before its start`)
}

async function judgeKept(look: Look, address: string): Promise<void> {
  const { world, answer, isSimple, isOnly, breaks } = look
  const promise = isOnly('uplink') ? 'H13' : isOnly('clock') ? 'H16' : 'H2'
  const isKept = answer.includes(address)
  const exception = isSimple ? !isKept && (await whyLeftOut(look, address, promise === 'H2')) : 'EH4'
  if (world.demands(promise, exception) && !isKept) breaks(promise, `${address} is healthy`)
}

/** `mayBeOutvoted`: the fault is of a kind that can turn votes. */
async function whyLeftOut(look: Look, address: string, mayBeOutvoted: boolean): Promise<Exception | false> {
  const { world, server } = look
  const members = membersOf(world)
  const states = world.network.statesSince(world.timeline.now - SOON_MS)
  const isDoubted = states.some((state) =>
    members.some((one) => !state.has('burn', one.site) && state.probe(one, address) === 'failure'),
  )
  const wasBlind = (state: Network): boolean => state.probe(server.member, address) === 'inconclusive'
  const [before, ...later] = world.network.statesSince(world.timeline.now - ROUND_MS)
  if (later.length > 0 && wasBlind(before!) && !wasBlind(world.network)) return 'EH1'
  if (mayBeOutvoted && isDoubted) {
    if (states.some((state) => tally(world, members, address, state) !== 'up')) return 'EH6'
    if (world.machines.some(({ process }) => world.timeline.now - process!.startedAt < STARTING_MS)) return 'EH3'
    const { servers, agents } = await look.status()
    const heard = [...servers, ...agents].filter(({ state }) => state !== 'silent')
    if (placesOf(members.filter(({ name }) => heard.some((one) => one.name === name))).length < 3) return 'EH6'
  }
  return mayFlap(world, address) && 'EH5'
}

async function judgeDead(look: Look, { name, allowedAt, settleMs }: Steered): Promise<void> {
  const { world, server, isSimple } = look
  const { network, layout } = world
  if (network.faults.length === 0) return
  if (quietMs(world) < settleMs) return world.excuse('H1', 'EH1')
  for (const site of name === 'web' ? layout.sites.slice(0, 1) : layout.sites) {
    const dead = ask(world, server, name, site)!.addresses.filter((address) => !network.isUp(address))
    const living = allowedAt(site).filter((address) => network.isUp(address))
    if (living.length === 0) continue
    const isMisled = dead.length > 0 && !isSimple && !knowsBetter(world, await look.status(), dead, living)
    if (world.demands('H1', isMisled && 'EH4') && dead.length > 0) {
      world.breach(
        'H1',
        `${server.name} gives clients of ${name} at ${site} the dead ${dead[0]}, although ${living[0]} is healthy`,
      )
    }
  }
}

async function judgeAgreement(look: Look, other: Look): Promise<void> {
  const { world, server, answer, isSimple, breaks } = look
  const stores = storesOf(world, server.member)
  if (stores === '' || stores !== storesOf(world, other.server.member)) return
  if (answer.join() === other.answer.join()) return world.judged('H4')
  if (webAddresses(world).some((address) => mayFlap(world, address))) return world.excuse('H4', 'EH5')
  const [ours, theirs] = [votersIn(world, await look.status()), votersIn(world, await other.status())]
  const hasVotes = webAddresses(world).every((address) => tally(world, ours, address) !== 'unseen')
  const hasSameVotes = hasVotes && ours.length === theirs.length && ours.every((voter) => theirs.includes(voter))
  if (world.demands('H4', !isSimple && !hasSameVotes && 'EH4'))
    breaks('H4', `${other.server.name} reaches the same stores, and answers [${other.answer.join(' ')}]`)
}
