import type { StatusBody } from '@windrose/api'
import {
  episodesWithin,
  INTERMITTENT,
  isAsked,
  isUnreached,
  knowsBetter,
  mayFlap,
  membersOf,
  onlyEpisode,
  placesOf,
  quietMs,
  ROUND_MS,
  readServerStatus,
  SETTLE_MS,
  storesOf,
  tally,
  votersIn,
} from '../../evidence/truth.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { siteOf } from '../../layout.ts'
import { broken, brokenBy, type Exception, KEPT, type Ruling } from '../../ruling.ts'
import type { FaultKind } from '../../world/faults.ts'
import type { Network } from '../../world/network.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { type Steered, webAddresses } from '../services/static-services.ts'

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
interface AnswerSample {
  readonly world: World
  readonly server: ServerMachine
  readonly past: Past
  readonly answer: readonly string[]
  /** At most one fault has lasted lately. */
  readonly isSimple: boolean
  readonly isOnly: (kind: FaultKind) => boolean
  readonly status: () => Promise<StatusBody>
  readonly breaks: (why: string) => Ruling
}

/** Holds the answers of all servers to H1 to H5 and H11 to H16. */
export class AnswerJudge {
  readonly #web: readonly string[]
  readonly #services: readonly Steered[]
  readonly #pasts = new Map<ServerMachine, Past>()
  /** When each address of `web` was last dead, or could not be checked. */
  readonly #unwellAt = new Map<string, number>()

  constructor(history: SimulatedHistory, services: readonly Steered[]) {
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
    const samples = world.servers.flatMap((server) => this.#takeSample(world, server) ?? [])
    for (const sample of samples) if (isAsked(world, sample.server)) await this.#judgeAlways(sample)
    const isSettled = quietMs(world) >= SETTLE_MS
    if (!isSettled) for (const past of this.#pasts.values()) past.settled = undefined
    for (const sample of timeline.now % SETTLED_EVERY_MS === 0 ? samples : []) {
      if (isSettled) await this.#judgeSettled(sample, samples)
      else for (const promise of ['H1', 'H4', 'H5'] as const) world.rule(promise, 'EH1')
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

  #takeSample(world: World, server: ServerMachine): AnswerSample | undefined {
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
        status ??= readServerStatus(world, server)
        return (await status)!
      },
      breaks: (why) => broken(`${server.name} answers web with [${answer.join(' ')}]: ${why}`),
    }
  }

  /** The promises that hold at every moment. */
  async #judgeAlways(sample: AnswerSample): Promise<void> {
    const { world, past, answer, isSimple, breaks } = sample
    const { network, timeline } = world
    const well = this.#web.filter((address) => timeline.now - (this.#unwellAt.get(address) ?? -Infinity) > SETTLE_MS)
    const only = onlyEpisode(world)
    if (only !== undefined && only.to > timeline.now)
      past.beforeRepair = answer.filter((address) => network.isUp(address))
    const isRepaired = only !== undefined && only.to <= timeline.now && only.to - only.from >= SETTLE_MS
    if (past.beforeRepair.every((address) => answer.includes(address))) past.worseSince = timeline.now
    const worseMs = timeline.now - past.worseSince
    if (isRepaired && worseMs <= ROUND_MS) world.rule('H12 repair', worseMs === 0 ? KEPT : 'EH1')
    else if (isRepaired) world.rule('H12 repair', breaks(`before the repair it had ${past.beforeRepair.join(' ')}`))
    if (well.length === 0) return
    world.rule('H12', isSimple ? (answer.length > 0 ? KEPT : breaks(`${well[0]} is healthy`)) : 'EH4')
    if (past.knownDead.length > 0) world.rule('H15', await judgeStart(sample, well))
    for (const address of well) await judgeKept(sample, address)
  }

