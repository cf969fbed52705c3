import { type CheckRule, evaluateRule, NO_MEMORY, saveEndpointMemory, TargetState } from '@windrose/health'
import type { Disk } from '@windrose/system'
import { PROCESS_START } from '@windrose/system'
import { readEarlierVerdicts } from './earlier-files.ts'

interface Endpoint {
  readonly id: string
  readonly rule: CheckRule
}

type Memories = Record<string, ReturnType<typeof saveEndpointMemory>>

/** The verdicts that release 8ff3baa saved, as the state file has them today. They are for the first start without that file. */
export function readFirstVerdicts(
  disk: Disk,
  stateDir: string,
  endpoints: readonly Endpoint[],
): { readonly verdicts: Record<string, Memories> } | undefined {
  const words = readEarlierVerdicts(disk, stateDir)
  if (words.size === 0) return undefined
  const memories = endpoints.map(({ id, rule }) => {
    const verdict = evaluateRule(rule, ({ target }) => words.get(target) ?? TargetState.none)
    return [id, saveEndpointMemory({ ...NO_MEMORY, verdict }, PROCESS_START)] as const
  })
  return { verdicts: { '': Object.fromEntries(memories) } }
}
