import type { StatusBody } from '@windrose/api'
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
  isAsked,
  knowsBetter,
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

/** The promises of health. A breach has one of these names. */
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
  S7: 'if the status says that a loss is survived, it is',
  S8: 'every notice is true and sent once, a repair pages nobody, and a server that is cut off reports only that',
} as const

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
  /** Its answer when the world had settled, and the addresses that were flapping then. */
  settled: { readonly answer: readonly string[]; readonly flapping: readonly string[] } | undefined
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
  readonly breaks: (promise: keyof typeof PROMISES, why: string) => void
}

/** Holds the answers of all servers to the promises of health. */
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
    if (quietMs(world) < SETTLE_MS) for (const past of this.#pasts.values()) past.settled = undefined
    else if (timeline.now % SETTLED_EVERY_MS === 0) for (const look of looks) await this.#judgeSettled(look, looks)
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
      breaks('repair', `before the repair it had ${past.beforeRepair.join(' ')}`)
    if (well.length === 0) return
    if (isSimple && answer.length === 0) breaks('last', `${well[0]} is healthy`)
    const revived = answer.filter((address) => past.knownDead.includes(address))
    // The rule: what it remembers as up goes down after one failed probe, "unless another place sees it up".
    const known = revived.filter((address) => isSimple || tally(world, membersOf(world), address) === 'down')
    if (known.length > 0 && (isSimple || knowsBetter(world, await look.status(), known, well)))
      breaks('start', `${known[0]} was known to be dead before its start`)
    past.knownDead = past.knownDead.filter((address) => !revived.includes(address))
    for (const address of isSimple ? well : []) if (!answer.includes(address)) await judgeLeftOut(look, address)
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
    if (network.has('cut', server.member.site) && seen.join() === own && answer.join() !== own)
      breaks('inside', `it is cut off together with ${own}`)
    if (answer.length === 0) {
      const voters = votersIn(world, await look.status())
      const disputed = this.#web.find((address) => ['up', 'disputed'].includes(tally(world, voters, address)))
      if (disputed !== undefined) breaks('last', `a place that it hears sees ${disputed} up`)
    }
    const unprobed = this.#web.filter((address) => network.has('unprobed', siteOf(layout, address)))
    if (isOnly('unprobed') && unprobed.length > 0) {
      if (answer.includes(unprobed[0]!) && (await flappingIn(look)).length === 0)
        breaks('confirmed', `nobody can check ${unprobed[0]}`)
      if (!(await hasProblem('endpoints_unconfirmed'))) breaks('confirmed', 'its status has no problem')
    }
    if (isOnly('clock') && network.faults.some(({ kind }) => kind === 'clock') && !(await hasProblem('clock_wrong')))
      breaks('clock', 'its status has no problem')
    // The rule: votes that "come and go" make endpoints flap.
    if (!isSimple && network.faults.some(({ kind }) => INTERMITTENT.includes(kind))) return
    past.settled ??= { answer, flapping: answer.length === this.#web.length && isSimple ? [] : await flappingIn(look) }
    if (past.settled.flapping.length === 0 && past.settled.answer.join() !== answer.join())
      breaks('still', `nothing has happened since it answered [${past.settled.answer.join(' ')}]`)
    for (const other of looks.slice(0, looks.indexOf(look))) await judgeAgreement(look, other)
  }
}

/** Faults after which a server may not have what it last knew. */
const LOSE_DISK: readonly FaultKind[] = ['burn', 'wiped', 'restored', 'full']
const INTERMITTENT: readonly FaultKind[] = ['starved', 'emptied']
/** A fault that has ended counts for so long. */
const SOON_MS = 30_000
/** A process has loaded, and has waited a silence for the others. */
const STARTING_MS = 10_000
const SETTLED_EVERY_MS = 2000

/** The rule: "an endpoint, repeatedly: other endpoints are preferred for 15 s up to 10 minutes". One fault makes nothing flap. */
async function flappingIn({ world, status }: Look): Promise<readonly string[]> {
  if (episodesWithin(world, Infinity).length <= 1) return []
  return (await status()).endpoints.flatMap(({ service, verdict, target }) =>
    service === 'web' && verdict === 'flapping' ? target : [],
  )
}

async function judgeLeftOut(look: Look, address: string): Promise<void> {
  const { world, server, isOnly, breaks } = look
  const members = membersOf(world)
  const states = world.network.statesSince(world.timeline.now - SOON_MS)
  const isDoubted = states.some((state) =>
    members.some((one) => !state.has('burn', one.site) && state.probe(one, address) === 'failure'),
  )
  const wasBlind = (state: Network): boolean => state.probe(server.member, address) === 'inconclusive'
  const [before, ...later] = world.network.statesSince(world.timeline.now - ROUND_MS)
  if (later.length > 0 && wasBlind(before!) && !wasBlind(world.network)) return
  const promise = isOnly('uplink') ? 'uplink' : isOnly('clock') ? 'clock' : 'keeps'
  if (promise === 'keeps' && isDoubted) {
    // The rules: an endpoint that most places cannot reach is down, and of two places one wrong report is enough.
    if (states.some((state) => tally(world, members, address, state) !== 'up')) return
    // The rule: a process that starts "has no vote until its checks have results, and hears the others within 8 s".
    if (world.machines.some(({ process }) => world.timeline.now - process!.startedAt < STARTING_MS)) return
    const { servers, agents } = await look.status()
    const heard = [...servers, ...agents].filter(({ state }) => state !== 'silent')
    if (placesOf(members.filter(({ name }) => heard.some((one) => one.name === name))).length < 3) return
  }
  if (!(await flappingIn(look)).includes(address)) breaks(promise, `${address} is healthy`)
}

async function judgeDead(look: Look, { name, allowedAt, settleMs }: Steered): Promise<void> {
  const { world, server, isSimple } = look
  const { network, layout } = world
  if (network.faults.length === 0 || quietMs(world) < settleMs) return
  for (const site of name === 'web' ? layout.sites.slice(0, 1) : layout.sites) {
    const dead = ask(world, server, name, site)!.addresses.filter((address) => !network.isUp(address))
    const living = allowedAt(site).filter((address) => network.isUp(address))
    if (dead.length === 0 || living.length === 0) continue
    if (isSimple || knowsBetter(world, await look.status(), dead, living)) {
      world.breach(
        'dead',
        `${server.name} gives clients of ${name} at ${site} the dead ${dead[0]}, although ${living[0]} is healthy`,
      )
    }
  }
}

async function judgeAgreement(look: Look, other: Look): Promise<void> {
  const { world, server, answer, isSimple, breaks } = look
  const stores = storesOf(world, server.member)
  if (answer.join() === other.answer.join() || stores === '' || stores !== storesOf(world, other.server.member)) return
  if ((await flappingIn(look)).length + (await flappingIn(other)).length > 0) return
  const [ours, theirs] = [votersIn(world, await look.status()), votersIn(world, await other.status())]
  // The rule: where votes are missing, each server has its own checks and its last verdicts.
  const hasVotes = webAddresses(world).every((address) => tally(world, ours, address) !== 'unseen')
  if (isSimple || (hasVotes && ours.length === theirs.length && ours.every((voter) => theirs.includes(voter))))
    breaks('agree', `${other.server.name} reaches the same stores, and answers [${other.answer.join(' ')}]`)
}
