import type { DetailedPeerCertificate } from 'node:tls'

/**
 * One Redis or Valkey as a plain key-value store. Keys are relative to the namespace, such as `server:ams/ns1`. Reads and writes
 * reject while the store is lost; it reconnects by itself. A write does not pass an earlier read of its key.
 */
export interface Store {
  /** The URL without its password. */
  readonly label: string
  readonly link: StoreLink
  /** The user that this process logs in as, while the store's ACL denies it a key that it writes. */
  readonly deniedUser?: string | undefined
  /** Values in the order of the keys, each limited to `max` octets. */
  read(keys: readonly string[], max: number): Promise<readonly ReadValue[]>
  /**
   * Writes all entries or none, in this order. An entry expires a day after its last write. Keys that the store's ACL has denied
   * before are written apart: the call still rejects, but the other entries arrive.
   */
  write(entries: readonly StoreEntry[]): Promise<void>
  /** The keys that exist. If there are very many, a call returns some of them, and the next call others. */
  list(): Promise<readonly string[]>
  /** Notifies all listeners that the entry under a key is new. A hint may get lost. */
  hint(key: string): void
  /** Subscribes to hints. Call it once. */
  listen(onHint: (key: string) => void): void
  /** Makes a new handshake with each node. Empty without TLS. Rejects if the files of the login cannot be read. */
  readCertificates?(): Promise<PresentedCertificates>
  close(): Promise<void>
}

/** The certificate of each node, by `HOST:PORT`. It is undefined for a node that does not answer. */
export type PresentedCertificates = ReadonlyMap<string, DetailedPeerCertificate | undefined>

/** A key and its value. */
export type StoreEntry = readonly [key: string, octets: Uint8Array]

/**
 * The value of a key; undefined if there is none. `problem` concerns this key alone: a wrong type, too many octets, no permission to read
 * it.
 */
export type ReadValue = Uint8Array | { readonly problem: string } | undefined

/** The state of the connection to a store. */
export interface StoreLink {
  readonly up: boolean
  /** Since when it is up or down, in epoch milliseconds. */
  readonly since: number
  /** Why the store is down. While it is up: a problem that it still has, or an empty text. */
  readonly reason: string
}

/** The reason before the first attempt to connect has ended. */
export const CONNECTING = 'connecting'
