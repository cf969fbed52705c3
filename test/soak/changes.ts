import { setTimeout as pause } from 'node:timers/promises'
import { Origin } from '../support/origins.ts'
import type { TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { ORIGIN_PORT, printZone, SITES, type SiteName } from './world.ts'

/** The health of the sites according to the server, with the time in milliseconds of this process's clock. */
interface Look {
  readonly askedAt: number
  readonly toldAt: number
  /** The sites with the best present verdict: a flapping site serves if none is up. */
  readonly best: ReadonlySet<SiteName>
  readonly up: ReadonlySet<SiteName>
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

  async watchHealth(server: TestServer, end: number): Promise<void> {
    while (performance.now() < end + 2 * POLL_MS) {
      const askedAt = performance.now()
      const { endpoints } = await statusOf(server)
      const sitesThatAre = (...wanted: readonly string[]): Look['up'] =>
        new Set(endpoints.flatMap(({ site, verdict }) => (wanted.includes(verdict) ? [site as SiteName] : [])))
      const up = sitesThatAre('up')
      const best = up.size > 0 ? up : sitesThatAre('flapping')
      this.#looks.push({ askedAt, toldAt: performance.now(), best, up })
      if (this.#looks.length > LOOKS_KEPT) this.#looks.shift()
      await pause(POLL_MS)
    }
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
        const isUp = this.#looks.at(-1)!.up.has(SITES[i]!.name)
        // A site that fails often is flapping, and stays in that state for a while.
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
