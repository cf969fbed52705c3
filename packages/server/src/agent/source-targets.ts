import { TargetSubscriber } from '@windrose/fleet'
import { findTwins, type ProbeTarget, renewList, type TargetIds } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { hasNames, isProbeTarget } from './check-lists.ts'

/** How the targets have changed. */
export interface TargetChanges {
  /** The new ones, and those that have other pools or owners now. */
  readonly added: readonly ProbeTarget[]
  readonly gone: readonly string[]
  /**
   * Whether a check has changed, so the prober must compare all targets. An id does not cover the name and the limits of its check, and a
   * target with a new timing must take over the vote of its twin.
   */
  readonly isRedefined: boolean
}

/** The targets that any server wants for endpoints of sources. */
export class SourceTargets {
  readonly #readers = new Map<string, TargetSubscriber>()
  readonly #targets = new Map<string, ProbeTarget>()
  readonly #checks = new WeakSet<ProbeTarget['check']>()
  #list: TargetIds = { ids: [] }

  get list(): TargetIds {
    return this.#list
  }

  get targets(): Iterable<ProbeTarget> {
    return this.#targets.values()
  }

  /** Reads what is new of these servers, and forgets all others. */
  read(servers: readonly PeerEntry[]): TargetChanges {
    const added: ProbeTarget[] = []
    const moved: ProbeTarget[] = []
    const dropped: ProbeTarget[] = []
    let isRedefined = false
    for (const id of this.#readChanged(servers)) {
      const known = this.#targets.get(id)
      const wanted = this.#readers
        .values()
        .map((reader) => reader.get(id))
        .filter(isProbeTarget)
        .toArray()
      const target = wanted.find(hasNames) ?? wanted[0]
      if (target === undefined) {
        if (this.#targets.delete(id)) dropped.push(known!)
        continue
      }
      this.#targets.set(id, target)
      if (known === undefined) added.push(target)
      else isRedefined ||= known.check !== target.check && JSON.stringify(known.check) !== JSON.stringify(target.check)
      if (known !== undefined && (known.pool !== target.pool || known.owner !== target.owner)) moved.push(target)
    }
    const gone = dropped.map(({ id }) => id)
    this.#list = renewList(
      this.#list,
      added.map(({ id }) => id),
      gone,
    )
    return { added: [...added, ...moved], gone, isRedefined: this.#hasTwins(added, dropped) || isRedefined }
  }

  /** Only a new check can bring twins, so endpoints that come and go cost no search. */
  #hasTwins(added: readonly ProbeTarget[], dropped: readonly ProbeTarget[]): boolean {
    const fresh = new Set(added.filter(({ check }) => !this.#checks.has(check)))
    if (fresh.size === 0) return false
    for (const { check } of fresh) this.#checks.add(check)
    const earlier = [...this.#targets.values().filter((target) => !fresh.has(target)), ...dropped]
    return findTwins(earlier, [...fresh]).size > 0
  }

  #readChanged(servers: readonly PeerEntry[]): ReadonlySet<string> {
    const changed = new Set<string>()
    for (const [key, reader] of this.#readers) {
      if (servers.some((server) => server.key === key)) continue
      this.#readers.delete(key)
      for (const id of reader.ids) changed.add(id)
    }
    for (const server of servers) {
      if (!this.#readers.has(server.key)) this.#readers.set(server.key, new TargetSubscriber())
      for (const id of this.#readers.get(server.key)!.read(server)) changed.add(id)
    }
    return changed
  }
}
