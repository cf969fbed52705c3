import type { Log } from '@windrose/system'
import type { Problem } from '@windrose/text'

/** What has caused a reload. */
export type ReloadTrigger = 'SIGHUP' | 'api' | 'takeover' | 'learnt' | 'apply'

/** When and why a reload was refused. */
export interface ReloadFailure {
  /** Epoch milliseconds. */
  readonly at: number
  readonly message: string
  readonly problems: readonly Problem[]
}

/** The result of a reload: what has changed, or why it was refused. */
export type ReloadOutcome =
  | {
      readonly reloaded: true
      /** Whether the hash of the fleet settings changed. */
      readonly changed: boolean
      /** The keys of the machine settings that changed, and the names of changed files of secrets. */
      readonly machineSettings: readonly string[]
      readonly warnings: readonly Problem[]
    }
  | { readonly reloaded: false; readonly failure: ReloadFailure }

/** Logs one line per problem, with its position. */
export function logProblems(log: Log, problems: readonly Problem[]): void {
  for (const { severity, position, message, hint } of problems) {
    const { file, line, column } = position
    const text = `${file}:${line}:${column}: ${message}${hint === undefined ? '' : ` (${hint})`}`
    const fields = { component: 'config', event: 'configuration_problem', file, line, column }
    log[severity === 'error' ? 'error' : 'warn'](fields, text)
  }
}
