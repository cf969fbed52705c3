import querystring from 'node:querystring'

/** Moves the login of a URL into a header: `fetch` refuses such a URL, and its error shows the password. */
export function splitLogin(given: URL): { readonly url: URL; readonly headers: Readonly<Record<string, string>> } {
  const { username, password } = given
  if (username === '' && password === '') return { url: given, headers: {} }
  // Unlike decodeURIComponent, accepts a password with a bare percent sign.
  const login = querystring.unescape(`${username}:${password}`)
  const url = Object.assign(new URL(given), { username: '', password: '' })
  return { url, headers: { authorization: `Basic ${Buffer.from(login).toString('base64')}` } }
}
