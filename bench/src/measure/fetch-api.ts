import { readFileSync } from 'node:fs'

/** By origin, so that a measurement does not count a refusal for each request. */
const tokens = new Map<string, string>()

/** `fetch` for a server that a test or a benchmark has started. Like the command, it reads the token file that a refusal names. */
export async function fetchApi(url: string, init: Omit<RequestInit, 'headers'> = {}): Promise<Response> {
  const { origin } = new URL(url)
  const send = (): Promise<Response> =>
    fetch(url, { ...init, headers: tokens.has(origin) ? { authorization: `Bearer ${tokens.get(origin)}` } : {} })
  const response = await send()
  if (response.status !== 401) return response
  const { tokenFile } = (await response.json()) as { readonly tokenFile: string }
  tokens.set(origin, readFileSync(tokenFile, 'utf8').trim())
  return send()
}
