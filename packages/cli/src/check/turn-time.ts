import type { Configuration } from '@windrose/config'
import { checkTimeMs, findFront, usesTls } from '@windrose/health'
import { formatNumber, formatSpan } from '@windrose/text'
import type { RenewalTime } from './renewal-time.ts'

/** How long a dead application can stay in the answers while it waits for its turn, at the address where that takes longest. */
export interface TurnTime {
  readonly address: string
  readonly check: string
  readonly services: number
  readonly maxSeconds: number
}

/**
 * Finds how long a dead application can wait for its turn; undefined if no services take turns. With TLS, only a new connection can ask for
 * another name, so a turn waits for its `renewal`.
 */
export function findTurnTime({ probeTargets }: Configuration, renewal: RenewalTime | undefined): TurnTime | undefined {
  const fronts = Map.groupBy(probeTargets.filter(findFront), (target) => findFront(target)?.id)
  const times = fronts
    .values()
    .map((applications) => {
      const { address, check } = applications[0]!
      const waitsForRenewal = renewal !== undefined && usesTls(check) && check.keepConnectionMs !== undefined
      const turnMs = waitsForRenewal ? 1000 * renewal.maxSeconds : check.intervalMs
      // An application that hangs first uses up the timeout of its turn.
      const maxMs = (applications.length - 1) * turnMs + 2 * check.timeoutMs + checkTimeMs(check)[1]
      return { address, check: check.name, services: applications.length, maxSeconds: Math.ceil(maxMs / 1000) }
    })
    .toArray()
  return times.toSorted((a, b) => b.maxSeconds - a.maxSeconds)[0]
}

/** Says how long a dead application can wait for its turn. */
export function formatTurnTime({ address, check, services, maxSeconds }: TurnTime): string {
  const sharing = `${formatNumber(services)} services take turns in check ${check} at ${address}`
  return `${sharing}, so one that fails alone stays for up to ${formatSpan(1000 * maxSeconds)}; a check with its own host does not wait`
}
