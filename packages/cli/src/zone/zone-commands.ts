import type { Command } from 'commander'

export function addZone(program: Command): void {
  program
    .command('zone')
    .description('export a zone for other name servers')
    .command('export')
    .description(
      'print a zone as a master file for name servers that cannot steer: steered names have all addresses of their service; signed if the zone is',
    )
    .argument('<zone>')
    .option('-c, --config <file>', 'configuration file', 'windrose.yaml')
    .action(async (zone: string, { config }: { config: string }) => {
      const { printZone } = await import('./export-verb.ts')
      await printZone(config, zone)
    })
}
