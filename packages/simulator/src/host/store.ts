import {
  agentAcl,
  CONNECTING,
  type ReadValue,
  type Store,
  type StoreEntry,
  type StoreLink,
  serverAcl,
  WRITTEN_BY_AGENTS,
} from '@windrose/store'
import type { NetworkMember } from '../layout.ts'
import type { SimulatedProcess } from './process.ts'
import type { Timeline } from './timeline.ts'

type Values = Map<string, { readonly octets: Uint8Array; readonly writtenAt: number }>

/** One Redis, which keeps nothing on its disk. */
export class SimulatedStore {
  readonly member: NetworkMember
  readonly connections: Set<StoreConnection> = new Set()
  /** The octets of the values that each machine has read, by its name. */
  readonly octetsRead: Map<string, number> = new Map()
  readonly #timeline: Timeline
  #values: Values = new Map()
  #frozen: Values | undefined

  constructor(member: NetworkMember, timeline: Timeline) {
    this.member = member
    this.#timeline = timeline
  }

  get(key: string): Uint8Array | undefined {
    const value = (this.#frozen ?? this.#values).get(key)
    return value !== undefined && this.#timeline.now - value.writtenAt < EXPIRY_MS ? value.octets : undefined
  }

  set(key: string, octets: Uint8Array): void {
    this.#values.set(key, { octets, writtenAt: this.#timeline.now })
  }

  keys(): readonly string[] {
    return (this.#frozen ?? this.#values)
      .keys()
      .filter((key) => this.get(key) !== undefined)
      .toArray()
  }

  /** The size of all its values. */
  get octets(): number {
    return this.keys().reduce((sum, key) => sum + this.get(key)!.length, 0)
  }

  /** Returns a function that puts the present content back. */
  dump(): () => void {
    const values = new Map(this.#values)
    return () => {
      this.#values = new Map(values)
    }
  }

  empty(): void {
    this.#values = new Map()
  }

  /** While it is frozen, reads return the content from the moment when it froze. */
  freeze(isFrozen: boolean): void {
    this.#frozen = isFrozen ? (this.#frozen ?? new Map(this.#values)) : undefined
  }
}

const EXPIRY_MS = 86_400_000

/** The connection of a process to a store: commands keep their order, take time, and obey the ACL that `init` writes. */
export class StoreConnection implements Store {
  readonly label: string
  link: StoreLink
  readonly #store: SimulatedStore
  readonly #process: SimulatedProcess
  readonly #timeline: Timeline
  readonly #writable: RegExp
  #onHint: (key: string) => void = () => undefined
  /** When the last command arrives. */
  #busyUntil = 0

  constructor(store: SimulatedStore, process: SimulatedProcess, timeline: Timeline) {
    this.label = simulatedStoreUrl(store.member)
    this.link = { up: false, since: process.clock.wallMs(), reason: CONNECTING }
    this.#store = store
    this.#process = process
    this.#timeline = timeline
    this.#writable = writableKeys(process.member)
    store.connections.add(this)
    void this.#connect()
  }

  read(keys: readonly string[], max: number): Promise<readonly ReadValue[]> {
    const { octetsRead } = this.#store
    const { name } = this.#process.member
    return this.#send(() =>
      keys.map((key) => {
        const octets = this.#store.get(key)
        octetsRead.set(name, (octetsRead.get(name) ?? 0) + Math.min(max, octets?.length ?? 0))
        return octets !== undefined && octets.length > max ? { problem: `more than ${max} bytes` } : octets
      }),
    )
  }

  async write(entries: readonly StoreEntry[]): Promise<void> {
    const denied = entries.find(([key]) => !this.#writable.test(key))
    if (denied !== undefined) throw new Error(`NOPERM ${denied[0]}`)
    if (!this.#process.step()) return
    await this.#send(() => {
      for (const [key, octets] of entries) this.#store.set(key, octets)
    })
  }

  list(): Promise<readonly string[]> {
    return this.#send(() => this.#store.keys())
  }

  hint(key: string): void {
    this.#send(() => {
      for (const other of this.#store.connections) if (other !== this) other.#pass(key)
    }).catch(() => undefined)
  }

  listen(onHint: (key: string) => void): void {
    this.#onHint = onHint
  }

  async close(): Promise<void> {
    this.#store.connections.delete(this)
    this.link = { ...this.link, up: false, reason: 'closed' }
  }

  get #isOpen(): boolean {
    return this.#process.network.reachesStore(this.#process.member, this.#store.member)
  }

  get #delayMs(): number {
    return this.#process.network.delayMs(this.#process.member, this.#store.member, this.#process.chance)
  }

  #pass(hint: string): void {
    if (!this.#process.isAlive) this.#store.connections.delete(this)
    else if (this.link.up && this.#isOpen) this.#process.clock.after(this.#delayMs, () => this.#onHint(hint))
  }

  /** A command that has left still arrives if its process dies. */
  #send<T>(run: () => T): Promise<T> {
    if (!this.link.up || !this.#process.isAlive) return Promise.reject(LOST)
    const { clock } = this.#process
    const delayMs = this.#delayMs
    this.#busyUntil = Math.max(this.#busyUntil, this.#timeline.now + delayMs)
    return new Promise((resolve, reject) => {
      this.#timeline.after(this.#busyUntil - this.#timeline.now, () => {
        if (this.#isOpen) {
          const result = run()
          clock.after(delayMs, () => resolve(result))
          return
        }
        const { link } = this
        clock.after(SILENT_MS, () => {
          if (link.up && this.link === link) void this.#reconnect()
          reject(LOST)
        })
      })
    })
  }

  async #reconnect(): Promise<void> {
    this.link = { up: false, since: this.#process.clock.wallMs(), reason: 'no answer' }
    await this.#connect()
  }

  async #connect(): Promise<void> {
    const { clock } = this.#process
    // TCP, TLS and the login.
    await clock.sleep(6 * this.#delayMs)
    while (!this.#isOpen) {
      await clock.sleep(CONNECT_MS)
      this.link = { ...this.link, reason: 'no answer' }
    }
    if (this.#store.connections.has(this)) this.link = { up: true, since: clock.wallMs(), reason: '' }
  }
}

/** As in the Redis client. */
const CONNECT_MS = 2000
const SILENT_MS = 3000
/** Thrown so often that a new one each time would be a large part of the work. */
const LOST = new Error('no answer')

/** Returns the URL of a simulated store. */
export function simulatedStoreUrl({ name }: NetworkMember): string {
  return `redis://${name}.invalid:6379`
}

function writableKeys({ role, site: vantage, name }: NetworkMember): RegExp {
  const rules = role === 'agent' ? agentAcl('', { vantage, name }, WRITTEN_BY_AGENTS) : serverAcl('')
  const patterns = rules
    .matchAll(/ ~windrose:\{\}:(\S+)/g)
    .map(([, pattern]) => pattern!.replace('*', '.*'))
    .toArray()
  return new RegExp(`^(${patterns.join('|')})$`)
}
