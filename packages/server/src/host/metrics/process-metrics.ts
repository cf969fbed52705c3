import { readdirSync, readFileSync } from 'node:fs'
import type { Metric } from '@windrose/core'
import { COMMIT, VERSION } from '../../version.ts'
import type { LoopLag } from './loop-lag.ts'

/** The source of the metrics that every windrose process has. */
export interface ProcessParts {
  /** Epoch milliseconds. */
  readonly startedAt: number
  readonly loopLag: LoopLag
}

/** Metrics of the process. Names that begin with `process_` are the same in all Prometheus clients. */
export const PROCESS_METRICS: readonly Metric<ProcessParts>[] = [
  {
    name: 'windrose_build_info',
    type: 'gauge',
    labelNames: ['version', 'commit', 'node'],
    help: 'Always 1; labelled with the version and commit of windrose and the version of Node.',
    collect: () => [{ labels: { version: VERSION, commit: COMMIT, node: process.versions.node }, value: 1 }],
  },
  {
    name: 'windrose_event_loop_lag_seconds',
    type: 'gauge',
    labelNames: ['thread'],
    help: 'Maximum event loop lag of the main thread in seconds over the last 10 to 20 seconds. It may be up to 0.1 s too low.',
    collect: ({ loopLag }) => [{ labels: { thread: 'main' }, value: loopLag.maxSeconds() }],
  },
  {
    name: 'windrose_time_seconds',
    type: 'gauge',
    help: 'System time in seconds since the Unix epoch.',
    collect: () => [{ value: Date.now() / 1000 }],
  },
  {
    name: 'process_cpu_seconds_total',
    type: 'counter',
    help: 'Total user and system CPU time spent in seconds.',
    collect: () => {
      const { user, system } = process.cpuUsage()
      return [{ value: (user + system) / 1e6 }]
    },
  },
  {
    name: 'process_resident_memory_bytes',
    type: 'gauge',
    help: 'Resident memory size in bytes.',
    collect: () => [{ value: process.memoryUsage.rss() }],
  },
  {
    name: 'process_start_time_seconds',
    type: 'gauge',
    help: 'Unix time at which the process started.',
    collect: ({ startedAt }) => [{ value: startedAt / 1000 }],
  },
  {
    name: 'process_open_fds',
    type: 'gauge',
    help: 'Open file descriptors.',
    collect: () => ifAny(openDescriptors()),
  },
  {
    name: 'process_max_fds',
    type: 'gauge',
    help: 'Maximum number of open file descriptors.',
    collect: () => ifAny(maxDescriptors()),
  },
]

function ifAny(value: number | undefined): readonly { readonly value: number }[] {
  return value === undefined ? [] : [{ value }]
}

/** Undefined if the system does not tell. */
function openDescriptors(): number | undefined {
  try {
    // Without the descriptor that reads the folder.
    return readdirSync('/proc/self/fd').length - 1
  } catch {
    return undefined
  }
}

function maxDescriptors(): number | undefined {
  try {
    const [, soft] = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8')) ?? []
    return soft === undefined ? undefined : Number(soft)
  } catch {
    return undefined
  }
}