  /** The promises that hold when checks and votes have had their time. */
  async #judgeSettled(sample: AnswerSample, samples: readonly AnswerSample[]): Promise<void> {
    const { world, server, answer, isSimple, isOnly, breaks } = sample
    const { network, layout } = world
    if (isAsked(world, server)) for (const service of this.#services) await judgeDead(sample, service)
    const seen = this.#web.filter((address) => network.probe(server.member, address) === 'success')
    const own = this.#web[layout.sites.indexOf(server.member.site)]!
    if (network.has('cut', server.member.site) && seen.join() === own)
      world.rule('H3', answer.join() === own ? KEPT : breaks(`it is cut off together with ${own}`))
    if (answer.length === 0) {
      const voters = votersIn(world, await sample.status())
      const disputed = this.#web.find((address) => ['up', 'disputed'].includes(tally(world, voters, address)))
      world.rule('H12', disputed === undefined ? KEPT : breaks(`a place that it hears sees ${disputed} up`))
    }
    const unprobed = this.#web.find((address) => network.has('unprobed', siteOf(layout, address)))
    if (unprobed !== undefined) world.rule('H11', await judgeUnprobed(sample, unprobed))
    if (network.faults.some(({ kind }) => kind === 'clock'))
      world.rule('H16 status', isOnly('clock') ? await judgeProblem(sample, 'clock_wrong') : 'EH4')
    const isUnsteady = !isSimple && network.faults.some(({ kind }) => INTERMITTENT.includes(kind))
    world.rule('H5', isUnsteady ? 'EH2' : judgeSteady(sample))
    const stores = storesOf(world, server.member)
    for (const other of samples.slice(0, samples.indexOf(sample)))
      if (stores !== '' && stores === storesOf(world, other.server.member))
        world.rule('H4', isUnsteady ? 'EH2' : await judgeAgreement(sample, other))
  }
}

/** Faults after which a server may not have what it last knew. */
const LOSE_DISK: readonly FaultKind[] = ['burn', 'wiped', 'restored', 'full', 'hung']
/** A fault that has ended counts for so long. */
const SOON_MS = 30_000
/** A process has loaded, and has waited a silence for the others. */
const STARTING_MS = 10_000
const SETTLED_EVERY_MS = 2000

async function judgeProblem({ status, breaks }: AnswerSample, kind: string): Promise<Ruling> {
  return (await status()).problems.some((problem) => problem.kind === kind)
    ? KEPT
    : breaks(`its status has no problem ${kind}`)
}

async function judgeUnprobed(sample: AnswerSample, address: string): Promise<Ruling> {
  if (!sample.isOnly('unprobed')) return 'EH4'
  return sample.answer.includes(address)
    ? sample.breaks(`nobody can check ${address}`)
    : judgeProblem(sample, 'endpoints_unconfirmed')
}

function judgeSteady({ world, past, answer, breaks }: AnswerSample): Ruling {
  past.settled ??= { answer, mayFlap: webAddresses(world).some((address) => mayFlap(world, address)) }
  if (past.settled.mayFlap) return 'EH5'
  const before = past.settled.answer.join(' ')
  return before === answer.join(' ') ? KEPT : breaks(`nothing has happened since it answered [${before}]`)
}

async function judgeStart(
  { world, past, answer, isSimple, status, breaks }: AnswerSample,
  well: readonly string[],
): Promise<Ruling> {
  const revived = answer.filter((address) => past.knownDead.includes(address))
  past.knownDead = past.knownDead.filter((address) => !revived.includes(address))
  const known = revived.filter((address) => isSimple || tally(world, membersOf(world), address) === 'down')
  const isMisled = revived.length > 0 && !isSimple && !knowsBetter(world, await status(), known, well)
  if (isMisled) return 'EH4'
  return known.length === 0 ? KEPT : breaks(`${known[0]} was known to be dead before its start`)
}

