import type { FleetApi } from './fleet-api.ts'
import type { Endpoint } from './inventory.ts'
import { answerCheck, type Certificate } from './protocols.ts'

/** A sick application fails its checks, and still renews its lease. A stopped one refuses connections, and sends nothing. */
export type Condition = 'healthy' | 'sick' | 'stopped'

const REPORT_EVERY_MS = 5000
const LEASE = '1m'

/** What runs at one endpoint. It answers probes, pushes its health and renews its lease. */
export class Application {
  readonly endpoint: Endpoint
  readonly #certificate: Certificate
  readonly #fleet: FleetApi
  #condition: Condition = 'stopped'
  #closers: (() => void)[] = []
  #lastChange: Promise<unknown> = Promise.resolve()

  constructor(endpoint: Endpoint, certificate: Certificate, fleet: FleetApi) {
    this.endpoint = endpoint
    this.#certificate = certificate
    this.#fleet = fleet
  }

  get condition(): Condition {
    return this.#condition
  }

  /** Changes take turns, so that an older report cannot overtake a newer one. */
  set(condition: Condition): Promise<void> {
    const change = this.#lastChange.then(() => this.#change(condition))
    this.#lastChange = change.catch(() => undefined)
    return change
  }

  async #change(condition: Condition): Promise<void> {
    const before = this.#condition
    this.#condition = condition
    if (condition === 'stopped') for (const close of this.#closers.splice(0)) close()
    else if (before === 'stopped') await this.#start()
    await this.#report()
  }

  async #start(): Promise<void> {
    const { address, checks } = this.endpoint
    const listener = { address, certificate: this.#certificate, isSick: () => this.#condition === 'sick' }
    // The kernel answers pings.
    for (const check of checks.filter(({ type }) => type !== 'push' && type !== 'icmp'))
      this.#closers.push(await answerCheck(check, listener))
    const timer = setInterval(() => {
      this.#lastChange = this.#lastChange.then(() => this.#report())
    }, REPORT_EVERY_MS)
    this.#closers.push(() => clearInterval(timer))
  }

  async #report(): Promise<void> {
    if (this.#condition === 'stopped') return
    const { service, site, address, isLeased, checks } = this.endpoint
    const status = this.#condition === 'healthy' ? 'ok' : 'critical'
    if (isLeased) {
      const lease = { service, site, address, for: LEASE }
      await this.#fleet.sendFrom(site, ({ call }) =>
        call('PUT /api/v1/services/{service}/pools/{site}/endpoints/{address}', lease),
      )
    }
    for (const { name } of checks.filter(({ type }) => type === 'push')) {
      const push = { check: name, endpoint: address, status } as const
      await this.#fleet.sendFrom(site, ({ call }) => call('PUT /api/v1/push/{check}/{endpoint}', push))
    }
  }
}
