import type { AuditBody } from '@windrose/api'
import { earlierAuditRows, OVERRIDE_HISTORY, translateArguments } from '@windrose/compat'
import type { Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from './client/api-options.ts'
import { CommandFailure, ExitCode } from './exit-code.ts'
import { printJson, say } from './output.ts'

/** Replaces verbs and flags of earlier releases by today's, some with a warning. Throws a CommandFailure if there are none. */
export function withTodaysWords(args: readonly string[]): readonly string[] {
  const translated = translateArguments(args)
  if ('refusal' in translated) throw new CommandFailure(translated.refusal, ExitCode.usage)
  for (const warning of translated.warnings) say(`warning: ${warning}`)
  return translated.args
}

/** Adds the verbs of release 8ff3baa that no help lists. */
export function addEarlierVerbs(program: Command): void {
  const override = program.commands.find((command) => command.name() === 'override')!
  withApi(override.command('history', { hidden: true }))
    .description(OVERRIDE_HISTORY)
    .option('--json', 'as JSON')
    .action(async (options: ApiOptions & { readonly json?: boolean }) => {
      say(`warning: ${OVERRIDE_HISTORY}`)
      const client = clientOf(options)
      if (options.json) printJson(earlierAuditRows((await client.get<AuditBody>('/api/v1/audit?limit=1000')).actions))
      else await (await import('./status/show-history.ts')).showHistory(client, { since: '7d' })
    })
}
