import { type KeyObject, sign, verify } from 'node:crypto'
import { type FleetKeys, memberOf } from '@windrose/system'

/**
 * The key that this process signs with, and the keys that it trusts. Both functions are called each time, so that keys can change
 * while it runs.
 */
export interface EntrySignerOptions {
  readonly namespace: string
  /** A private Ed25519 key. */
  readonly sign?: (() => KeyObject | undefined) | undefined
  /** If it returns keys, only entries signed with them count. */
  readonly trust?: (() => FleetKeys | undefined) | undefined
}

/**
 * Signs and verifies the entries in a store: JSON on one line, followed by the signature (Ed25519, RFC 8032) in base64 on a
 * second line if the writer signs. The signature covers the key and the namespace, so an entry cannot be copied to another name.
 */
export class EntrySigner {
  readonly #options: EntrySignerOptions

  constructor(options: EntrySignerOptions) {
    this.#options = options
  }

  /** The key that is used for signing now. */
  get signer(): KeyObject | undefined {
    return this.#options.sign?.()
  }

  close(key: string, json: string): Buffer {
    const privateKey = this.signer
    if (privateKey === undefined) return Buffer.from(json)
    const signature = sign(null, this.#message(key, Buffer.from(json)), privateKey).toString('base64')
    return Buffer.from(`${json}\n${signature}`)
  }

  /** Returns the JSON, or what is wrong. `writer` is the key of the process that must have signed it. */
  open(key: string, writer: string, octets: Uint8Array): Buffer | string {
    const text = Buffer.from(octets.buffer, octets.byteOffset, octets.length)
    const end = text.lastIndexOf('\n')
    const json = end < 0 ? text : text.subarray(0, end)
    const trusted = this.#options.trust?.()
    if (trusted === undefined) return json
    if (end < 0) return 'not signed'
    const signature = Buffer.from(text.toString('latin1', end + 1), 'base64')
    const message = this.#message(key, json)
    const publicKeys = trusted.get(memberOf(trusted, writer) ?? writer) ?? []
    const isGood = publicKeys.some((publicKey) => verify(null, message, publicKey, signature))
    return isGood ? json : 'not signed with a key of its writer'
  }

  #message(key: string, json: Uint8Array): Uint8Array {
    return Buffer.concat([Buffer.from(`windrose\0${this.#options.namespace}\0${key}\0`), json])
  }
}
