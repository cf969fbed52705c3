import { setTimeout as pause } from 'node:timers/promises'
import type { IncidentReportBody, StatusBody } from '@windrose/api'
import { ControlClient } from '../../packages/cli/src/client/control-client.ts'
import type { Machine } from '../manual/lab/machine.ts'
import { eventually } from '../support/processes.ts'
import { SITES } from './inventory.ts'

const POLL_MS = 700

/** The control APIs of the company's name servers, as its applications and its deploy tool use them. */
export class FleetApi {
  /** The sites whose server is not asked, and whose applications reach nobody. */
  readonly lost: Set<string> = new Set()
  readonly #clients: ReadonlyMap<string, ControlClient>
  #poll: Promise<StatusBody[]> | undefined

  constructor(operator: Machine) {
    const files = { tokenFile: operator.pathOf('operator/admin.token'), caFile: operator.pathOf('operator/ca.crt') }
    this.#clients = new Map(
      SITES.map(({ name, ipv4 }) => [name, new ControlClient({ api: `https://${ipv4}:8053`, ...files })]),
    )
  }

  /** Tries the server of a site, and then the others. If all fail, the caller's next report tries again. */
  async sendFrom(site: string, send: (client: ControlClient) => Promise<unknown>): Promise<void> {
    for (const name of new Set([site, ...this.#clients.keys()])) {
      if (this.lost.has(site) || this.lost.has(name)) continue
      const [{ status }] = await Promise.allSettled([send(this.#clients.get(name)!)])
      if (status === 'fulfilled') return
    }
  }

  /** The report of the first incident of a service at a site, as the server at the site `from` has it. */
  async report(from: string, service: string, site: string): Promise<IncidentReportBody | undefined> {
    const { call } = this.#clients.get(from)!
    const id = (await call('GET /api/v1/incidents', { service })).incidents.findLast(
      (incident) => incident.site === site,
    )?.id
    return id === undefined ? undefined : call('GET /api/v1/incidents/{id}', { id })
  }

  /** The status of each server that answers. All callers share one request, since a hundred pools may be deployed at once. */
  statuses(): Promise<StatusBody[]> {
    this.#poll ??= pause(POLL_MS).then(async () => {
      const living = [...this.#clients].filter(([site]) => !this.lost.has(site))
      const results = await Promise.allSettled(living.map(([, { call }]) => call('GET /api/v1/status', {})))
      this.#poll = undefined
      return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
    })
    return this.#poll
  }

  /** Waits until the checks of all servers agree. An endpoint that flaps is up. Throws if its site is lost meanwhile. */
  async untilSeen({ id, site }: { id: string; site: string }, wanted: 'up' | 'down'): Promise<void> {
    const look = async (): Promise<{ id: string; verdicts: string[] }> => {
      if (this.lost.has(site)) throw new Error(`${site} was lost before ${id} was seen ${wanted}`)
      const verdicts = (await this.statuses()).flatMap(({ endpoints }) => {
        const found = endpoints?.find((endpoint) => endpoint.id === id)
        if (found === undefined) return ['unknown']
        // While one place still votes against an endpoint, a late vote of another could take it down again.
        return [found.checks, ...(wanted === 'up' ? found.disagreeing.map(({ verdict }) => verdict) : [])]
      })
      return { id, verdicts: verdicts.map((verdict) => (verdict === 'flapping' ? 'up' : verdict)) }
    }
    await eventually(look, ({ verdicts }) => verdicts.length > 0 && verdicts.every((verdict) => verdict === wanted))
  }
}
