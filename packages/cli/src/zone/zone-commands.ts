import type { Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'

export function addZone(program: Command): void {
  const zone = program.command('zone').description('export a zone, or transfer it again')
  zone
    .command('export')
    .summary('print a zone as a zone file')
    .description(
      'print a zone as a zone file for other name servers; steered names get all addresses of their service, and a signed zone keeps its signatures',
    )
    .argument('<zone>', 'name of the zone')
    .option('-c, --config <file>', 'configuration file', 'windrose.yaml')
    .action(async (name: string, { config }: { config: string }) => {
      const { printZone } = await import('./export-verb.ts')
      await printZone(config, name)
    })
  withApi(zone.command('retransfer'))
    .summary('force a transfer from the primaries')
    .description('make one server transfer a zone from its primaries, even if their serial is lower')
    .argument('<zone>', 'name of the zone')
    .option('--json', 'print JSON')
    .action(async (name: string, options: ApiOptions & { json?: boolean }) => {
      const { retransfer } = await import('./retransfer-verb.ts')
      await retransfer(clientOf(options), name, options.json ?? false)
    })
}
