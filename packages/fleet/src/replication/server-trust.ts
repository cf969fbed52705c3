import { hash, type KeyObject } from 'node:crypto'
import { type FleetKeys, formatPublicKey, isReplicas, Memo, memberOf, writerKey } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import type { Peer } from './peers.ts'
import type { ReplicationOptions } from './replication-options.ts'

/**
 * Finds out whether other servers ignore this one. They do not read the entries of a writer that their keys lack, so they cannot
 * report it. Instead, each server says in its beat which servers it trusts, as a short fingerprint of each name with its key.
 */
export class ServerTrust {
  readonly #options: Pick<ReplicationOptions, 'self' | 'stores' | 'sign' | 'trust'>
  readonly #trusted = new Memo<string>()
  readonly #own = new Memo<readonly string[]>()

  constructor(options: Pick<ReplicationOptions, 'self' | 'stores' | 'sign' | 'trust'>) {
    this.#options = options
  }

  /** The fingerprints of the servers that this one trusts. Undefined without `health.keys`, when it trusts everybody. */
  get published(): string | undefined {
    const keys = this.#options.trust?.()
    return keys && this.#trusted.of(this, [keys], () => formatFingerprints(keys))
  }

  /** Whether this server shares its key with the other replicas of its vantage. */
  get isReplica(): boolean {
    const { self, trust } = this.#options
    const keys = trust?.()
    return isReplicas((keys && memberOf(keys, writerKey({ kind: 'server', ...self }))) ?? '')
  }

  /** Why other servers ignore this one, if any does. This server's own keys stand for those of servers that it cannot hear. */
  explainDistrust(peers: readonly Peer[]): string | undefined {
    const { self, stores, sign } = this.#options
    const key = sign?.()
    const members = [self.name, '*'].map((name) => writerKey({ kind: 'server', vantage: self.vantage, name }))
    const own = this.#own.of(this, [key], () => (key ? members.map((member) => fingerprintOf(member, key)) : []))
    const lacksOwn = (trusts: string | undefined): boolean =>
      trusts !== undefined && !own.some((fingerprint) => trusts.includes(fingerprint))
    const ignoring = peers.flatMap(({ isAlive, vantage, name, body }) =>
      isAlive && lacksOwn(body.trusts) ? `${vantage}/${name}` : [],
    )
    if (ignoring.length === 0 && (stores.length === 0 || !lacksOwn(this.published))) return undefined
    const where = ignoring.length > 0 ? `health.keys of ${formatFirst(ignoring, 3)}` : 'health.keys'
    const reason = key ? `${where} does not list its signing key` : 'it has no health.signing_key'
    return `other servers ignore the drains, endpoints and votes of ${self.vantage}/${self.name}: ${reason}`
  }
}

function formatFingerprints(keys: FleetKeys): string {
  const servers = [...keys].filter(([member]) => member.startsWith('server:'))
  return servers.flatMap(([member, own]) => own.map((key) => fingerprintOf(member, key))).join(' ')
}

/** A short fingerprint of a member with its key. It only has to tell a few keys apart, because nothing is trusted by it. */
function fingerprintOf(member: string, key: KeyObject): string {
  return hash('sha256', `${member} ${formatPublicKey(key)}`, 'base64url').slice(0, 5)
}
