import type { RolloutBody } from '../routes/rollouts.ts'

/** How a rollout has ended, or that it is running. */
export function rolloutOutcome({ kind, phase, aborted, first }: RolloutBody): string {
  if (phase === 'first') return `running on ${first}`
  if (phase === 'rest') return 'running on all servers'
  if (phase === 'done') return kind === 'apply' ? 'applied' : 'rolled back'
  const why = aborted?.why ?? 'no reason is known'
  if (phase === 'lost') return `another apply won: ${why}`
  return `${kind === 'apply' ? 'rolled back' : 'rollback undone'}, because ${aborted?.by ?? 'a server'} reports: ${why}`
}
