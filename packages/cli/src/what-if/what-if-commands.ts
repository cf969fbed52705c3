import { type Command, Option } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'
import { candidateOption, currentOption } from '../options/compared-options.ts'
import type { ReplayWish } from './replay-verb.ts'
import type { SimulationWish } from './simulate-verb.ts'

/** The commands that show the effect of a change in advance. */
export function addWhatIf(program: Command, exit: (code: number) => void): void {
  withApi(program.command('simulate'))
    .summary('show where clients would go after a failure or a change')
    .description('show where clients would go if sites failed or were drained, or with another configuration')
    .option('--service <name>', 'only this service')
    .option('--name <name>', 'only the service that steers this name')
    .addOption(new Option('--type <type>', 'record type').choices(['A', 'AAAA']).default('A'))
    .option('--kill <site>', 'site to treat as down; repeat for several', collect, [])
    .option('--drain <site>', 'site to drain, or a share of it as fra=25%; repeat for several', collect, [])
    .option('--set <pattern=state>', 'target to set up, down or drained; repeat for several', collect, [])
    .addOption(currentOption())
    .addOption(candidateOption())
    .option('--queries <file>', 'query log, to also count the affected queries')
    .option('--json', 'print JSON')
    .option('--html <file>', 'write an HTML page with world maps and tables')
    .option('--svg <file>', 'write the world maps as an SVG file')
    .action(async (options: SimulationWish & ApiOptions) => {
      const { simulate } = await import('./simulate-verb.ts')
      await simulate(clientOf(options), options)
    })
  withApi(program.command('replay'))
    .summary('show which recorded queries would get another answer')
    .description('replay recorded queries and show which answers a new configuration changes')
    .argument('<file>', 'query log, or one query per line: NAME TYPE CLIENT, or JSON with name, type and client')
    .addOption(currentOption())
    .addOption(candidateOption().default('windrose.yaml'))
    .option('--json', 'print JSON')
    .action(async (queries: string, options: ReplayWish & ApiOptions) => {
      const { replay } = await import('./replay-verb.ts')
      exit(await replay(clientOf(options), queries, options))
    })
}

function collect(value: string, before: readonly string[]): readonly string[] {
  return [...before, value]
}
