import { setFlagsFromString } from 'node:v8'
import type { Cancel, Clock } from '@windrose/system'

/**
 * Limits how far V8 lets the heaps of all threads grow beyond their live objects. Call the result when a compilation begins, and
 * what that returns when it ends.
 *
 * Once any flag has changed, each thread loads Node's own modules more slowly. So the first change waits until a compilation turns
 * out to be long, or the threads of the start have loaded.
 */
export function limitHeapGrowth(clock: Clock, setFlag: (flag: string) => void = setFlagsFromString): () => Cancel {
  let isChanged = false
  let cancel: Cancel | undefined
  const limit = (percent: number, firstDelayMs: number): void => {
    const change = (): void => {
      isChanged = true
      setFlag(`--heap-growing-percent=${percent}`)
    }
    cancel?.()
    if (isChanged) change()
    else cancel = clock.after(firstDelayMs, change)
  }
  return () => {
    limit(COMPILING_PERCENT, LONG_COMPILATION_MS)
    return () => limit(USUAL_PERCENT, START_MS)
  }
}

/** V8 would choose up to 300, and that garbage would be most of the peak memory. */
const COMPILING_PERCENT = 30
/** Without a limit, the main thread of a large server gathers 90 MB of garbage. */
const USUAL_PERCENT = 50

const LONG_COMPILATION_MS = 400
const START_MS = 2000
