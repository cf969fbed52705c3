import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'

/**
 * The cores that this process can keep busy: those that it may run on, within the CPU limit of its container or unit. Node.js 20
 * knows no such limit. Later versions round it down, and so does this.
 */
export function usableCores(
  read: (file: string) => string = readOrEmpty,
  cores: number = availableParallelism(),
): number {
  const limits = [...read('/proc/self/cgroup').matchAll(/^\d+:(|(?:[^:]*,)?cpu(?:,[^:]*)?):(\/.*)$/gm)].flatMap(
    ([, controllers, path]) => groupsOf(path!).map((group) => limitOf(read, controllers !== '', group)),
  )
  return Math.max(1, Math.floor(Math.min(cores, ...limits.filter((limit) => limit > 0))))
}

/** A group and its parents. In a container, the mount may begin at the group itself, which is then found as the root. */
function groupsOf(path: string): readonly string[] {
  const parts = path.split('/')
  return parts.map((_, i) => parts.slice(0, i + 1).join('/'))
}

/** In cores; NaN or negative without a limit. See cgroup-v2.rst and sched-bwc.rst of Linux. */
function limitOf(read: (file: string) => string, isVersion1: boolean, group: string): number {
  const [quota, period] = isVersion1
    ? ['quota', 'period'].map((name) => read(`/sys/fs/cgroup/cpu${group}/cpu.cfs_${name}_us`))
    : read(`/sys/fs/cgroup${group}/cpu.max`).split(' ')
  return Number(quota) / Number(period)
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'latin1')
  } catch {
    // Another system, or a group without the controller.
    return ''
  }
}
