import { connect } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { frameMessage } from '@windrose/dns-client'

export interface TcpResult {
  readonly asked: number
  readonly lost: number
  /** Milliseconds. */
  readonly slowest: number
}

/** Opens a connection for each query, at a fixed rate, until it is stopped. */
export function askOverTcp(port: number, query: Uint8Array, perSecond: number): () => Promise<TcpResult> {
  const open = new Set<Promise<void>>()
  let asked = 0
  let lost = 0
  let slowest = 0
  const ask = (): void => {
    const askedAt = performance.now()
    asked++
    const answered = new Promise<void>((resolve) => {
      let isAnswered = false
      const socket = connect(port, '127.0.0.1')
      socket.setTimeout(LOST_MS, () => socket.destroy())
      socket.on('error', () => undefined)
      socket.on('data', () => {
        isAnswered = true
        slowest = Math.max(slowest, performance.now() - askedAt)
        socket.destroy()
      })
      socket.on('close', () => {
        if (!isAnswered) lost++
        resolve()
      })
      socket.write(frameMessage(query))
    })
    open.add(answered)
    void answered.then(() => open.delete(answered))
  }
  const startedAt = performance.now()
  const timer = setInterval(() => {
    const due = ((performance.now() - startedAt) / 1000) * perSecond
    // Does not catch up with queries for which this process was too slow.
    for (let i = 0; i < 2 && asked < due; i++) ask()
  }, 1000 / perSecond)
  return async () => {
    clearInterval(timer)
    while (open.size > 0) await Promise.race([Promise.all(open), pause(LOST_MS)])
    return { asked, lost, slowest }
  }
}

const LOST_MS = 5000