async function judgeKept(sample: AnswerSample, address: string): Promise<void> {
  const { world, server, answer, isSimple, isOnly, breaks } = sample
  const promise = isOnly('uplink') ? 'H13' : isOnly('clock') ? 'H16' : 'H2'
  const isKept = answer.includes(address)
  // H2 promises nothing for a server without a working vantage. Its last verdicts expire one by one.
  const isBlind = world.network.probe(server.member, address) === 'inconclusive'
  if (promise === 'H2' && isSimple && !isKept && isBlind && storesOf(world, server.member) === '') return
  const exception = isSimple ? !isKept && (await whyLeftOut(sample, address, promise === 'H2')) : 'EH4'
  world.rule(promise, exception || (isKept ? KEPT : breaks(`${address} is healthy`)))
}

/** `mayBeOutvoted`: the fault is of a kind that can turn votes. */
async function whyLeftOut(sample: AnswerSample, address: string, mayBeOutvoted: boolean): Promise<Exception | false> {
  const { world, server } = sample
  const members = membersOf(world)
  const states = world.network.statesSince(world.timeline.now - SOON_MS)
  const isDoubted = states.some((state) =>
    members.some((member) => !state.has('burn', member.site) && state.probe(member, address) === 'failure'),
  )
  const wasBlind = (state: Network): boolean => state.probe(server.member, address) === 'inconclusive'
  const [before, ...later] = world.network.statesSince(world.timeline.now - ROUND_MS)
  if (later.length > 0 && wasBlind(before!) && !wasBlind(world.network)) return 'EH1'
  if (isUnreached(world, address) && sample.answer.some((other) => !isUnreached(world, other))) return 'EH6'
  if (mayBeOutvoted && isDoubted) {
    if (states.some((state) => tally(world, members, address, state) !== 'up')) return 'EH6'
    if (world.machines.some(({ process }) => world.timeline.now - process!.startedAt < STARTING_MS)) return 'EH3'
    const { servers, agents } = await sample.status()
    const heard = [...servers, ...agents].filter(({ state }) => state !== 'silent')
    if (placesOf(members.filter(({ name }) => heard.some((voter) => voter.name === name))).length < 3) return 'EH6'
  }
  return mayFlap(world, address) && 'EH5'
}

async function judgeDead(sample: AnswerSample, { name, allowedAt, settleMs }: Steered): Promise<void> {
  const { world, server, isSimple } = sample
  const { network, layout } = world
  if (network.faults.length === 0) return
  if (quietMs(world) < settleMs) return world.rule('H1', 'EH1')
  for (const site of name === 'web' ? layout.sites.slice(0, 1) : layout.sites) {
    const dead = ask(world, server, name, site)!.addresses.filter((address) => !network.isUp(address))
    const living = allowedAt(site).filter((address) => network.isUp(address))
    if (living.length === 0) continue
    const isMisled = dead.length > 0 && !isSimple && !knowsBetter(world, await sample.status(), dead, living)
    const flaw =
      dead.length > 0 &&
      `${server.name} gives clients of ${name} at ${site} the dead ${dead[0]}, although ${living[0]} is healthy`
    world.rule('H1', isMisled ? 'EH4' : brokenBy(flaw))
  }
}

async function judgeAgreement(sample: AnswerSample, other: AnswerSample): Promise<Ruling> {
  const { world, answer, isSimple, breaks } = sample
  if (answer.join() === other.answer.join()) return KEPT
  if (webAddresses(world).some((address) => mayFlap(world, address))) return 'EH5'
  const ours = votersIn(world, await sample.status())
  const theirs = votersIn(world, await other.status())
  const hasVotes = webAddresses(world).every((address) => tally(world, ours, address) !== 'unseen')
  const hasSameVotes = hasVotes && ours.length === theirs.length && ours.every((voter) => theirs.includes(voter))
  if (!isSimple && !hasSameVotes) return 'EH4'
  return breaks(`${other.server.name} reaches the same stores, and answers [${other.answer.join(' ')}]`)
}
