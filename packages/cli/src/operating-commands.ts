import { Argument, type Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from './client/api-options.ts'
import type { DrillWish } from './drill/drill-verb.ts'
import { CommandFailure, ExitCode } from './exit-code.ts'
import type { OverrideManner } from './overrides/override-verbs.ts'
import { addSourceCommands } from './sources/source-commands.ts'

/** The commands that change the state of a running server. */
export function addOperating(program: Command, exit: (code: number) => void): void {
  withWish(withApi(program.command('drain')))
    .summary('stop sending new users to a site, service or endpoint')
    .description('stop sending new users to a site, service, pool or endpoint, unless nothing else is up')
    .option('--share <percent>', 'move only this share of the clients, such as 25%; always the same ones')
    .option('--wait', 'wait until cached answers have expired')
    .action((target: string, options: WishOptions) => set(target, 'drain', options))
  withApi(program.command('undrain'))
    .summary('end a drain')
    .description('end the drains of a site, service, pool or endpoint; other overrides and planned drains stay')
    .argument('<target>', 'the target that was drained, such as fra or web/fra')
    .option('--json', 'print JSON')
    .action(async (target: string, options: JsonOptions) => {
      const { undrain } = await import('./overrides/undrain-verb.ts')
      await undrain(clientOf(options), target, options.json ?? false)
    })
  withApi(program.command('drill'))
    .summary('rehearse the loss of a site, and write a report')
    .description('drain a site for a while if the others have room; it ends early when another site fails or is full')
    .argument('<site>', 'site to drain')
    .requiredOption('--for <duration>', 'duration, such as 30m; at most 1d')
    .option('--reason <text>', 'reason, shown in status and history (default: drill)')
    .option('--author <name>', 'name to record (default: the current user)')
    .option('--report <file>', 'also write the report to this file, as Markdown')
    .option('--dry-run', 'check and predict without changing anything')
    .option('--json', 'print JSON')
    .action(async (site: string, options: DrillWish & ApiOptions) => {
      const { drill } = await import('./drill/drill-verb.ts')
      exit(await drill(clientOf(options), site, options))
    })
  const override = program.command('override').description('force endpoints up or down, and list or clear overrides')
  withWish(withApi(override.command('set')))
    .description('force a target up or down, or drain it')
    .addArgument(new Argument('<action>', 'state to force').choices(['up', 'down', 'drain']))
    .action((target: string, action: Action, options: WishOptions) => set(target, action, options))
  withApi(override.command('list'))
    .description('list active and planned overrides')
    .option('--json', 'print JSON')
    .action(async (options: JsonOptions) => {
      const { listOverrides } = await import('./overrides/override-verbs.ts')
      await listOverrides(clientOf(options), options.json ?? false)
    })
  withApi(override.command('clear'))
    .description('end an override by its id, or all overrides of a target')
    .argument('<id|target>', 'as shown by "windrose override list"')
    .option('--json', 'print JSON')
    .action(clear())
  withApi(program.command('failback'))
    .description('return traffic to a pool with manual failback')
    .argument('<service/site>', 'pool that waits for its failback')
    .option('--json', 'print JSON')
    .action(clear('windrose'))
  addSourceCommands(program)
  addAcme(program.command('acme').description('answer DNS-01 challenges, to get certificates'))
  withApi(program.command('reload'))
    .summary('reload the configuration')
    .description('reload the configuration; if it has errors, the current one stays')
    .option('--json', 'print JSON')
    .action(async (options: JsonOptions) => {
      const { reload } = await import('./serve/reload-verb.ts')
      await reload(clientOf(options), options.json ?? false)
    })
  withApi(program.command('upgrade'))
    .summary('switch the running server to this version')
    .description('replace the running server with this version of windrose; no query is lost')
    .action(async (options: ApiOptions) => {
      const { upgrade } = await import('./serve/upgrade-verb.ts')
      await upgrade(clientOf(options))
    })
}

/** The names are those that ACME clients use, so their hooks can pass on their arguments. */
function addAcme(acme: Command): void {
  withApi(acme.command('present'))
    .summary('publish an _acme-challenge record on all servers')
    .description('set the _acme-challenge record of a name on all servers; a name may have several')
    .argument('<name>', 'name that gets the certificate, listed in "acme" of its zone')
    .argument('<value>', 'value of the TXT record, from the ACME client')
    .option('--for <duration>', 'remove it after this time, at most 7d', '1h')
    .action(async (name: string, value: string, options: ApiOptions & { for: string }) => {
      const { presentChallenge } = await import('./acme/acme-verbs.ts')
      await presentChallenge(clientOf(options), { name, value, for: options.for })
    })
  withApi(acme.command('cleanup'))
    .description('remove the _acme-challenge records of a name')
    .argument('<name>', 'name that gets the certificate')
    .argument('[value]', 'only the record with this value')
    .action(async (name: string, value: string | undefined, options: ApiOptions) => {
      const { cleanUpChallenge } = await import('./acme/acme-verbs.ts')
      await cleanUpChallenge(clientOf(options), name, value)
    })
  withApi(acme.command('list'))
    .description('list the _acme-challenge records that are set')
    .option('--json', 'print JSON')
    .action(async (options: JsonOptions) => {
      const { listChallenges } = await import('./acme/acme-verbs.ts')
      await listChallenges(clientOf(options), options.json ?? false)
    })
}

type Action = 'up' | 'down' | 'drain'

interface JsonOptions extends ApiOptions {
  readonly json?: boolean
}

interface WishOptions extends ApiOptions, Partial<OverrideManner> {
  readonly reason?: string
  readonly author?: string
  readonly from?: string
  readonly for?: string
  readonly share?: string
}

function withWish(command: Command): Command {
  return command
    .argument('<target>', 'site (fra), service (web), pool (web/fra) or endpoint (web/fra/192.0.2.10); * is a wildcard')
    .option('--reason <text>', 'reason, shown in status and history (required, except with --dry-run)')
    .option('--author <name>', 'name to record (default: the current user)')
    .option('--from <time>', 'start time: 22:30 or 2026-03-01T22:30 in local time, 22:30Z in UTC (default: now)')
    .option('--for <duration>', 'duration from the start, such as 2h (default: until cleared)')
    .option('--dry-run', 'show the effect without changing anything')
    .option('--json', 'print JSON')
}

async function set(target: string, action: Action, options: WishOptions): Promise<void> {
  const { author, from, for: span, wait = false, dryRun = false, json = false } = options
  const reason = options.reason ?? (dryRun ? 'dry run' : undefined)
  if (reason === undefined) {
    throw new CommandFailure('--reason is required: add --reason "TEXT", or preview with --dry-run', ExitCode.usage)
  }
  const { readShareOption, setOverride } = await import('./overrides/override-verbs.ts')
  const { readMoment } = await import('./options/read-moment.ts')
  const times = { ...(from && { from: readMoment(from, new Date()) }), ...(span && { for: span }) }
  const share = options.share === undefined ? {} : { share: readShareOption(options.share) }
  const wish = { target, action, reason, ...(author && { author }), ...times, ...share }
  await setOverride(clientOf(options), wish, { wait, dryRun, json })
}

/** Clears the overrides of a target: all, or only those of one author. */
function clear(author?: string): (which: string, options: JsonOptions) => Promise<void> {
  return async (which, options) => {
    const { clearOverrides } = await import('./overrides/override-verbs.ts')
    await clearOverrides(clientOf(options), which, {
      ...(author && { author }),
      json: options.json ?? false,
    })
  }
}
