import { hash } from 'node:crypto'
import { type Check, findFront, OWN_HOST, type ProbeResult, type ProbeTarget, probeText } from '@windrose/health'
import type { Clock } from '@windrose/system'
import type { PassedHost } from './probes/probing.ts'

/** What `PassedHosts` keeps across a restart. A target is known by its `probeKey`, or by its id if another target has the same key. */
export interface HostsMemory {
  /** For each name, the targets that have last passed with it. */
  readonly hosts?: Readonly<Record<string, readonly string[]>> | undefined
  /** The targets whose name is only a stopgap. */
  readonly stopgaps?: readonly string[] | undefined
}

/**
 * Keeps the name with which each target has passed across a restart and a change of timing. Otherwise a default page could then stand in
 * for an application that has died. A pass by the address is not kept, because a new search finds it again.
 */
export class PassedHosts {
  readonly #byId = new Map<string, PassedHost>()
  /** From before the start, by key. Sources may add their targets later than the first list. */
  readonly #unclaimed = new Map<string, PassedHost>()
  /** By the name of a check: the names that have passed at some address, and not as a stopgap. */
  readonly #routed = new Map<string, Set<string>>()
  readonly #clock: Clock
  #firstListAt: number | undefined
  #revision = 0

  constructor(clock: Clock, memory: HostsMemory = {}) {
    this.#clock = clock
    const stopgaps = new Set(memory.stopgaps)
    for (const [host, keys] of Object.entries(memory.hosts ?? {}))
      for (const key of keys) this.#unclaimed.set(key, stopgaps.has(key) ? { host, searchIn: 1 } : { host })
  }

  /** A counter that grows when a result changes what is to be saved. */
  get revision(): number {
    return this.#revision
  }

  get(id: string): PassedHost | undefined {
    return this.#byId.get(id)
  }

  hasPassedAnywhere({ name }: Check, host: string): boolean {
    return this.#routed.get(name)?.has(host) === true
  }

  take({ id, check }: ProbeTarget, { outcome, host = OWN_HOST, searchIn }: ProbeResult): void {
    if (outcome !== 'success') return
    this.#noteRouted(check, { host, ...(searchIn !== undefined && { searchIn }) })
    const { host: before = OWN_HOST, searchIn: searchedIn } = this.#byId.get(id) ?? {}
    if (host === before && (host === OWN_HOST || (searchIn === undefined) === (searchedIn === undefined))) return
    if (host === OWN_HOST) this.#byId.delete(id)
    else this.#byId.set(id, searchIn === undefined ? { host } : { host, searchIn: 1 })
    this.#revision++
  }

  setTargets(targets: ReadonlyMap<string, ProbeTarget>, twins: ReadonlyMap<string, ProbeTarget>): void {
    for (const [id, twin] of twins) if (this.#byId.has(twin.id)) this.#byId.set(id, this.#byId.get(twin.id)!)
    const gone = this.#byId
      .keys()
      .filter((id) => !targets.has(id))
      .toArray()
    this.changeTargets([...targets.values()], gone)
    const listed = new Set(
      [...targets.values()].flatMap(({ check }) => ('impliedHosts' in check && check.impliedHosts) || []),
    )
    for (const [name, hosts] of this.#routed) this.#routed.set(name, hosts.intersection(listed))
    for (const target of targets.values()) {
      this.#takeOverFromFront(target)
      if (this.#byId.has(target.id)) this.#noteRouted(target.check, this.#byId.get(target.id)!)
    }
  }

  #noteRouted({ name }: Check, { host, searchIn }: PassedHost): void {
    if (host !== OWN_HOST && searchIn === undefined) this.#routed.getOrInsertComputed(name, () => new Set()).add(host)
  }

  /** A service that had the address to itself, or spoke for all, has passed under the id of its front. */
  #takeOverFromFront(target: ProbeTarget): void {
    const passed = this.#byId.get(findFront(target)?.id ?? '')
    const hosts = (passed && 'impliedHosts' in target.check && target.check.impliedHosts) || []
    if (passed && hosts.slice(0, hosts.indexOf(OWN_HOST)).includes(passed.host))
      this.#byId.getOrInsert(target.id, passed)
  }

  changeTargets(added: readonly ProbeTarget[], gone: readonly string[]): void {
    for (const id of gone) this.#byId.delete(id)
    this.#expire()
    if (this.#unclaimed.size === 0 || added.length === 0) return
    this.#firstListAt ??= this.#clock.monotonicMs()
    for (const target of added.filter(hasNames)) {
      const key = this.#unclaimed.has(target.id) ? target.id : probeKey(target)
      if (!this.#unclaimed.has(key) || this.#byId.has(target.id)) continue
      this.#byId.set(target.id, this.#unclaimed.get(key)!)
      this.#unclaimed.delete(key)
    }
  }

  memory(targets: ReadonlyMap<string, ProbeTarget>): HostsMemory {
    this.#expire()
    if (this.#byId.size + this.#unclaimed.size === 0) return {}
    const named = targets.values().filter(hasNames).toArray()
    const users = new Map<string, number>()
    for (const key of named.map(probeKey)) users.set(key, (users.get(key) ?? 0) + 1)
    const all = new Map(this.#unclaimed)
    for (const target of named.filter(({ id }) => this.#byId.has(id)))
      all.set(users.get(probeKey(target)) === 1 ? probeKey(target) : target.id, this.#byId.get(target.id)!)
    const hosts = new Map<string, string[]>()
    for (const [key, { host }] of all) (hosts.get(host) ?? hosts.set(host, []).get(host)!).push(key)
    const stopgaps = all
      .keys()
      .filter((key) => all.get(key)!.searchIn !== undefined)
      .toArray()
    return { hosts: Object.fromEntries(hosts), ...(stopgaps.length > 0 && { stopgaps }) }
  }

  #expire(): void {
    if (this.#firstListAt !== undefined && this.#clock.monotonicMs() - this.#firstListAt > CLAIM_MS)
      this.#unclaimed.clear()
  }
}

function hasNames({ check }: ProbeTarget): boolean {
  return 'impliedHosts' in check
}

/** A key for a target that survives a restart. Unlike the id, it does not cover the timing, which an edit or an upgrade may change. */
function probeKey(target: ProbeTarget): string {
  if (!KEYS.has(target)) {
    const text = `${target.address} ${target.connectTo} ${probeText(target.check)}`
    KEYS.set(target, hash('sha256', text, 'buffer').toString('base64url', 0, 9))
  }
  return KEYS.get(target)!
}

/** A cache for `probeKey`, because the memory is saved every few seconds. */
const KEYS = new WeakMap<ProbeTarget, string>()
const CLAIM_MS = 600_000
