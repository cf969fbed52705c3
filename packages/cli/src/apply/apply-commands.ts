import type { Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'
import type { ApplyWish } from './apply-verb.ts'
import type { RollbackWish } from './rollback-verb.ts'

/** `windrose apply` and `windrose rollback`. */
export function addApply(program: Command, exit: (code: number) => void): void {
  withApi(program.command('apply'))
    .summary('give a new configuration to all servers')
    .description('show the plan, ask, and give a new configuration to one server, then to the rest')
    .argument('<file>', 'new configuration; its machine settings are not sent')
    .option('--reason <text>', 'why, for the history')
    .option('--yes', 'do not ask; needed without a terminal')
    .option('--allow-failing-checks', 'go on even if a new or changed check fails in the plan')
    .option('--json', 'print JSON')
    .action(async (file: string, options: ApplyWish & ApiOptions) => {
      const { apply } = await import('./apply-verb.ts')
      exit(await apply(clientOf(options), file, options))
    })
  withApi(program.command('rollback'))
    .description('return all servers to an earlier revision')
    .option('--to <id>', 'a rollout in "windrose history", or "files" for the own files (default: the one before)')
    .option('--reason <text>', 'why, for the history')
    .option('--yes', 'do not ask; needed without a terminal')
    .option('--json', 'print JSON')
    .action(async (options: RollbackWish & ApiOptions) => {
      const { rollback } = await import('./rollback-verb.ts')
      exit(await rollback(clientOf(options), options))
    })
}
