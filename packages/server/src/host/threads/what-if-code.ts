import { runWhatIf, type WhatIfTask } from '@windrose/what-if'

/** What the what-if thread loads once its priority is set. A lazy import of the package would load all of it. */
export function answer(task: WhatIfTask): Promise<unknown> {
  return runWhatIf(task)
}
