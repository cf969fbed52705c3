import type { PartName, PeerEntry, PeerPart, Replicator } from '@windrose/store'

/** How the owner of a part reads what other servers publish under its name. */
export interface PartOptions<Body> {
  /** Takes what another process wrote, and drops what is malformed. It runs at most once for each body. */
  readonly read: (body: unknown) => Body
  /** Gets each new body of another server once, in `Fleet.step` before the verdicts are computed. */
  readonly onReceived?: (body: Body, server: PeerEntry) => void
  /** While this is false, `onReceived` waits with the body of that server. */
  readonly isReady?: (server: PeerEntry, part: PeerPart) => boolean
  /**
   * Gets the body that an earlier process of this server has left in a store, before the first write replaces it. The stores are
   * asked only for published parts: publish this one before the first beat.
   */
  readonly onRecalled?: (body: Body) => void
}

/** One part, as this server and the others publish it. */
export interface SharedPart<Body> {
  /** Sets this server's body. The others get it with the next beat, or at once if it `isUrgent`. */
  publish(body: object, isUrgent?: boolean): void
  /** The body of another server, by its key; undefined if it has none. The same object until that server publishes another. */
  of(key: string): Body | undefined
  /** The bodies of all other servers that have one, lost servers too. */
  all(): readonly { readonly server: PeerEntry; readonly body: Body }[]
}

/** The methods of `fleet.parts` that a feature needs to share its data with other servers. */
export type PartSharing = Pick<SharedParts, 'share' | 'onStep' | 'beforeBeat'>

/**
 * The parts that servers share through the stores. A part needs a row in PARTS, and an owner that calls `share`. Agents only vote,
 * so nothing that they publish arrives here.
 */
export class SharedParts {
  readonly #replicator: Pick<Replicator, 'publishPart' | 'received'>
  readonly #receivers: ((server: PeerEntry) => void)[] = []
  readonly #recallers = new Map<string, (body: unknown) => void>()
  readonly #onStep: (() => void)[] = []
  readonly #beforeBeat: (() => void)[] = []
  #hasBeaten = false

  constructor(replicator: Pick<Replicator, 'publishPart' | 'received'>) {
    this.#replicator = replicator
  }

  /**
   * Registers the owner of a part. Throws if a part with `onRecalled` comes after the first beat: the stores may have been read without it.
   */
  share<Body>(name: PartName, { read, onReceived, isReady, onRecalled }: PartOptions<Body>): SharedPart<Body> {
    const replicator = this.#replicator
    const bodies = new WeakMap<PeerPart, Body>()
    const delivered = new WeakSet<PeerPart>()
    const partAt = (entry: PeerEntry | undefined): PeerPart | undefined =>
      entry?.kind === 'server' ? entry.parts.get(name) : undefined
    const bodyOf = (part: PeerPart): Body => {
      return bodies.getOrInsertComputed(part, () => read(part.body))
    }
    if (onRecalled !== undefined) {
      if (this.#hasBeaten) throw new Error(`part ${name} cannot be recalled: share it before the first beat`)
      this.#recallers.set(name, (body) => onRecalled(read(body)))
    }
    if (onReceived !== undefined) {
      this.#receivers.push((server) => {
        const part = partAt(server)
        if (part === undefined || delivered.has(part) || isReady?.(server, part) === false) return
        delivered.add(part)
        onReceived(bodyOf(part), server)
      })
    }
    return {
      publish: (body, isUrgent = false) => replicator.publishPart(name, body, isUrgent),
      of: (key) => {
        const part = partAt(replicator.received.get(key))
        return part && bodyOf(part)
      },
      all: () =>
        [...replicator.received.values()].flatMap((server) => {
          const part = partAt(server)
          return part === undefined ? [] : [{ server, body: bodyOf(part) }]
        }),
    }
  }

  /** Calls `run` in each `Fleet.step`, after new bodies were received: for entries that begin or end with time. */
  onStep(run: () => void): void {
    this.#onStep.push(run)
  }

  /** Calls `run` before each beat is written: for changes that are published together. */
  beforeBeat(run: () => void): void {
    this.#beforeBeat.push(run)
  }

  /** Delivers the new bodies. Only the fleet calls this, `prepareBeat` and `recall`. */
  step(): void {
    for (const entry of this.#replicator.received.values()) {
      if (entry.kind === 'server') for (const receive of this.#receivers) receive(entry)
    }
    for (const run of this.#onStep) run()
  }

  prepareBeat(): void {
    this.#hasBeaten = true
    for (const run of this.#beforeBeat) run()
  }

  recall(name: string, body: unknown): void {
    this.#recallers.get(name)?.(body)
  }
}
