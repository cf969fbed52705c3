import { readdirSync, readFileSync } from 'node:fs'
import { getPriority } from 'node:os'
import { setTimeout as pause } from 'node:timers/promises'

type Resources = Readonly<Record<(typeof KINDS)[number]['kind'], number>>

/** Waits until an idle server has ended its task threads, and returns the least that it uses in the next seconds. */
export async function measureAtRest(pid: number): Promise<Resources> {
  const limit = performance.now() + WAIT_MS_MAX
  while (hasTaskThread(pid) && performance.now() < limit) await pause(500)
  const looks: Resources[] = []
  for (const end = performance.now() + REST_MS; performance.now() < end; await pause(500)) looks.push(look(pid))
  const least = (kind: keyof Resources): number => Math.min(...looks.map((one) => one[kind]))
  return { megabytes: least('megabytes'), descriptors: least('descriptors'), threads: least('threads') }
}

export function compareResources(before: Resources, after: Resources): { line: string; isFlat: boolean }[] {
  return KINDS.map(({ kind, name, margin }) => {
    const isFlat = after[kind] <= before[kind] + margin
    const figures = `${before[kind].toFixed(0)}, at the end ${after[kind].toFixed(0)}`
    return { line: `${name.padEnd(12)} ${figures}: ${isFlat ? 'flat' : 'GROWS'}`, isFlat }
  })
}

function look(pid: number): Resources {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  const field = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1])
  const descriptors = readdirSync(`/proc/${pid}/fd`).length
  return { megabytes: field('VmRSS') / 1024, descriptors, threads: field('Threads') }
}

function hasTaskThread(pid: number): boolean {
  return readdirSync(`/proc/${pid}/task`).some((thread) => {
    try {
      return getPriority(Number(thread)) === TASK_NICE
    } catch {
      // It has just ended.
      return false
    }
  })
}

/** Only the compile and what-if threads have this priority. */
const TASK_NICE = 11
const WAIT_MS_MAX = 180_000
const REST_MS = 10_000

const KINDS = [
  // Four copies of the zone. One may wait for the next collection, and heaps and code still grow in the first minutes.
  { kind: 'megabytes', name: 'RSS in MB', margin: 60 },
  { kind: 'descriptors', name: 'descriptors', margin: 0 },
  { kind: 'threads', name: 'threads', margin: 0 },
] as const
