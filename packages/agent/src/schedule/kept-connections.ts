import { type Check, type ProbeResult, type ProbeTarget, RENEWALS_PER_SECOND } from '@windrose/health'
import type { Timing } from '@windrose/system'
import type { ProbeSignal } from '../probes/probe-signal.ts'
import type { ConnectionReuse, IdleConnection } from '../probes/probing.ts'
import { TokenBucket } from '../token-bucket.ts'
import { PoolQueue } from './pool-queue.ts'

interface Kept {
  /** As of its latest probe: its pool can change. */
  target: ProbeTarget
  readonly connection: IdleConnection
  readonly openedAt: number
  isBusy: boolean
  /** Whether some probe on it has passed, so it may lead to a process that new connections no longer reach. */
  hasPassed: boolean
  /** Whether its turn to be renewed has come. It is used until the origin has room for a handshake. */
  isDue: boolean
  /** Whether a new connection has failed during its probe. */
  isRefuted: boolean
}

/**
 * The connections of checks with `keep_connection`. An old connection can work while new ones fail, as after a closed listener, a
 * bad certificate or a full firewall. So connections are closed at a steady rate, in turn over the sites and their pools, and
 * a target without one connects again.
 *
 * An old connection can also get errors while new ones work, as from a process that drains. So its errors count only after a new
 * connection has got one too, for the same check at the same site. One handshake thus speaks for thousands of endpoints. Connections
 * with errors take turns as a site of their own, which keeps that sample fresh.
 */
export class KeptConnections {
  readonly #clock: Timing
  readonly #max: number
  readonly #kept = new Map<string, Kept>()
  /** Those that a probe uses, also if they have been closed meanwhile. */
  readonly #used = new Map<string, Kept>()
  readonly #queue = new PoolQueue<Kept>()
  readonly #perSecond: number
  readonly #closes: TokenBucket
  /** The targets whose connection worked until it was closed here. */
  readonly #renewing = new Set<string>()
  /** By site: how many of these have failed in a row. */
  readonly #failures = new Map<string, number>()
  /** The targets whose last response was an error. */
  readonly #erring = new Set<string>()
  /** By `groupOf`: a new connection has got an error, and no target has recovered from one since. */
  readonly #confirmed = new Set<string>()

  /** The probes a second of all targets that keep connections. */
  #probeRate = 0

  /** `max` is the number of file descriptors that they may take. */
  constructor(clock: Timing, max: number, perSecond: number = RENEWALS_PER_SECOND) {
    this.#perSecond = perSecond
    this.#closes = new TokenBucket(perSecond, 1000 / perSecond)
    this.#clock = clock
    this.#max = max
  }

  get size(): number {
    return this.#kept.size
  }

  get isFull(): boolean {
    return this.#kept.size >= this.#max
  }

  /** Counts a target that comes or goes. */
  count({ keepConnectionMs, intervalMs }: Check, change: 1 | -1): void {
    if (keepConnectionMs !== undefined) this.#probeRate += (1000 * change) / intervalMs
  }

  /** Whether the next probe of a target needs no new connection. */
  hasIdle({ id, check }: ProbeTarget): boolean {
    const kept = this.#kept.get(id)
    if (kept === undefined || kept.isBusy) return false
    const isUsable = kept.connection.isOpen && this.#isYoung(kept, check, 0)
    if (!isUsable) this.close(id)
    return isUsable
  }

