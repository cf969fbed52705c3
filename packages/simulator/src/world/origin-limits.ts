/** What a limit makes of a request: it is served after a wait, or refused with a status, or its connection is rejected. */
export type Admission = { readonly waitMs: number } | { readonly status: 429 | 503 } | 'rejected'

/** A request to an origin. `client` stands for its source address. */
export interface LimitedRequest {
  readonly client: string
  readonly now: number
  readonly isNewConnection: boolean
}

/** A limit that a real origin puts on its clients. Addresses that have the same object share the limit. */
export interface OriginLimit {
  admit(request: LimitedRequest): Admission
  /** A client leaves its connection open after a response. Returns what to call when it is closed. */
  hold?(client: string): () => void
}

const AT_ONCE: Admission = { waitMs: 0 }

/** `limit_req ... burst=N nodelay` of nginx, for each client. Refused requests use nothing up. */
export function tokenBucket(perMinute: number, burst: number, status: 429 | 503): OriginLimit {
  const earnMs = 60_000 / perMinute
  const fullAt = new Map<string, number>()
  return {
    admit: ({ client, now }) => {
      const from = Math.max(now, fullAt.get(client) ?? now)
      if (from - now > burst * earnMs) return { status }
      fullAt.set(client, from + earnMs)
      return AT_ONCE
    },
  }
}

/** Returns a limit of so many requests for each client in a fixed window, which begins with its first request. */
export function quota(requests: number, windowMs: number): OriginLimit {
  const windows = new Map<string, { readonly from: number; count: number }>()
  return {
    admit: ({ client, now }) => {
      const known = windows.get(client)
      const window = known !== undefined && now - known.from < windowMs ? known : { from: now, count: 0 }
      windows.set(client, window)
      return ++window.count > requests ? { status: 429 } : AT_ONCE
    },
  }
}

/** `ufw limit`: it rejects a client's sixth new connection within 30 s, and rejected ones count too. */
export function connectionLimit(count = 6, windowMs = 30_000): OriginLimit {
  const seen = new Map<string, readonly number[]>()
  return {
    admit: ({ client, now, isNewConnection }) => {
      if (!isNewConnection) return AT_ONCE
      const times = [...(seen.get(client) ?? []), now].filter((at) => at > now - windowMs)
      seen.set(client, times)
      return times.length >= count ? 'rejected' : AT_ONCE
    },
  }
}

/** One worker that serves a request in `serviceMs`, and nobody else while a connection is left open. */
export function singleWorker(serviceMs: number): OriginLimit {
  const holders = new Set<{ readonly client: string }>()
  let freeAt = 0
  return {
    admit: ({ client, now, isNewConnection }) => {
      if (holders.values().some((holder) => isNewConnection || holder.client !== client))
        return { waitMs: Number.POSITIVE_INFINITY }
      freeAt = Math.max(freeAt, now) + serviceMs
      return { waitMs: freeAt - now }
    },
    hold: (client) => {
      const holder = { client }
      holders.add(holder)
      return () => holders.delete(holder)
    },
  }
}

/** A page that is cached for `keptMs`. Each request that finds it expired builds it again, which takes `buildMs`. */
export function cachedPage(keptMs: number, buildMs: number): OriginLimit {
  let builtAt = 0
  return {
    admit: ({ now }) => {
      if (now >= builtAt + keptMs) builtAt = now + buildMs
      return { waitMs: now < builtAt ? buildMs : 0 }
    },
  }
}
