import { getHeapStatistics } from 'node:v8'
import { parentPort } from 'node:worker_threads'
import { collectGarbage, ownThread, shrinkHeap, yieldThread } from '@windrose/system'

/**
 * The worker's side of a TaskThread. After `restMs` without a task, it collects its garbage and reports whether it is small enough
 * to be kept. An idle thread never collects by itself, so it would hold the zones and client maps of its last tasks.
 *
 * Call it before the code of the tasks is loaded. That takes more than a second on a busy core, and should have their priority.
 */
export function answerTasks<Task extends object>(answer: (task: Task) => Promise<unknown>, restMs: number): void {
  const systemThread = ownThread()
  if (systemThread === undefined) yieldThread()
  else parentPort?.postMessage({ systemThread })
  let timer: NodeJS.Timeout | undefined
  let last: WeakRef<Task> | undefined
  const rest = async (): Promise<void> => {
    const task = last
    // After a large task the heap is nearly all garbage, but too large for `shrinkHeap`.
    collectGarbage()
    await shrinkHeap()
    if (task !== last) return
    const { used_heap_size, external_memory } = getHeapStatistics()
    // The task is still there if the heap could not be collected, or if a cache holds it.
    const isSmall = task?.deref() === undefined && used_heap_size + external_memory <= SMALL_OCTETS_MAX
    parentPort?.postMessage(isSmall ? 'small' : 'large')
  }
  parentPort?.on('message', async (task: Task) => {
    clearTimeout(timer)
    last = new WeakRef(task)
    parentPort?.postMessage(await answer(task))
    timer = setTimeout(rest, restMs)
  })
}

/** The code and the included geo database take more than half of this. */
const SMALL_OCTETS_MAX: number = 40 * 1024 * 1024
