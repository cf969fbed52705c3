import { Counter } from '@windrose/nameserver'
import type { TransferEvent } from '../transfer/send-zone.ts'

/**
 * Returns a function that counts the zone transfers of a thread and passes them to the log. Anybody can cause refusals, so at
 * most one in ten seconds is logged.
 */
export function reportTransfers(
  counters: Float64Array,
  log: (event: TransferEvent) => void,
): (event: TransferEvent) => void {
  let quietUntil = 0
  return (event) => {
    const isSent = event.kind === 'zone_sent'
    counters[isSent ? Counter.zonesSent : Counter.zonesRefused]!++
    const now = performance.now()
    if (!isSent && now < quietUntil) return
    if (!isSent) quietUntil = now + REFUSAL_LOG_MS
    log(event)
  }
}

const REFUSAL_LOG_MS = 10_000
