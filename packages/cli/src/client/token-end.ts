/** When a JWT expires, in epoch milliseconds (RFC 7519 section 4.1.4). Infinity for any other token. The signature is not checked. */
export function readTokenEnd(token: string): number {
  try {
    const { exp } = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString())
    return typeof exp === 'number' && exp >= 0 ? exp * 1000 : Number.POSITIVE_INFINITY
  } catch {
    return Number.POSITIVE_INFINITY
  }
}
