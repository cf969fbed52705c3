import type { Server } from '@windrose/core'
import { type ClientShares, isComputed } from '@windrose/history'
import type { Incident } from './incident.ts'
import type { ComputedMoves } from './step-incidents.ts'

/** Computes where the clients of failed services go. That takes another thread up to half a second for each kind of service. */
export class MovedClientsFinder {
  /** By service. */
  readonly known: Map<string, ComputedMoves> = new Map()
  readonly #server: Pick<Server, 'fleet' | 'host' | 'lifecycle'>
  readonly #shares: Pick<ClientShares, 'of'>
  readonly #onComputed: () => void
  /** By service: a mark of its present answers, and of those that were last computed. */
  #wanted: ReadonlyMap<string, string> = new Map()
  readonly #computed = new Map<string, string>()
  #isComputing = false

  constructor(
    server: Pick<Server, 'fleet' | 'host' | 'lifecycle'>,
    shares: Pick<ClientShares, 'of'>,
    onComputed: () => void,
  ) {
    this.#server = server
    this.#shares = shares
    this.#onComputed = onComputed
  }

  /** Call it when the incidents have taken what is `known`. Older moves would lack the clients of a new incident. */
  follow(open: readonly Incident[]): void {
    const { configuration, table } = this.#server.fleet.endpointIndex
    const names = new Set(
      open.flatMap(({ services }) => services.flatMap(({ service, now }) => (now === 'over' ? [] : service))),
    )
    const services = names.size === 0 ? [] : configuration.services.filter(({ name }) => names.has(name))
    this.#wanted = new Map(
      services.map(({ name, index }) => [name, `${configuration.revision} ${table.epochs[index]}`]),
    )
    this.known.clear()
    for (const name of this.#computed.keys()) if (!names.has(name)) this.#computed.delete(name)
    if (!this.#isComputing) void this.#compute()
  }

  async #compute(): Promise<void> {
    const {
      host: { clock },
      lifecycle,
    } = this.#server
    const due = [...this.#wanted].filter(([name, mark]) => this.#computed.get(name) !== mark).map(([name]) => name)
    if (due.length === 0) return
    this.#isComputing = true
    const startedAt = clock.monotonicMs()
    // Services that keep changing must not keep the others waiting.
    const fresh = due.filter((name) => !this.#computed.has(name))
    const batches = fresh.length > FEW ? [due] : [...new Set([...fresh, ...due])].slice(0, FEW).map((name) => [name])
    // Each task takes the present answers at once: the first one after a start can outlast a short outage.
    if (!lifecycle.stopping.aborted) await Promise.all(batches.map((names) => this.#computeTogether(names)))
    this.#onComputed()
    // During an outage the probes need the processor more.
    if (due.length > FEW) await clock.sleep(Math.min(REST_MAX_MS, REST * (clock.monotonicMs() - startedAt)))
    this.#isComputing = false
    // Answers that have changed meanwhile would wait for the next beat, and a short move would be missed.
    if (due.length <= FEW && !lifecycle.stopping.aborted) void this.#compute()
  }

  /** One task for all services is quicker than many, but takes the whole state. */
  async #computeTogether(names: readonly string[]): Promise<void> {
    for (const name of names) this.#computed.set(name, this.#wanted.get(name) ?? '')
    const asked = { service: names[0]!, type: 'A', ...(names.length > 1 && { services: 'all' as const }) } as const
    const at = this.#server.fleet.clock.timeMs()
    const shares = await this.#shares.of(asked).catch(() => undefined)
    if (shares === undefined || !isComputed(shares)) return
    const wanted = new Set(names)
    for (const computed of shares.services ?? [shares])
      if (wanted.has(computed.service)) this.known.set(computed.service, { ...computed, at })
  }
}

const FEW = 5
const REST = 2
const REST_MAX_MS = 10_000
