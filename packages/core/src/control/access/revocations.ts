import type { Server } from '../../server.ts'

/** What a server remembers of its token file, so that it notices a token that was removed while it did not run. */
export interface TokenMemory {
  readonly file: string
  /** The names of the tokens that were in the file, by hash. */
  readonly names: Readonly<Record<string, string>>
  /** The ids of the revocations that this server made, by the hash of the token. */
  readonly revocations: Readonly<Record<string, string>>
}

/**
 * Revokes on all servers the tokens that have left this server's file, and returns the new memory. `present` are the hashes in the
 * file, and `names` those of its valid tokens.
 *
 * A token that returns to this file works again: a file may be read while it is half written. An old copy of the file on another
 * server brings nothing back.
 */
export function revokeRemoved(
  memory: TokenMemory,
  present: ReadonlySet<string>,
  names: TokenMemory['names'],
  { host, fleet, log }: Pick<Server, 'host' | 'fleet' | 'log'>,
): TokenMemory {
  const now = host.clock.wallMs()
  const removed = Object.keys(memory.names).filter((sha256) => !present.has(sha256))
  const made = removed.map((sha256) => ({ id: host.chance.hex(8), sha256, createdAt: now }))
  const before = Object.entries(memory.revocations)
  const cleared = before.filter(([sha256]) => present.has(sha256)).map(([, id]) => ({ id, by: '', at: now }))
  void fleet.change(fleet.revoked, { made, cleared })
  for (const sha256 of removed) {
    const token = memory.names[sha256]
    log.info({ event: 'token_revoked', token }, `token ${token} revoked: it was removed from ${memory.file}`)
  }
  return {
    file: memory.file,
    names: { ...Object.fromEntries(Object.entries(memory.names).filter(([sha256]) => present.has(sha256))), ...names },
    revocations: Object.fromEntries([
      ...before.filter(([sha256]) => !present.has(sha256)),
      ...made.map(({ sha256, id }) => [sha256, id]),
    ]),
  }
}
