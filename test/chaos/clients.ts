import { UdpClient } from '../support/udp-client.ts'
import { PORTS } from './network.ts'
import { SITES, type World, ZONE } from './world.ts'

/** The answers that clients got since a fault began. Times are in seconds. */
export interface Outcome {
  readonly asked: number
  readonly lost: number
  /** Time from the loss of a site to the last answer with its address while another site was healthy; 0 for none. */
  readonly lastDead: number
  /** Number of answers that sent clients of a healthy site elsewhere. */
  readonly astray: number
  /** Time from the end of the fault to the last answer that sent clients elsewhere. */
  readonly healed: number
  /** Number of answers with the address of a lost site while another site was healthy. */
  readonly dead: number
  /** Number of answers after the end of the fault that had no address, or sent clients away who had just got their own site. */
  readonly worse: number
}

const ASK_MS = 50
const PATIENCE_MS = 1000

/** Clients that query every name server all the time, and compare each answer with the sites that they can reach. */
export class Clients {
  readonly #world: World
  readonly #servers: readonly UdpClient[]
  readonly #timer: NodeJS.Timeout
  readonly #startedAt: number = performance.now()
  readonly #history: string[] = []
  /** The site in the last answer, by server and home site. */
  readonly #given = new Map<string, { readonly site: number; readonly at: number }>()
  /** The sites that clients cannot reach, and since when. */
  readonly #dead = new Map<number, number>()
  /** The sites that clients can reach again since the end of the fault. */
  readonly #back = new Set<number>()
  #overAt = Number.POSITIVE_INFINITY
  #turn = 0
  /** Number of consecutive answers that sent clients to their own site. */
  #right = 0
  #outcome = { ...NOTHING }

  constructor(world: World) {
    this.#world = world
    this.#servers = world.sites.map((site) => new UdpClient(world.network.address(site), PORTS.dns))
    this.#timer = setInterval(() => this.#askAll(), ASK_MS)
  }

  get history(): string {
    return `${this.#history.join('\n')}\n`
  }

  note(what: string): void {
    this.#history.push(`${((performance.now() - this.#startedAt) / 1000).toFixed(2).padStart(8)} ${what}`)
  }

  /** Clients can no longer reach these sites. Starts a new outcome. */
  lose(sites: readonly number[]): void {
    this.#outcome = { ...NOTHING }
    this.#overAt = Number.POSITIVE_INFINITY
    this.#back.clear()
    for (const site of sites) this.#dead.set(site, performance.now())
  }

  /** Clients can reach all sites again. */
  heal(): void {
    this.#overAt = performance.now()
    for (const site of this.#dead.keys()) this.#back.add(site)
    this.#dead.clear()
  }

  /** Resolves with true when every server has repeatedly sent all clients to their own site, or with false after the time. */
  async calm(withinMs: number): Promise<boolean> {
    const until = performance.now() + withinMs
    this.#right = 0
    while (this.#right < CALM * this.#servers.length) {
      if (performance.now() > until) return false
      await new Promise((resolve) => setTimeout(resolve, ASK_MS))
    }
    return true
  }

  /** The site in a server's last answer to the clients of `home`. */
  given(server: number, home: number): number | undefined {
    return this.#given.get(clientKey(server, home))?.site
  }

  get outcome(): Outcome {
    return { ...this.#outcome }
  }

  close(): void {
    clearInterval(this.#timer)
    for (const server of this.#servers) server.close()
  }

  #askAll(): void {
    const home = this.#turn++ % this.#world.sites.length
    for (const server of this.#world.sites) void this.#ask(server, home)
  }

  async #ask(server: number, home: number): Promise<void> {
    const askedAt = performance.now()
    const answer = await this.#servers[server]!.ask({ name: `${SITES[home]}.${ZONE}` }, PATIENCE_MS)
    const given = answer && this.#world.sites.find((site) => this.#world.network.address(site) === answer.addresses)
    this.#judge(server, home, given, askedAt)
    if (answer === undefined) return
    const key = clientKey(server, home)
    const before = this.#given.get(key)
    // A starting server answers the queries that have waited for it in any order.
    if (before !== undefined && askedAt < before.at) return
    const wasHome = before?.site === home && askedAt - before.at < PATIENCE_MS
    if (askedAt > this.#overAt && (given === undefined || (wasHome && given !== home))) {
      this.#outcome.worse++
      this.note(`worse: ${key} ${given === undefined ? `rcode ${answer.rcode}` : SITES[given]}`)
    }
    if (given === undefined) return
    if (before?.site !== given) this.note(`${key} ${SITES[given]}`)
    this.#given.set(key, { site: given, at: askedAt })
  }

  #judge(server: number, home: number, given: number | undefined, at: number): void {
    const outcome = this.#outcome
    outcome.asked++
    this.#right = given === home ? this.#right + 1 : 0
    if (given === undefined) {
      outcome.lost++
    } else if (this.#dead.has(given)) {
      const isOtherWell = this.#dead.size < this.#world.sites.length
      if (isOtherWell) outcome.dead++
      if (isOtherWell) outcome.lastDead = Math.max(outcome.lastDead, (at - this.#dead.get(given)!) / 1000)
    } else if (given !== home && !this.#dead.has(home)) {
      if (!this.#back.has(home) && !this.#back.has(server)) outcome.astray++
      outcome.healed = Math.max(outcome.healed, (at - this.#overAt) / 1000)
    }
  }
}

function clientKey(server: number, home: number): string {
  return `${SITES[server]} answers clients of ${SITES[home]} with`
}

/** Required number of such answers from each server. */
const CALM = 30
const NOTHING = { asked: 0, lost: 0, lastDead: 0, astray: 0, healed: 0, dead: 0, worse: 0 }
