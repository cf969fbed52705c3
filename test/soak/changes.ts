import { setTimeout as pause } from 'node:timers/promises'
import { Origin } from '../support/origins.ts'
import type { TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { ORIGIN_PORT, printZone, SITES, type SiteName } from './world.ts'

/** The health of the sites according to the server, with the time in milliseconds of this process's clock. */
interface Look {
  readonly askedAt: number
  readonly toldAt: number
  /** The sites with the best present verdict: a flapping site that passes its checks serves if none is up. */
  readonly best: ReadonlySet<SiteName>
  /** The sites that pass their checks, whether they flap or not. */
  readonly living: ReadonlySet<SiteName>
}

/** The changes during the queries, and the answers that they allow. */
export class Changes {
  readonly #origins = SITES.map(({ address }) => Origin.http(address, ORIGIN_PORT))
  readonly #isOpen = SITES.map(() => true)
  readonly #looks: Look[] = []
  /** The number of the last written reload, and of the last one that the server has confirmed. */
  written = 0
  confirmed = 0
  reloads = 0
  turns = 0
  /** Changes of health that took too long. */
  readonly late: string[] = []

  async openOrigins(): Promise<void> {
    for (const origin of this.#origins) await origin.open()
  }

  async closeOrigins(): Promise<void> {
    for (const origin of this.#origins) await origin.close()
  }

  /** The best sites at each reading while a query was pending; undefined if there was no reading after it. */
  bestBetween(sentAt: number, receivedAt: number): readonly ReadonlySet<SiteName>[] | undefined {
    if ((this.#looks.at(-1)?.askedAt ?? 0) < receivedAt) return undefined
    const last = this.#looks.findIndex(({ askedAt }) => askedAt >= receivedAt)
    const first = this.#looks.findLastIndex(({ toldAt }) => toldAt <= sentAt)
    return this.#looks.slice(Math.max(0, first), last + 1).map(({ best }) => best)
  }

  /** Goes on until `played` has ended, because the last answer needs a reading after it. */
  async watchHealth(server: TestServer, played: Promise<unknown>): Promise<void> {
    const isOver = played.then(() => true)
    while (!(await Promise.race([isOver, pause(POLL_MS, false)]))) await this.readHealth(server)
  }

  async readHealth(server: TestServer): Promise<void> {
    const askedAt = performance.now()
    const { endpoints } = await statusOf(server)
    const up = endpoints.filter(({ verdict }) => verdict === 'up')
    // The verdict stays `flapping` while such a site is down.
    const flapping = endpoints.filter(({ verdict, checks }) => verdict === 'flapping' && checks !== 'down')
    const sitesOf = (some: typeof endpoints): Look['best'] => new Set(some.map(({ site }) => site as SiteName))
    const best = sitesOf(up.length > 0 ? up : flapping)
    this.#looks.push({ askedAt, toldAt: performance.now(), best, living: sitesOf([...up, ...flapping]) })
    if (this.#looks.length > LOOKS_KEPT) this.#looks.shift()
  }

  /** Lets one site after the other fail and recover. Two sites are always healthy. */
  async failSites(end: number): Promise<void> {
    for (let i = 0; performance.now() + 2 * TURN_MS < end; i = (i + 1) % SITES.length) {
      for (const isOpen of [false, true]) {
        this.#isOpen[i] = isOpen
        if (isOpen) await this.#origins[i]!.open()
        else await this.#origins[i]!.close()
        this.turns++
        await pause(TURN_MS)
        const isUp = this.#looks.at(-1)!.living.has(SITES[i]!.name)
        if (isUp && !isOpen) this.late.push(`${SITES[i]!.name} is up ${TURN_MS / 1000} s after it has failed`)
      }
    }
  }

  async reload(server: TestServer, end: number): Promise<void> {
    const headers = { authorization: `Bearer ${server.read('state/token').trim()}` }
    while (performance.now() + RELOAD_MS < end) {
      await pause(RELOAD_MS)
      server.write('soak.example.zone', printZone(++this.written))
      const response = await fetch(`${server.api}/api/v1/reload`, { method: 'POST', headers })
      if (!response.ok) throw new Error(`reload refused: ${await response.text()}`)
      this.confirmed = this.written
      this.reloads++
    }
  }
}

const POLL_MS = 250
const LOOKS_KEPT = 400
/** Time for two failed probes, with room for a busy machine. */
const TURN_MS = 8000
const RELOAD_MS = 3000
