import { BEAT_MS } from '@windrose/system'
import { hasHad, type SourceMoment } from '../../evidence/connectivity.ts'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { send, WriteLedger } from '../sources/ledger.ts'
import type { DrawnPool } from './services.ts'

/** Whether a server has an endpoint. One whose lease has `lapsed` may be gone, or be a last resort. */
export type Listing = 'listed' | 'unready' | 'lapsed' | 'removed'

/** The team that lists and drains the endpoints of one pool, always at the same server. */
export class EndpointOwner {
  readonly #history: SimulatedHistory
  readonly #pool: DrawnPool
  readonly #server: string
  readonly #lists = new WriteLedger()
  readonly #drains = new WriteLedger()
  #isRenewing = true

  constructor(history: SimulatedHistory, pool: DrawnPool, server: string) {
    this.#history = history
    this.#pool = pool
    this.#server = server
    if (pool.feed === 'site') this.list(FIRST_MS, pool.addresses)
    if (pool.feed === 'lease') this.#step(FIRST_MS, 'gets a lease, which is renewed', (world) => this.#renew(world))
  }

  /** Adds a drain, and changes of the list. */
  drawSteps(draw: RandomStream): void {
    const { feed, addresses } = this.#pool
    const atMs = WARM_MS + draw.between(0, this.#history.busyMs - 30_000)
    if (draw.chance(0.12)) this.drain(WARM_MS + draw.between(0, 20_000))
    if (feed === 'lease' && draw.chance(0.6)) this.stopRenewing(atMs)
    if (feed !== 'site') return
    const some = draw.chance(0.5) ? addresses : draw.some(addresses, 1)
    if (draw.chance(0.5)) this.list(atMs, addresses, some)
    else
      this.list(
        atMs,
        addresses.filter((address) => !some.includes(address)),
      )
    this.list(atMs + 29_000, addresses)
  }

  list(atMs: number, addresses: readonly string[], unready: readonly string[] = []): void {
    const { owner: service, site } = this.#pool
    const endpoints = addresses.map((address) => ({ address, ready: !unready.includes(address) }))
    const body = { lists: [{ service, endpoints }], force: true }
    const marked = addresses.map((address) => (unready.includes(address) ? unreadyMark(address) : address))
    this.#step(atMs, `lists [${marked.join(', ')}]`, (world) =>
      this.#send(world, this.#lists, marked, { method: 'PUT', path: `sites/${site}/sources/${service}`, body }),
    )
  }

  stopRenewing(atMs: number): void {
    this.#step(atMs, 'is no longer renewed', () => {
      this.#isRenewing = false
    })
  }

  drain(atMs: number): void {
    const body = {
      target: `${this.#pool.owner}/${this.#pool.site}`,
      action: 'drain',
      reason: DRAIN_REASON,
      author: 'team',
    }
    this.#step(atMs, 'is drained', (world) =>
      this.#send(world, this.#drains, [], { method: 'POST', path: 'overrides', body }),
    )
  }

  /** Call it twice a second. */
  observe(moment: SourceMoment): void {
    // Older renewals make no difference, and each takes time to compare.
    this.#lists.writes = this.#lists.writes.slice(-LEASE_MS / RENEW_MS - 1)
    this.#lists.spread(moment)
    this.#drains.spread(moment)
  }

  /** Undefined if the server may have one list or another. */
  listingAt(world: World, server: ServerMachine, address: string): Listing | undefined {
    const { feed } = this.#pool
    if (feed === 'file') return 'listed'
    if (feed === 'lease') {
      const latest = this.#lists.writes.findLast(({ knownAt }) => knownAt.has(server))
      if (latest === undefined || hasHad(world, 'clock', server.name, LEASE_MS)) return undefined
      if (world.timeline.now < latest.sentAt + LEASE_MS - BEAT_MS) return 'listed'
      return latest === this.#lists.writes.at(-1) ? 'lapsed' : undefined
    }
    const listings = this.#lists.candidates(server).map(({ addresses }): Listing => {
      if (addresses.includes(address)) return 'listed'
      return addresses.includes(unreadyMark(address)) ? 'unready' : 'removed'
    })
    return new Set(listings).size === 1 ? listings[0] : undefined
  }

  wasUnready(address: string): boolean {
    return this.#lists.writes.some(({ addresses }) => addresses.includes(unreadyMark(address)))
  }

  /** Undefined if the server may or may not have the drain. */
  isDrainedAt(server: ServerMachine): boolean | undefined {
    return this.#drains.writes.length > 0 && (this.#drains.candidates(server).length > 0 || undefined)
  }

  async #renew(world: World): Promise<void> {
    const { owner, site, addresses: endpoints } = this.#pool
    const path = `services/${owner}/pools/${site}/sources/team`
    while (this.#isRenewing) {
      void this.#send(world, this.#lists, endpoints, { method: 'PUT', path, body: { endpoints, for: `${LEASE_MS}ms` } })
      await world.timeline.sleep(RENEW_MS)
    }
  }

  #send(world: World, ledger: WriteLedger, addresses: readonly string[], request: Request): Promise<void> {
    const server = world.server(this.#server)
    return ledger.record(world, server, OUTSIDE, { addresses }, send(world, server, request))
  }

  #step(atMs: number, text: string, run: (world: World) => unknown): void {
    const { owner, site } = this.#pool
    this.#history.steps.push({ atMs, text: `${owner}/${site} ${text}, at ${this.#server}`, run })
  }
}

function unreadyMark(address: string): string {
  return `${address} not ready`
}

/** The reason that a team gives for its drains. It tells them from a hold for failback. */
export const DRAIN_REASON = 'work'
/** The servers have started. */
const FIRST_MS = 4000
const LEASE_MS = 24_000
const RENEW_MS = 6000
