import type { Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'

export function addZone(program: Command): void {
  const zone = program.command('zone').description('export a zone, or transfer it again')
  zone
    .command('export')
    .description(
      'print a zone as a master file for name servers that cannot steer: steered names have all addresses of their service; signed if the zone is',
    )
    .argument('<zone>')
    .option('-c, --config <file>', 'configuration file', 'windrose.yaml')
    .action(async (name: string, { config }: { config: string }) => {
      const { printZone } = await import('./export-verb.ts')
      await printZone(config, name)
    })
  withApi(zone.command('retransfer'))
    .description("transfer a zone from its primaries to one server, even if the primary's serial went back")
    .argument('<zone>')
    .option('--json', 'as JSON')
    .action(async (name: string, options: ApiOptions & { json?: boolean }) => {
      const { retransfer } = await import('./retransfer-verb.ts')
      await retransfer(clientOf(options), name, options.json ?? false)
    })
}
