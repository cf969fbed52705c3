import { printBuild } from '@windrose/api'
import { BUILD } from '@windrose/server'
import { Command, Option } from 'commander'
import { addApply } from './apply/apply-commands.ts'
import { type ApiOptions, clientOf, localApi, withApi } from './client/api-options.ts'
import { addCompletion } from './completion/completion-command.ts'
import { addFleet } from './fleet-commands.ts'
import { arrangeHelp } from './help/arrange-help.ts'
import { addMigration } from './import/migration-commands.ts'
import { addInit } from './init/init-command.ts'
import { addKubernetes } from './kubernetes/kubernetes-command.ts'
import { addLearn } from './learn/learn-command.ts'
import { addOperating } from './operating-commands.ts'
import { currentOption } from './options/compared-options.ts'
import { addPlan } from './plan/plan-command.ts'
import { showProgress } from './progress/show-progress.ts'
import type { QueryWish } from './query/query-verb.ts'
import { SERVE_TRANSPORTS, type ServeTransport } from './serve/serve-transports.ts'
import type { HistoryWish } from './status/show-history.ts'
import type { StatusWish } from './status/show-status.ts'
import { addTop } from './traffic/top-command.ts'
import { addWhatIf } from './what-if/what-if-commands.ts'
import { addZone } from './zone/zone-commands.ts'

/**
 * The command line interface: its commands, and the function of each. Exit codes are set through `exit`.
 *
 * A new verb is added here, and gets its group and examples in `help/`. Completion and progress come by themselves. The code of a
 * command is loaded when it is called, so that commands start fast.
 */
export function createProgram(exit: (code: number) => void): Command {
  const program = new Command('windrose')
    .description('An authoritative DNS server that answers every client with the nearest healthy site.')
    .version(printBuild(BUILD), '-V, --version', 'show the version and the commit')
  addInit(program)
  addServing(program, exit)
  addFleet(program)
  addKubernetes(program)
  addAsking(program, exit)
  addTop(program)
  addPlan(program, exit)
  addWhatIf(program, exit)
  addLearn(program, exit)
  addOperating(program, exit)
  addApply(program, exit)
  addZone(program)
  addMigration(program, exit)
  addDemo(program)
  addCompletion(program)
  arrangeHelp(program)
  showProgress(program)
  return program
}

function addServing(program: Command, exit: (code: number) => void): void {
  program
    .command('serve')
    .description('run the name server; SIGHUP reloads, SIGTERM stops')
    .option('-c, --config <file>', 'configuration file', 'windrose.yaml')
    .option('--listen <address:port...>', 'listen on these addresses instead of those in the configuration')
    .addOption(
      new Option('--transport <name>', 'UDP transport: mmsg handles packets in batches (Linux), dgram one by one')
        .choices(SERVE_TRANSPORTS)
        .default('auto'),
    )
    .option('--takeover', 'take over from the server that uses the same state_dir, if one runs; no query is lost')
    .action(async ({ config, listen, transport, takeover = false }: ServeOptions) => {
      const { serve } = await import('./serve/serve-verb.ts')
      await serve({ configFile: config, listen, transport, takeover })
    })
  program
    .command('check')
    .summary('validate a configuration, or the delegation of a zone')
    .description('validate a configuration, and show every error with its file, line and column')
    .argument('[file]', 'configuration file (default: windrose.yaml; --live also works without one)')
    .option('--live <zone>', 'test the delegation of this zone: query its parent and all its name servers')
    .option('--resolver <address:port>', 'with --live: resolver to use (default: the system resolver)')
    .option('--parent <address:port>', 'with --live: name server of the parent zone (default: found by the resolver)')
    .option('--json', 'print JSON')
    .action(async (file: string | undefined, { live, json = false, ...options }: CheckOptions) => {
      if (live === undefined) {
        const { check } = await import('./check/check-verb.ts')
        exit(await check(file ?? 'windrose.yaml', json))
      } else {
        const { checkLive } = await import('./check/check-live.ts')
        exit(await checkLive(file, live, { ...options, json }))
      }
    })
  const geo = program.command('geo').description('update geo databases')
  withApi(geo.command('update'))
    .description('download, verify and install a geo database, and show which clients move')
    .option('-c, --config <file>', 'configuration whose included database is updated', 'windrose.yaml')
    .option('--package <name>', "npm package of a free database (default: DB-IP's monthly file)")
    .option('--every <duration>', 'keep running and update at this interval, such as 7d (for containers)')
    .option('--to <file>', 'install it as this file, as named in geo.databases')
    .option('--url <url>', 'URL of an .mmdb file, also gzipped or in a .tar.gz; {month} becomes YYYY-MM')
    .option('--reduce', 'reduce a City database to cells of 500 km, like the included one')
    .option('--edition <name>', 'MaxMind edition, such as GeoLite2-City; needs --account and MAXMIND_LICENSE_KEY')
    .option('--account <id>', 'MaxMind account ID (or MAXMIND_ACCOUNT_ID)', process.env['MAXMIND_ACCOUNT_ID'])
    .action(async (options: GeoUpdateOptions) => {
      if (options.every !== undefined) {
        const { repeat, runOnce } = await import('./geo/repeat.ts')
        return repeat(options.every, runOnce)
      }
      const { updateGeo } = await import('./geo/update-geo.ts')
      // On the command line, the key would be visible in the list of processes.
      const wish = { ...options, key: process.env['MAXMIND_LICENSE_KEY'] }
      await updateGeo(clientOf(options), wish)
    })
}

