import type { Metric, Server } from '@windrose/core'
import { lacksContact } from '@windrose/fleet'
import { listTimers, recallTimers } from './saved-timers.ts'
import { FailedShares, type SharesOptions } from './shares.ts'

/** Starts the estimate of failed requests, with its state file and its metric. The caller advances it. */
export function startShares(
  server: Server,
  options: Omit<SharesOptions, 'fleet' | 'clock' | 'recalled'>,
): FailedShares {
  const { host, fleet, lifecycle, log } = server
  const file = server.stateFile('failed-shares.json')
  const recalled = recallTimers(file.load(log), host.clock.wallMs())
  const shares = new FailedShares({ ...options, fleet, clock: host.clock, recalled })
  let saved = { step: shares.steps.current, isEmpty: recalled.size === 0 }

  const save = async (): Promise<void> => {
    const step = shares.steps.current
    if (!lifecycle.ownsState.current || step === saved.step) return
    const timers = listTimers(shares.meters)
    if (timers.length === 0 && saved.isEmpty) return
    saved = { step, isEmpty: timers.length === 0 }
    // A state directory that cannot be written is a problem of its own.
    await file.save(() => ({ at: host.clock.wallMs(), timers })).catch(() => undefined)
  }
  host.clock.every(SAVE_MS, save)
  lifecycle.onStop(save)
  server.metrics.add(SHARE_METRICS, () => (lacksContact(fleet.contact) ? [] : shares.recent))
  return shares
}

const SAVE_MS = 10_000

const SHARE_METRICS: readonly Metric<() => FailedShares['recent']>[] = [
  {
    name: 'windrose_service_failed_requests_ratio',
    type: 'gauge',
    labelNames: ['service'],
    help: 'Error rate of a service in about the last minute, from 0 to 1: an estimate from probes, for new connections. A service without check results has no sample.',
    collect: (read) => read().map(([service, share]) => ({ labels: { service }, value: Number(share.toFixed(5)) })),
  },
]
