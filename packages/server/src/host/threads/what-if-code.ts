import { realDnsClient } from '@windrose/dns-client'
import { onceReader } from '@windrose/sources'
import { realMachine } from '@windrose/system'
import { runWhatIf, type WhatIfTask } from '@windrose/what-if'

/** What the what-if thread loads for its first task. A lazy import of the package would load all of it. */
export function answerWhatIf(task: WhatIfTask): Promise<unknown> {
  return runWhatIf(task, onceReader(realMachine.disk, realDnsClient))
}