interface GeoUpdateOptions extends ApiOptions {
  readonly config: string
  readonly package?: string
  readonly reduce?: boolean
  readonly every?: string
  readonly to?: string
  readonly url?: string
  readonly edition?: string
  readonly account?: string
}

/** Whether the text has the form of a code for the support ticket. No name in a zone looks like it, because it has no dot. */
function isClientCode(text: string): boolean {
  return /^(?:[\da-z]{12}|[\da-z]{19})$/i.test(text.replace(/[\s-]/g, ''))
}

/** `DE` is short for `country:DE`, as in the dashboard. */
function withCountry(client: string): string {
  return /^[a-z]{2}$/i.test(client) ? `country:${client.toUpperCase()}` : client
}

function addAsking(program: Command, exit: (code: number) => void): void {
  withApi(program.command('explain'))
    .description('show which answer a client gets, and why')
    .argument('<name>', 'name to look up, or the code that a user got from whoami')
    .argument('[type]', 'record type', 'A')
    .option(
      '--client <client>',
      'client address or prefix (ECS); or all clients of DE (short for country:DE), continent:EU, asn:64500, city:DE/Berlin or subdivision:US/CA',
    )
    .option('--classes <count>', 'number of client classes to show, largest first (default 10)')
    .option('--resolver <address>', 'address of the resolver')
    .option('--at <time>', 'explain a past answer: 03:12 or 2026-03-01T03:12 in local time, 03:12Z in UTC')
    .option('--code <code>', 'explain the answer that a user got, by the code from their whoami TXT query')
    .addOption(currentOption())
    .option('--json', 'print JSON')
    .action(async (name: string, type: string, options: ExplainOptions) => {
      const { client, classes, resolver, at, code, json = false, current } = options
      const { readMoment } = await import('./options/read-moment.ts')
      const time = at === undefined ? undefined : readMoment(at, new Date(), 'past')
      const about = isClientCode(name) ? { code: name } : { name, code }
      const question = { ...about, type, client: client && withCountry(client), classes, resolver, at: time }
      if (current === undefined) {
        const { showExplanation } = await import('./explain/show-explanation.ts')
        await showExplanation(clientOf(options), question, json)
      } else {
        const { explainFile } = await import('./explain/explain-file.ts')
        await explainFile(current, question, json)
      }
    })
  withApi(program.command('status'))
    .summary('show problems, and the health of sites and endpoints')
    .description('show problems, the health of each site, and which failures users would notice')
    .argument('[name]', 'show only this service or site; write site:NAME if a service has the same name')
    .option('--all', 'also list all servers, agents, stores and healthy endpoints')
    .option('--down', 'show only endpoints that are down')
    .option('--check', 'exit with 1 if there is a problem; with a name or --down, if a listed endpoint is not up')
    .addOption(new Option('--follow', 'print a line when user impact begins or ends').conflicts(['all', 'check']))
    .option('--json', 'print JSON')
    .action(async (name: string | undefined, options: ApiOptions & StatusWish & { readonly follow?: boolean }) => {
      if (options.follow === true) {
        const { followStatus } = await import('./status/follow-status.ts')
        await followStatus(clientOf(options))
      }
      const { showStatus } = await import('./status/show-status.ts')
      exit(await showStatus(clientOf(options), { ...options, name }))
    })
  withApi(program.command('history'))
    .summary('show past outages, overrides and reloads')
    .description('show which sites were down, and who changed overrides and configurations, newest first')
    .option('--since <duration>', 'how far to look back, at most 7d', '1d')
    .option('--verdicts', 'also show health changes of single endpoints')
    .option('--loads', 'show the load of each site instead, by hour')
    .option('--json', 'print JSON')
    .action(async (options: ApiOptions & HistoryWish) => {
      const { showHistory } = await import('./status/show-history.ts')
      await showHistory(clientOf(options), options)
    })
  withApi(program.command('query'))
    .description('send one DNS query, like dig')
    .argument('<name>', 'name to look up')
    .argument('[type]', 'record type', 'A')
    .option('--server <address:port>', 'name server to ask (default: the server on this machine, or that of --api)')
    .option('--client <address|prefix>', 'send this client subnet (ECS)')
    .option('--tcp', 'use TCP')
    .option('--json', 'print JSON')
    .action(async (name: string, type: string, options: QueryWish) => {
      const { query } = await import('./query/query-verb.ts')
      await query(name, type, options)
    })
}

function addDemo(program: Command): void {
  const demo = program
    .command('demo')
    .description('try windrose with example data centres on this machine')
    .hook('preAction', async () => {
      const { chooseStateDir } = await import('./demo/choose-state-dir.ts')
      chooseStateDir()
    })
    .action(async () => {
      const { runDemo } = await import('./demo/run-demo.ts')
      await runDemo()
    })
  for (const [verb, down, what] of [
    ['kill', true, "stop a site's origins"],
    ['heal', false, "start a site's origins again"],
  ] as const) {
    withApi(demo.command(verb))
      .description(`${what} in the running demo`)
      .argument('<site>', 'site of the demo, such as fra')
      .action(async (site: string, options: ApiOptions) => {
        const { changeSite } = await import('./demo/change-site.ts')
        await changeSite(site, down, options.api ?? localApi())
      })
  }
}

interface ServeOptions {
  readonly config: string
  readonly listen?: string[]
  readonly transport: ServeTransport
  readonly takeover?: boolean
}

interface CheckOptions {
  readonly live?: string
  readonly resolver?: string
  readonly parent?: string
  readonly json?: boolean
}

interface ExplainOptions extends ApiOptions {
  readonly client?: string
  readonly classes?: string
  readonly resolver?: string
  readonly at?: string
  readonly code?: string
  readonly current?: string
  readonly json?: boolean
}