  /** Whether `keep_connection` allows the use of a connection so many milliseconds from now. */
  #isYoung({ openedAt }: Kept, { keepConnectionMs = 0 }: Check, inMs: number): boolean {
    return this.#clock.monotonicMs() + inMs - openedAt < keepConnectionMs
  }

  /** Whether the last response of a target was an error. */
  isErring(id: string): boolean {
    return this.#erring.has(id)
  }

  /** The next probe of the target will connect. */
  close(id: string): void {
    const kept = this.#kept.get(id)
    this.#renewing.delete(id)
    if (kept === undefined) return
    this.#kept.delete(id)
    this.#queue.delete(kept)
    if (!kept.isBusy) kept.connection.close()
  }

  /** Forgets a target that is no longer probed. */
  remove(id: string): void {
    this.close(id)
    this.#erring.delete(id)
  }

  /**
   * Probes a target, on its kept connection if it has one. Undefined if the old connection proves nothing, as when a firewall has dropped
   * it. The caller must then probe again.
   */
  async probe(
    target: ProbeTarget,
    signal: ProbeSignal,
    run: (reuse: ConnectionReuse) => Promise<ProbeResult>,
  ): Promise<ProbeResult | undefined> {
    const { id } = target
    const used = this.hasIdle(target) ? this.#kept.get(id) : undefined
    if (used !== undefined) {
      used.target = target
      used.isBusy = true
      this.#used.set(id, used)
    }
    const reuse: ConnectionReuse = { idle: used?.connection, left: undefined }
    const result = await run(reuse)
    const left = signal.aborted ? void reuse.left?.close() : reuse.left
    const isError = left !== undefined && result.outcome === 'failure'
    const isUnconfirmed = isError && used?.hasPassed === true && !this.#confirmed.has(groupOf(target))
    if (isError) this.#noteError(target, used)
    else if (result.outcome === 'success' && this.#erring.delete(id)) this.#confirmed.delete(groupOf(target))
    if (used === undefined) this.#endNew(target, result, left)
    else this.#endOld(used, result, isUnconfirmed ? undefined : left)
    const isLost = left === undefined && result.outcome !== 'success'
    if (used !== undefined && (used.isRefuted || isLost || isUnconfirmed)) return undefined
    return isError ? { isAnswered: true, ...result } : result
  }

  #noteError(target: ProbeTarget, used: Kept | undefined): void {
    this.#erring.add(target.id)
    if (used === undefined) this.#confirmed.add(groupOf(target))
    // The old connections show this failure too, so they hide nothing.
    else if (used.hasPassed) this.#failures.delete(target.site ?? '')
  }

  #endOld(used: Kept, result: ProbeResult, left: IdleConnection | undefined): void {
    const { target } = used
    used.isBusy = false
    used.hasPassed ||= result.outcome === 'success'
    if (this.#used.get(target.id) === used) this.#used.delete(target.id)
    if (this.#kept.get(target.id) !== used) used.connection.close()
    else if (left === undefined || !this.#isYoung(used, target.check, target.check.intervalMs)) this.close(target.id)
    else this.#joinQueue(used, result)
  }

  #endNew(target: ProbeTarget, result: ProbeResult, connection: IdleConnection | undefined): void {
    if (result.outcome === 'inconclusive') return void connection?.close()
    const { id, site = '' } = target
    const old = this.#used.get(id)
    if (old !== undefined) old.isRefuted = result.outcome === 'failure'
    if (this.#renewing.has(id)) this.#countRenewal(site, result.outcome === 'failure')
    this.close(id)
    if (connection === undefined || this.isFull) return void connection?.close()
    const openedAt = this.#clock.monotonicMs()
    const hasPassed = result.outcome === 'success'
    const kept = { target, connection, openedAt, isBusy: false, hasPassed, isDue: false, isRefuted: false }
    this.#kept.set(id, kept)
    this.#joinQueue(kept, result)
  }

  /** A site whose new connections fail must not wait for the turns of all its endpoints. */
  #countRenewal(site: string, hasFailed: boolean): void {
    const failures = hasFailed ? (this.#failures.get(site) ?? 0) + 1 : 0
    this.#failures.set(site, failures % FAILURES_OF_A_SITE)
    if (failures < FAILURES_OF_A_SITE) return
    for (const [id, { target }] of this.#kept) if ((target.site ?? '') === site && !this.#erring.has(id)) this.close(id)
  }

  /**
   * Picks the connections to renew. Call it after each probe. `isSparing` picks only one of each site a second, for a prober that is short
   * of time. If the renewals keep up with the probes, no connection will be used again, and this returns the targets of the picked ones.
   */
  pickInTurn(isSparing: boolean): readonly ProbeTarget[] {
    const now = this.#clock.monotonicMs()
    const picked: Kept[] = []
    while (this.#queue.groupCount > 0 && this.#closes.has(now)) {
      // Each site has its turn once a second, however many there are.
      const share = this.#perSecond / this.#queue.groupCount
      this.#closes.take(now, isSparing ? share : Math.min(1, share))
      picked.push(Object.assign(this.#queue.take(), { isDue: true }))
    }
    return Math.round(this.#probeRate) <= this.#perSecond ? picked.map(({ target }) => target) : []
  }

  /** Closes the connection of a target if `pickInTurn` has picked it. */
  closeIfDue(id: string): void {
    if (!this.#kept.get(id)?.isDue) return
    this.close(id)
    if (!this.#erring.has(id)) this.#renewing.add(id)
  }

  #joinQueue(kept: Kept, { outcome }: ProbeResult): void {
    if (!kept.isDue) this.#queue.add(kept, `${kept.target.site ?? ''} ${outcome}`, kept.target.pool ?? '')
  }
}

const FAILURES_OF_A_SITE = 8

function groupOf({ site = '', check }: ProbeTarget): string {
  return `${site} ${check.name}`
}
