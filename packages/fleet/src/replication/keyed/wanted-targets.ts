import { hash } from 'node:crypto'
import type { Check, ProbeTarget } from '@windrose/health'
import type { Replicator } from '@windrose/store'
import { unwrapCheck, wrapCheck } from '../entries/published-checks.ts'
import { type KeyedEntries, KeyedReader } from './keyed-reader.ts'
import { KeyedWriter } from './keyed-writer.ts'

/**
 * Sends agents the targets that only endpoints of sources have. The id of a target has `[address, family, key of the check, site?, pool?,
 * owner?]`, and each check stands once under its key.
 */
export class TargetPublisher {
  readonly #writer: KeyedWriter
  /** The key of its check, by target. */
  readonly #checkOf = new Map<string, string>()
  /** The number of targets, by key of the check. */
  readonly #uses = new Map<string, number>()

  constructor(replicator: Pick<Replicator, 'publishPart'>) {
    this.#writer = new KeyedWriter('wants', replicator)
  }

  /** Replaces all targets. */
  set(targets: readonly ProbeTarget[]): void {
    const ids = new Set(targets.map(({ id }) => id))
    this.change(
      targets,
      this.#checkOf
        .keys()
        .filter((id) => !ids.has(id))
        .toArray(),
    )
  }

  change(added: readonly ProbeTarget[], gone: readonly string[]): void {
    for (const target of added) {
      // An empty pool keeps the owner in its position.
      const { id, address, family, check, site, owner, pool = owner === undefined ? undefined : '' } = target
      if (check.type === 'push') continue
      const key = checkKey(check)
      if (!this.#uses.has(key)) this.#writer.set(key, wrapCheck(check))
      this.#uses.set(key, (this.#uses.get(key) ?? 0) + 1)
      this.#release(id)
      this.#checkOf.set(id, key)
      this.#writer.set(
        id,
        [address, family, key, site, pool, owner].filter((field) => field !== undefined),
      )
    }
    for (const id of gone) {
      this.#release(id)
      this.#writer.delete(id)
    }
    this.#writer.flush(true)
  }

  #release(id: string): void {
    const key = this.#checkOf.get(id)
    if (key === undefined) return
    this.#checkOf.delete(id)
    const uses = this.#uses.get(key)! - 1
    this.#uses.set(key, uses)
    if (uses > 0) return
    this.#uses.delete(key)
    this.#writer.delete(key)
  }
}

/** Reads what the `TargetPublisher` of one server has published. */
export class TargetSubscriber {
  readonly #reader = new KeyedReader('wants')

  /** The ids of its targets, and of some that it no longer wants. */
  get ids(): readonly string[] {
    return [...this.#reader.keys()].filter((key) => !key.startsWith(CHECK))
  }

  /** Returns the ids of the targets that may have changed. */
  read(server: KeyedEntries): readonly string[] {
    const changed = this.#reader.read(server)
    const ids = changed.filter((key) => !key.startsWith(CHECK))
    // Targets may arrive before their check.
    return ids.length === changed.length ? ids : [...ids, ...this.ids]
  }

  /** A target that is not validated; undefined if the server does not want it. */
  get(id: string): unknown {
    const value = this.#reader.get(id)
    if (!Array.isArray(value)) return undefined
    const [address, family, check, site, pool, owner] = value
    return {
      id,
      address,
      family,
      check: unwrapCheck(this.#reader.get(check)),
      ...(site !== undefined && { site }),
      ...(pool !== undefined && pool !== '' && { pool }),
      ...(owner !== undefined && { owner }),
    }
  }
}

/** Reads only the checks of what the `TargetPublisher` of one server has published. */
export class WantedChecks {
  readonly #reader = new KeyedReader('wants', CHECK)
  #checks: readonly unknown[] = []

  /** The checks that a server wants, not validated. It is the same array as long as nothing changes. */
  read(server: KeyedEntries): readonly unknown[] {
    if (this.#reader.read(server).length > 0)
      this.#checks = [...this.#reader.keys()].map((key) => this.#reader.get(key))
    return this.#checks
  }
}

const CHECK = '#'
const KEYS = new WeakMap<Check, string>()

function checkKey(check: Check): string {
  return KEYS.getOrInsertComputed(check, () => CHECK + hash('sha256', JSON.stringify(check), 'hex').slice(0, 16))
}
