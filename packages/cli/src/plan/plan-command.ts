import { type Command, InvalidArgumentError, Option } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'
import { currentOption } from '../options/compared-options.ts'
import type { PlanWish } from './plan-verb.ts'

/** `windrose plan`. */
export function addPlan(program: Command, exit: (code: number) => void): void {
  withApi(program.command('plan'))
    .summary('show what a new configuration would change')
    .description('show what a new configuration would change, and run its new and changed checks once')
    .argument('<file>', 'proposed configuration')
    .addOption(currentOption())
    .addOption(new Option('--against <file>', 'the same as --current').conflicts('current'))
    .option('--json', 'print JSON')
    .addOption(new Option('--markdown', 'print Markdown, for a pull request').conflicts('json'))
    .option('--fail-if-moved <share>', "exit with 1 if more of a service's clients move, such as 5%", readPercent)
    .option('--fail-if-changed', 'exit with 1 if anything differs')
    .action(async (file: string, options: PlanWish & ApiOptions) => {
      const { plan } = await import('./plan-verb.ts')
      exit(await plan(clientOf(options), file, options))
    })
}

/** The sign is required: 0.5 could be a half, or half a percent. */
function readPercent(text: string): number {
  const share = /^\d+(\.\d+)? ?%$/.test(text) ? Number.parseFloat(text) / 100 : Number.NaN
  if (share <= 1) return share
  throw new InvalidArgumentError('expected a share from 0% to 100%, such as 5%')
}
