import { readFileSync } from 'node:fs'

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

const NS_PER_TICK = 1e7
