let aheadMs = 0

/** Sets the server's time. Call it with that of each status, in ISO 8601. */
export function setServerClock(now: string): void {
  aheadMs = Date.parse(now) - Date.now()
}

/** The server's time in epoch milliseconds, up to 2 s late. Views use it instead of `Date.now`: a browser's clock may be wrong. */
export function serverNow(): number {
  return Date.now() + aheadMs
}
