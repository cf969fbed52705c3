import { createHmac, timingSafeEqual } from 'node:crypto'
import { join } from 'node:path'
import type { Grant } from '@windrose/config'
import { hasExpired, type KeptToken } from '@windrose/config'
import { findToken, hashToken } from '@windrose/system'
import { SignOuts } from './sign-outs.ts'

/** Tokens and sessions that give access to the control API. */
export interface Grants {
  readonly ofToken: (token: string, nowMs: number) => KeptToken | undefined
  /** The owner of a session; undefined if the session has ended or its token has. */
  readonly ofSession: (session: string, nowMs: number) => Grant | undefined
  /** Creates a session for the owner of a token. */
  readonly openSession: (token: KeptToken, nowMs: number) => string
  readonly closeSession: (session: string, nowMs: number) => void
}

/** For how long a session lasts: at most a working day. Then the user has to sign in again. */
export const SESSION_MS: number = 12 * 3_600_000

/**
 * Creates grants for the server's own token, which allows everything, and for kept tokens. `own` and `kept` are called for each
 * request.
 *
 * A session is its end time, signed with the server's own token. So no session is stored, sessions survive a restart, and a new
 * token of the server ends all of them.
 */
export function createGrants(
  own: () => string,
  kept: () => readonly KeptToken[],
  signOuts: SignOuts = new SignOuts(),
): Grants {
  const all = (nowMs: number): readonly KeptToken[] => [
    { name: '', role: 'administer', sha256: hashToken(own()) },
    // Only the server's own token has no name, and may therefore name any author.
    ...kept().flatMap((token) => (hasExpired(token, nowMs) ? [] : [{ ...token, name: token.name || 'unnamed token' }])),
  ]
  const sign = ({ sha256 }: KeptToken, end: string): Buffer =>
    createHmac('sha256', own()).update(`session ${end} ${sha256}`).digest()
  const ofSession = (session: string, nowMs: number): KeptToken | undefined => {
    const [end = '', signature = ''] = session.split('.')
    const given = Buffer.from(signature, 'base64url')
    if (given.length !== 32 || !(Number(end) > nowMs)) return undefined
    const token = all(nowMs).find((candidate) => timingSafeEqual(sign(candidate, end), given))
    return token === undefined || signOuts.has(token.sha256, Number(end)) ? undefined : token
  }
  let lastEnd = 0
  return {
    ofToken: (token, nowMs) => findToken(all(nowMs), token),
    ofSession,
    openSession: (token, nowMs) => {
      // The end tells the sessions of a token apart.
      const end = nowMs + SESSION_MS
      lastEnd = end <= lastEnd && end > lastEnd - 1000 ? lastEnd + 1 : end
      return `${lastEnd}.${sign(token, String(lastEnd)).toString('base64url')}`
    },
    closeSession: (session, nowMs) => {
      const token = ofSession(session, nowMs)
      if (token !== undefined) signOuts.add(token.sha256, Number.parseInt(session, 10), nowMs)
    },
  }
}

/** The path of the server's own token in a state directory. */
export function tokenFile(stateDir: string): string {
  return join(stateDir, 'token')
}
