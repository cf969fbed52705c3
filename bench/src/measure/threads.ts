import { readdirSync, readFileSync } from 'node:fs'

/** CPU time of one thread so far, in nanoseconds, user and kernel together. */
export interface ThreadTime {
  readonly name: string
  readonly ns: number
}

/** The threads of a process by number, from /proc/PID/task. */
export function threadTimes(pid: number): Map<number, ThreadTime> {
  const times = new Map<number, ThreadTime>()
  for (const tid of readdirSync(`/proc/${pid}/task`)) {
    try {
      const folder = `/proc/${pid}/task/${tid}`
      const [ns] = readFileSync(`${folder}/schedstat`, 'utf8').split(' ')
      times.set(Number(tid), { name: readFileSync(`${folder}/comm`, 'utf8').trim(), ns: Number(ns) })
    } catch {
      // The thread ended after it was listed.
    }
  }
  return times
}

/** The CPU time of a process between two measurements: of each thread that answers queries, and of all others together. */
export interface CpuUse {
  readonly answering: readonly number[]
  readonly rest: number
}

/** Nanoseconds of CPU between two measurements of a process. */
export function cpuBetween(
  before: ReadonlyMap<number, ThreadTime>,
  after: ReadonlyMap<number, ThreadTime>,
  isAnswering: (name: string) => boolean,
): CpuUse {
  const answering: number[] = []
  let rest = 0
  for (const [tid, { name, ns }] of after) {
    const used = ns - (before.get(tid)?.ns ?? 0)
    if (isAnswering(name)) answering.push(used)
    else rest += used
  }
  return { answering, rest }
}

/** The CPU time of a process so far, with that of threads that have ended, in steps of 10 ms. */
export function processSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')
  return (Number(fields[11]) + Number(fields[12])) / 100
}

/** The present and the highest resident memory of a process, in megabytes. */
export function residentMegabytes(pid: number): { readonly now: number; readonly peak: number } {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  const field = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+) kB`, 'm').exec(status)?.[1]) / 1024
  return { now: field('VmRSS'), peak: field('VmHWM') }
}

/** Processor time of the thread that has the number of the process. */
export function mainThreadMs(pid: number): number {
  return threadTimes(pid).get(pid)!.ns / 1e6
}
