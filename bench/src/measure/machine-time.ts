import { readFileSync } from 'node:fs'
import { cpus } from 'node:os'

/**
 * Nanoseconds for which the cores were not idle, from an arbitrary start, in steps of 10 ms: processes, kernel threads and
 * interrupts. It is the elapsed time less the idle time, because the kernel measures that and only samples the other columns of
 * /proc/stat.
 */
export function machineTime(): number {
  const cores = [...readFileSync('/proc/stat', 'utf8').matchAll(/^cpu\d+ \d+ \d+ \d+ (\d+) (\d+)/gm)]
  const now = performance.now() * 1e6
  return cores.reduce((sum, [, idle, iowait]) => sum + now - (Number(idle) + Number(iowait)) * NS_PER_TICK, 0)
}

/** Starts a measurement. Its function returns the share of the cores' time that a hypervisor has given to others since. */
export function watchSteal(): () => number {
  const stolen = (): number => Number(/^cpu +(?:\d+ ){7}(\d+)/.exec(readFileSync('/proc/stat', 'utf8'))![1])
  const before = stolen()
  const start = performance.now()
  return () => ((stolen() - before) * NS_PER_TICK) / ((performance.now() - start) * 1e6 * cpus().length)
}

const NS_PER_TICK = 1e7
