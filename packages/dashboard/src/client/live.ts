import type { StatusBody } from '@windrose/api'
import { useEffect, useState } from 'preact/hooks'
import { followStatus } from './follow-status.ts'
import { setServerClock } from './server-clock.ts'
import type { Session } from './session.ts'

/** The last status from the server. */
export interface LiveStatus {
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

/** Receives the status while the user may read it. With a team, it is that team's. After a session has ended, its last status stays. */
export function useLive({ access, refresh }: Session, team: string | undefined): LiveStatus {
  const [received, setStatus] = useState<StatusBody>()
  const [receivedAt, setReceivedAt] = useState(readClocks)
  const [, setTicks] = useState(0)
  const [gaps, setGaps] = useState(0)
  useEffect(() => {
    if (access === 'none') setStatus(undefined)
    if (access !== 'open') return undefined
    let last = readClocks()
    return followStatus(
      team,
      (next, isFirst) => {
        if (isFirst || msSince(last) > STALE_MS) setGaps((count) => count + 1)
        last = readClocks()
        setServerClock(next.now)
        setStatus(next)
        setReceivedAt(last)
      },
      refresh,
    )
  }, [access, team])
  useEffect(() => {
    const timer = setInterval(() => {
      setTicks((count) => count + 1)
      // The connection is not lost while the sign-in is shown.
      if (access === 'none') setReceivedAt(readClocks())
    }, 1000)
    return () => clearInterval(timer)
  }, [access])
  // The status of the previous choice must not pass for that of the new one.
  const status = received?.team === team && access !== 'none' ? received : undefined
  const ageMs = msSince(receivedAt)
  const isLost = ageMs >= LOST_MS || access === 'ended'
  const link = isLost ? 'lost' : status === undefined ? 'loading' : ageMs >= STALE_MS ? 'stale' : 'live'
  return { status, ageMs, link, gaps }
}

interface Clocks {
  readonly wallMs: number
  readonly monotonicMs: number
}

function readClocks(): Clocks {
  return { wallMs: Date.now(), monotonicMs: performance.now() }
}

/** Either clock alone could make old data look new: the wall clock can be set back, and the other one stops while a laptop sleeps. */
function msSince({ wallMs, monotonicMs }: Clocks): number {
  return Math.max(Date.now() - wallMs, performance.now() - monotonicMs)
}
