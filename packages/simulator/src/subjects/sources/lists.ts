import { REJOIN_MS, type SourceMoment } from '../../evidence/connectivity.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { call, type Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addJudge } from './judge.ts'
import { SPREAD_MS, send, type Write, WriteLedger } from './ledger.ts'
import {
  addPool,
  drawList,
  drawPoolOptions,
  drawTimes,
  FIRST_MS,
  formatList,
  GRACE_MS,
  type PoolOptions,
  type SourcedPool,
} from './pool.ts'

/** A caller that replaces its whole list: that of a pool, or that of a site with `staleAfter`, as Kubernetes does. */
export class Lists {
  readonly pool: SourcedPool
  readonly #history: SimulatedHistory
  readonly #isOfSite: boolean
  readonly #ledger = new WriteLedger()
  /** The last list, if it had a mistake and a server has said so. */
  #refused: { readonly process: ServerMachine['process']; readonly at: number } | undefined
  #sentAt = 0

  constructor(history: SimulatedHistory, options: PoolOptions, isOfSite = false) {
    this.pool = addPool(history, isOfSite ? 'site' : 'list', options)
    this.#history = history
    this.#isOfSite = isOfSite
    const ledger = this.#ledger
    addJudge(history, this.pool, () => ({
      observe: (moment) => ledger.spread(moment),
      claim: (moment, server, address) =>
        isOfSite && this.#isContested(moment, address) ? 'ES12' : ledger.claim(server, address),
      savesUntil: (_, listedAt) => (ledger.isForcedAfter(listedAt) ? 0 : listedAt + GRACE_MS),
      // A server may have missed the lists in between, or have got them in another order.
      mayBeSudden: () => {
        const sizes = ledger.writes.map(({ addresses }) => addresses.length)
        return 2 * Math.min(...sizes) < Math.max(...sizes)
      },
      failure: (moment, server) => this.#failure(moment, server),
    }))
  }

  list(atMs: number, server: string, addresses: readonly string[], isForced = false): void {
    this.#history.steps.push({
      atMs,
      text: `${this.pool.name} lists ${formatList(addresses)} at ${server}${isForced ? ', with force' : ''}`,
      run: (world) => {
        const sent = send(world, world.server(server), this.#begin(world, addresses, isForced))
        return this.#ledger.record(world, world.server(server), OUTSIDE, { addresses, isForced }, sent)
      },
    })
  }

  /** The last list must stay. */
  listMistake(atMs: number, name: string): void {
    const mistake = this.#isOfSite ? '198.51.100.1' : 'localhost'
    // In the listing of a site, an allowed address beside it would count.
    const addresses = this.#isOfSite ? [mistake] : [this.pool.living[4]!, mistake]
    this.#history.steps.push({
      atMs,
      text: `${this.pool.name} lists ${mistake} at ${name}, which it may not`,
      run: async (world) => {
        const server = world.server(name)
        const response = await call(world, server, this.#begin(world, addresses, false))
        if (response !== undefined && response.status < 500 && this.#sentAt === atMs)
          this.#refused = { process: server.process, at: world.timeline.now }
      },
    })
  }

  /** ES12: what a list of a whole site repeats unchanged counts only when its server has heard all others again. */
  #isContested({ hearing, now }: SourceMoment, address: string): boolean {
    if (now >= hearing.wholeSince + REJOIN_MS) return false
    const { writes } = this.#ledger
    const lists = ({ addresses }: Write): boolean => addresses.includes(address)
    return writes.some((later, i) =>
      writes.slice(0, i).some((earlier) => !later.knew.has(earlier) && lists(earlier) !== lists(later)),
    )
  }

  #begin({ timeline }: World, endpoints: readonly string[], force: boolean): Request {
    const { name, site } = this.pool
    this.#sentAt = timeline.now
    this.#refused = undefined
    const [path, body] = this.#isOfSite
      ? [`sites/${site}`, { lists: [{ service: name, endpoints }], staleAfter: `${STALE_MS / 1000}s`, force }]
      : [`services/${name}/pools/${site}`, { endpoints, force }]
    return { method: 'PUT', path: `${path}/sources/${name}`, body, token: name }
  }

  #failure({ hearing, now }: SourceMoment, server: ServerMachine): string | undefined {
    const candidates = this.#ledger.candidates(server)
    if (candidates.length === 0 || candidates.some(({ addresses }) => addresses.length === 0)) return undefined
    const refused = this.#refused
    if (refused !== undefined && refused.process === server.process && now - refused.at > SPREAD_MS)
      return 'it has refused its last list'
    const learntAt = Math.max(...candidates.map(({ knownAt }) => knownAt.get(server) ?? Number.POSITIVE_INFINITY))
    const from = Math.max(this.#sentAt, learntAt, hearing.wholeSince)
    return this.#isOfSite && now > from + STALE_MS + 3 * SPREAD_MS ? 'its staleAfter is over' : undefined
  }
}

const STALE_MS = 40_000

/** Adds a pool whose endpoints come from pushed lists, with its changes and its judge. */
export function drawLists(history: SimulatedHistory, draw: RandomStream): void {
  const lists = new Lists(history, drawPoolOptions(history, draw), draw.chance(0.4))
  const server = (): string => draw.pick(history.layout.servers).name
  let addresses: readonly string[] = lists.pool.living.slice(0, draw.between(2, 4))
  lists.list(FIRST_MS, server(), addresses)
  for (const atMs of drawTimes(history, draw, draw.between(1, 6))) {
    if (draw.chance(0.2)) lists.listMistake(atMs, server())
    else {
      addresses = drawList(lists.pool, addresses, draw)
      lists.list(atMs, server(), addresses, draw.chance(0.2))
    }
  }
}
