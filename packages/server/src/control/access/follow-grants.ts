import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { KeptToken } from '@windrose/config'
import type { RunningParts } from '../../running-parts.ts'
import { readCheckedFile, writeCheckedFile } from '../../state/checked-file.ts'
import { createGrants, type Grants } from './grants.ts'
import { revokeRemoved, type TokenMemory } from './revocations.ts'
import { type SavedSignOuts, SignOuts } from './sign-outs.ts'
import { hashesIn, NO_TOKENS, readTokenFile } from './token-file.ts'

/** The content of `access.json` in the state directory. */
interface SavedAccess {
  readonly tokens?: TokenMemory | undefined
  readonly signOuts?: SavedSignOuts
}

/**
 * Keeps the grants up to date with the file of `control.tokens`, and with the revocations of all servers. `own` gives the server's
 * own token, which allows everything and which nobody else can revoke.
 */
export function followGrants(
  own: () => string,
  parts: Pick<RunningParts, 'served' | 'fleet' | 'stateDir' | 'log' | 'now'>,
): Grants & { stop(): Promise<void> } {
  const { served, fleet, stateDir, log } = parts
  const stateFile = join(stateDir, 'access.json')
  const read = readCheckedFile(stateFile, FORMAT)
  if (read !== undefined && 'problem' in read) {
    log.warn({ event: 'state_unreadable', file: stateFile }, `state file ${stateFile} ignored: ${read.problem}`)
  }
  const saved: SavedAccess = read !== undefined && 'content' in read ? read.content : {}
  const signOuts = new SignOuts(saved.signOuts, save)
  let memory = saved.tokens
  let current = NO_TOKENS
  let usable: readonly KeptToken[] = []
  let saving = Promise.resolve()
  let isSaveDue = false

  function save(): void {
    if (isSaveDue) return
    isSaveDue = true
    saving = saving.then(async () => {
      isSaveDue = false
      // The revocations first: after a crash in between, they are made again.
      await fleet.save()
      await writeCheckedFile(stateFile, FORMAT, { tokens: memory, signOuts: signOuts.saved }).catch((err: Error) =>
        log.warn({ event: 'access_not_saved', err }, `${stateFile} not written: sign-outs would not survive a restart`),
      )
    })
  }

  function poll(): void {
    const { tokensFile: file } = served.current.compiled.configuration.control
    const before = current
    current = file === undefined ? NO_TOKENS : readTokenFile(file, before)
    const { problem: message, text, tokens } = current
    fleet.problems.set('tokens_unusable', message === undefined ? [] : [{ level: 'warn', subject: '', message }])
    if (current === before) return
    if (file !== undefined && text !== undefined) {
      // Another file is another list: the tokens of the former one were not revoked.
      const known = memory?.file === file ? memory : { file, names: {}, revocations: memory?.revocations ?? {} }
      const names = Object.fromEntries(tokens.map(({ sha256, name }) => [sha256, name]))
      const next = revokeRemoved(known, hashesIn(text), names, parts)
      if (!isDeepStrictEqual(next, memory)) save()
      memory = next
    }
    leaveOutRevoked()
  }

  function leaveOutRevoked(): void {
    const revoked = new Set(fleet.revoked.inForce.map(({ sha256 }) => sha256))
    usable = current.tokens.filter(({ sha256 }) => !revoked.has(sha256))
  }

  fleet.revoked.follow(leaveOutRevoked)
  served.followFiles(poll)
  poll()
  const timer = setInterval(poll, POLL_MS).unref()
  return {
    ...createGrants(own, () => usable, signOuts),
    stop: () => {
      clearInterval(timer)
      return saving
    },
  }
}

const FORMAT = 1
/** With the way through the stores, a removed token ends everywhere within two seconds. */
const POLL_MS = 500
