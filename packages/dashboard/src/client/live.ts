import type { StatusBody } from '@windrose/api'
import { useEffect, useState } from 'preact/hooks'

/** The last status from the server. */
export interface Live {
  readonly status: StatusBody | undefined
  /** Milliseconds since it arrived, or since the page was opened. */
  readonly ageMs: number
  readonly link: 'loading' | 'live' | 'stale' | 'lost'
  /** Grows with every connection, and after every pause without events: a site may have failed and recovered meanwhile. */
  readonly gaps: number
}

/** The server sends an event every 2 s. */
const STALE_MS = 5000
const LOST_MS = 10_000

/** Receives the status while that is allowed, and reconnects as long as the page is open. With a team, it is that team's. */
export function useLive(isAllowed: boolean, team: string | undefined, onFailure: () => void): Live {
  const [received, setStatus] = useState<StatusBody>()
  const [receivedAt, setReceivedAt] = useState(Date.now)
  const [now, setNow] = useState(Date.now)
  const [gaps, setGaps] = useState(0)
  useEffect(() => {
    if (!isAllowed) return setStatus(undefined)
    return follow(
      team,
      (next, isAfterGap) => {
        setStatus(next)
        setReceivedAt(Date.now())
        setNow(Date.now())
        if (isAfterGap) setGaps((count) => count + 1)
      },
      onFailure,
    )
  }, [isAllowed, team])
  useEffect(() => {
    const timer = setInterval(() => {
      setNow(Date.now())
      // The connection is not lost while the sign-in is shown.
      if (!isAllowed) setReceivedAt(Date.now())
    }, 1000)
    return () => clearInterval(timer)
  }, [isAllowed])
  // The status of the previous choice must not pass for that of the new one.
  const status = received?.team === team ? received : undefined
  const ageMs = Math.max(0, now - receivedAt)
  const link = ageMs >= LOST_MS ? 'lost' : status === undefined ? 'loading' : ageMs >= STALE_MS ? 'stale' : 'live'
  return { status, ageMs, link, gaps }
}

/** Every event contains the whole present status. Reconnects after 1, 2, 4 ... 30 s. */
function follow(
  team: string | undefined,
  onStatus: (status: StatusBody, isAfterGap: boolean) => void,
  onFailure: () => void,
): () => void {
  let source: EventSource
  let timer: ReturnType<typeof setTimeout>
  let waitMs = 1000
  let lastAt: number
  const connect = (): void => {
    lastAt = 0
    source = new EventSource(`/api/v1/events${team === undefined ? '' : `?${new URLSearchParams({ team })}`}`)
    source.addEventListener('status', ({ data }: MessageEvent<string>) => {
      waitMs = 1000
      onStatus(JSON.parse(data) as StatusBody, Date.now() - lastAt > STALE_MS)
      lastAt = Date.now()
    })
    source.onerror = () => {
      source.close()
      onFailure()
      timer = setTimeout(connect, waitMs)
      waitMs = Math.min(2 * waitMs, 30_000)
    }
  }
  connect()
  return () => {
    clearTimeout(timer)
    source.close()
  }
}
