import { isDeepStrictEqual } from 'node:util'
import { THIS_SERVER } from '@windrose/fleet'
import type { Server } from '../../server.ts'
import { createGrants, type Grants } from './grants.ts'
import { revokeRemoved, type TokenMemory } from './revocations.ts'
import { type SavedSignOuts, SignOuts } from './sign-outs.ts'
import { hashesIn, NO_TOKEN_FILE, readTokenFile, type TokenFile, watchTokenFile } from './token-file.ts'

/** The content of `access.json` in the state directory. */
interface SavedAccess {
  readonly tokens?: TokenMemory | undefined
  readonly signOuts?: SavedSignOuts
}

/**
 * Keeps the grants up to date with the file of `control.tokens`, and with the revocations of all servers. `own` gives the server's
 * own token, which allows everything and which nobody else can revoke.
 */
export function followGrants(own: () => string, server: Server): Grants {
  const { host, lifecycle, served, fleet, log } = server
  const stateFile = server.stateFile('access.json')
  const saved: SavedAccess = stateFile.load(log) ?? {}
  const signOuts = new SignOuts(saved.signOuts, save)
  const readAgain = watchTokenFile(host)
  let memory = saved.tokens
  let current = NO_TOKEN_FILE
  let saving = Promise.resolve()
  let isSaveDue = false
  let isPolling = false
  const configuredFile = (): string | undefined => served.current.compiled.configuration.control.tokensFile

  function save(): void {
    if (isSaveDue) return
    isSaveDue = true
    saving = saving.then(async () => {
      isSaveDue = false
      // The revocations first: after a crash in between, they are made again.
      await fleet.save()
      await stateFile
        .save(() => ({ tokens: memory, signOuts: signOuts.saved }))
        .catch((err: Error) =>
          log.warn(
            { event: 'access_not_saved', err },
            `${stateFile.path} not written: sign-outs would not survive a restart`,
          ),
        )
    })
  }

  async function poll(): Promise<void> {
    const file = configuredFile()
    if (file === undefined) return adopt(file, NO_TOKEN_FILE)
    if (isPolling) return
    isPolling = true
    const read = await readAgain(file, current).finally(() => {
      isPolling = false
    })
    if (file === configuredFile()) adopt(file, read)
  }

  function adopt(file: string | undefined, read: TokenFile): void {
    const before = current
    current = read
    const { problem: message, text, tokens } = current
    fleet.problems.set(
      'tokens_unusable',
      message === undefined ? [] : [{ level: 'warn', subject: '', about: THIS_SERVER, message }],
    )
    if (current === before) return
    if (file !== undefined && text !== undefined) {
      // Another file is another list: the tokens of the former one were not revoked.
      const known = memory?.file === file ? memory : { file, names: {}, revocations: memory?.revocations ?? {} }
      const names = Object.fromEntries(tokens.map(({ sha256, name }) => [sha256, name]))
      const next = revokeRemoved(known, hashesIn(text), names, server)
      if (!isDeepStrictEqual(next, memory)) save()
      memory = next
    }
    leaveOutRevoked()
  }

  function leaveOutRevoked(): void {
    const revoked = new Set(fleet.revoked.inForce.map(({ sha256 }) => sha256))
    server.tokens.set(current.tokens.filter(({ sha256 }) => !revoked.has(sha256)))
  }

  fleet.revoked.follow(leaveOutRevoked)
  served.followFiles(poll)
  const first = configuredFile()
  if (first !== undefined) adopt(first, readTokenFile(host.disk, first))
  host.clock.every(POLL_MS, poll)
  lifecycle.onStop(() => saving)
  return createGrants(own, () => server.tokens.current, signOuts)
}

/** With the way through the stores, a removed token ends everywhere within two seconds. */
const POLL_MS = 500
