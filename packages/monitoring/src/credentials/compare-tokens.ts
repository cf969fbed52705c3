import { hash } from 'node:crypto'
import type { KeptToken } from '@windrose/config'
import type { Server } from '@windrose/core'
import type { FoundNote } from '@windrose/fleet'
import { formatFirst, printableText } from '@windrose/text'
import * as z from 'zod'

const NAME_LENGTH = 60
const TOKENS_MAX = 10_000
const OUTLINES = z.object({
  /** Equal for equal lists, so the usual comparison costs nothing. */
  digest: z.string(),
  tokens: z.array(z.object({ id: z.string(), name: z.string(), endsAt: z.number().exactOptional() })).max(TOKENS_MAX),
})

/** What a server publishes of its tokens. An id covers a token's hash and its rights, and gives away neither. */
type Outlines = z.infer<typeof OUTLINES>

/**
 * Notes each other server whose tokens differ, as `tokens_differ`. A token that only some servers accept fails on the day when they are
 * lost.
 */
export function watchTokens(server: Server): void {
  const { host, served, fleet, tokens } = server
  const part = fleet.parts.share('tokens', { read: (body) => OUTLINES.safeParse(body).data })
  let own: Outlines | undefined

  function publish(): void {
    const before = own
    const hasFile = served.current.compiled.configuration.control.tokensFile !== undefined
    own = hasFile && tokens.current.length <= TOKENS_MAX ? outlineTokens(tokens.current) : undefined
    if (own?.digest !== before?.digest) part.publish(own ?? {})
  }

  tokens.follow(publish)
  served.followFiles(publish)
  server.fleet.problems.watch('tokens_differ', () => {
    const others = fleet.peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
    const all = [
      [server.id, own] as const,
      ...others.map((peer) => [`${peer.vantage}/${peer.name}`, part.of(peer.key)] as const),
    ]
    return compareTokens(
      new Map(all.flatMap(([id, body]) => (body === undefined ? [] : [[id, body]]))),
      host.clock.wallMs(),
    )
  })
}

function outlineTokens(kept: readonly KeptToken[]): Outlines {
  const tokens = kept.map(({ issued: _, ...token }) => ({
    id: digestOf(Object.entries(token).map(([key, value]) => JSON.stringify([key, [value].flat().sort()]))),
    name: printableText(token.name, NAME_LENGTH),
    ...(token.expires !== undefined && { endsAt: Date.parse(token.expires) }),
  }))
  return { digest: digestOf(tokens.map(({ id }) => id)), tokens }
}

/** The order of the texts does not count. */
function digestOf(texts: readonly string[]): string {
  return hash('sha256', texts.toSorted().join(), 'hex').slice(0, 16)
}

function compareTokens(servers: ReadonlyMap<string, Outlines>, nowMs: number): readonly FoundNote[] {
  if (new Set(servers.values().map(({ digest }) => digest)).size <= 1) return []
  const valid = [...servers.values()].flatMap(({ tokens }) => tokens.filter(({ endsAt = Infinity }) => endsAt > nowMs))
  return [...servers.keys()].sort().flatMap((machine) => {
    const has = new Set(servers.get(machine)!.tokens.map(({ id }) => id))
    const names = [...new Set(valid.flatMap(({ id, name }) => (has.has(id) ? [] : name)))].sort()
    if (names.length === 0) return []
    const list = formatFirst(
      names.map((name) => printableText(name, NAME_LENGTH)),
      5,
    )
    const message = `${machine} lacks the token ${list} of another server, or gives it other rights: run "windrose fleet sync", or give all servers the same tokens`
    return { subject: machine, about: { machine }, message }
  })
}
