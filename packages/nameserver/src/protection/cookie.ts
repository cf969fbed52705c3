import type { Exchange } from '../exchange.ts'
import type { ResponseSettings } from '../settings.ts'
import { CLIENT_COOKIE, COOKIE } from '../wire/query.ts'
import type { Protection } from './protection.ts'
import { siphash } from './siphash.ts'

/** Positions of the time and the hash, after the version. */
const TIME = 12
const HASH = 16
/** Version 1 and three reserved octets: we send 0 and accept other values (RFC 9018 4.2). */
const VERSION_1 = 0x0100_0000
/**
 * Maximum age of a cookie, maximum lead of another server's clock, and the age at which a client gets a new cookie: RFC 9018 4.3.
 */
const AGE_MAX_S = 3600
const AHEAD_MAX_S = 300
const FRESH_S = 1800

/**
 * Replaces the cookie of the query with the one for the response. Notes whether the client sent a valid server cookie for its
 * address: only a client that receives our responses has one.
 */
export function checkCookie(exchange: Exchange, protection: Protection, settings: ResponseSettings): void {
  const { query } = exchange
  const { cookie } = query
  const secrets = protection.cookieSecrets(settings)
  const isWhole = query.cookieLength === COOKIE && cookie.getUint8(CLIENT_COOKIE) === 1
  query.hasServerCookie = query.cookieLength > CLIENT_COOKIE
  query.cookieLength = COOKIE
  if (isWhole) {
    const version = cookie.getInt32(CLIENT_COOKIE)
    const made = cookie.getInt32(TIME)
    const age = (protection.seconds - made) | 0
    const isFresh = age <= FRESH_S && age >= -AHEAD_MAX_S
    if (isFresh && protection.knownCookies.has(exchange)) {
      query.isProven = true
      return
    }
    const first = cookie.getInt32(HASH)
    const second = cookie.getInt32(HASH + 4)
    for (let i = 0; i < secrets.length && age <= AGE_MAX_S && age >= -AHEAD_MAX_S; i++) {
      makeCookie(exchange, secrets[i]!, version, made)
      if (cookie.getInt32(HASH) !== first || cookie.getInt32(HASH + 4) !== second) continue
      query.isProven = true
      if (i > 0 || !isFresh) break
      protection.knownCookies.add(exchange)
      return
    }
  }
  makeCookie(exchange, secrets[0]!, VERSION_1, protection.seconds)
}

/** Writes the server part after the client part: version, time, and a hash over both and the client's address. */
function makeCookie({ query, source, family }: Exchange, secret: DataView, version: number, seconds: number): void {
  const { cookie } = query
  cookie.setInt32(CLIENT_COOKIE, version)
  cookie.setInt32(TIME, seconds)
  const octets = family === 4 ? 4 : 16
  for (let i = 0; i < octets; i++) cookie.setUint8(HASH + i, source[i]!)
  siphash(cookie, HASH + octets, secret, cookie, HASH)
}
