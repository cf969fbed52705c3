import type { StatusBody } from '@windrose/api'

/** The server sends an event every 2 s. After this long without one, the stream may be dead although nobody has closed it. */
const SILENT_MS = 3000
const RETRY_MS = 1000
/** A browser has six connections to a server, and other requests need some of them. */
const STREAMS_MAX = 3

/**
 * Receives the server's events, each with the whole status, until the returned function is called. `isFirst` marks the first event
 * of a stream. A stream that fails is replaced after a second. A silent stream may only be slow, so it stays open beside its
 * replacement, and the first one that delivers an event closes the others.
 *
 * A stream is a series of short requests, which the browser repeats. So it leaves the connections to other tabs.
 */
export function followStatus(
  team: string | undefined,
  onStatus: (status: StatusBody, isFirst: boolean) => void,
  onFailure: () => void,
): () => void {
  let streams: readonly EventSource[] = []
  let timer: ReturnType<typeof setTimeout>
  const keep = (kept: readonly EventSource[]): void => {
    for (const stream of streams) if (!kept.includes(stream)) stream.close()
    streams = kept
  }
  const connectAfter = (ms: number): void => {
    clearTimeout(timer)
    timer = setTimeout(connect, ms)
  }
  const connect = (): void => {
    const stream = new EventSource(`/api/v1/events?${new URLSearchParams({ poll: 'on', ...(team && { team }) })}`)
    let isFirst = true
    let hasResponse = false
    keep([...streams, stream].slice(-STREAMS_MAX))
    connectAfter(SILENT_MS)
    stream.addEventListener('status', ({ data }: MessageEvent<string>) => {
      keep([stream])
      connectAfter(SILENT_MS)
      onStatus(JSON.parse(data) as StatusBody, isFirst)
      isFirst = false
    })
    stream.addEventListener('open', () => {
      hasResponse = true
    })
    stream.addEventListener('error', () => {
      // The browser also reports the regular end of a response as an error.
      if (hasResponse) {
        hasResponse = false
        return
      }
      keep(streams.filter((other) => other !== stream))
      connectAfter(RETRY_MS)
      onFailure()
    })
  }
  connect()
  return () => {
    clearTimeout(timer)
    keep([])
  }
}
