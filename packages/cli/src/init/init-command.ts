import type { Command } from 'commander'
import type { InitWish } from './init-verb.ts'

/** The verb that writes a first configuration. */
export function addInit(program: Command): void {
  program
    .command('init')
    .summary('write a first configuration, or a folder for each machine')
    .description('write a configuration, a zone file and the next steps; asks unless --zone and --site are given')
    .option('--zone <name>', 'zone that windrose answers for, such as gslb.example.com')
    .option(
      '--site <name=addresses...>',
      'a site and its endpoints: fra=192.0.2.10,192.0.2.11. The location comes from the name (airport code or city) ' +
        'or the address, or from NAME@CITY=ADDRESSES',
    )
    .option('--check <check>', 'health check: a URL, tcp:PORT or none (default: tcp:443)')
    .option(
      '--servers <site=address...>',
      'name servers: fra=192.0.2.53,iad=198.51.100.53. Each gets a folder with its keys, Redis configuration and tokens',
    )
    .option('--agent <place...>', 'with --servers: also write a folder for an agent at this place')
    .option('--dir <dir>', 'where to write; no file is ever overwritten', '.')
    .option('--json', 'print JSON')
    .action(async (wish: InitWish) => {
      const { init } = await import('./init-verb.ts')
      await init(wish)
    })
}
