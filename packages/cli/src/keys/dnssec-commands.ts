import { type Command, Option } from 'commander'

const ALGORITHMS = ['ecdsa', 'ed25519', 'ecdsa384', 'rsa'] as const
type AlgorithmName = (typeof ALGORITHMS)[number]

/** The commands for the keys of signed zones. */
export function addZoneKeys(keys: Command): void {
  const dnssec = keys.command('dnssec').description('generate, import and roll over DNSSEC keys')
  const folder = ['--dir <dir>', 'key directory, as in "dnssec.keys" of the zone', 'keys'] as const
  dnssec
    .command('generate')
    .description('generate the first key of a zone, and print its DS record')
    .argument('<zone>', 'name of the zone')
    .option(...folder)
    .addOption(new Option('--algorithm <name>', 'signature algorithm').choices(ALGORITHMS).default('ecdsa'))
    .action(async (zone: string, { dir, algorithm }: { dir: string; algorithm: AlgorithmName }) => {
      const { generateKey } = await import('./dnssec-verbs.ts')
      generateKey(zone, dir, algorithm)
    })
  dnssec
    .command('import')
    .description('import a BIND key pair with its timing metadata')
    .argument('<file>', 'the .key or .private file; both must be in one directory')
    .option(...folder)
    .action(async (file: string, { dir }: { dir: string }) => {
      const { importKey } = await import('./dnssec-verbs.ts')
      importKey(file, dir)
    })
  dnssec
    .command('list')
    .description('list the keys of a zone with their states and dates')
    .argument('<zone>', 'name of the zone')
    .option(...folder)
    .action(async (zone: string, { dir }: { dir: string }) => {
      const { listKeys } = await import('./dnssec-verbs.ts')
      listKeys(zone, dir)
    })
  dnssec
    .command('ds')
    .description('print the DS records that belong in the parent zone')
    .argument('<zone>', 'name of the zone')
    .option(...folder)
    .action(async (zone: string, { dir }: { dir: string }) => {
      const { printDs } = await import('./dnssec-verbs.ts')
      printDs(zone, dir)
    })
  dnssec
    .command('rollover')
    .description('start a key rollover, and print its steps and dates')
    .argument('<zone>', 'name of the zone')
    .option(...folder)
    .addOption(
      new Option('--algorithm <name>', 'algorithm of the new key (default: same as the old key)')
        .choices(ALGORITHMS)
        .conflicts('finish'),
    )
    .option('--finish', 'retire the old key, once the parent zone has the new DS record', false)
    .action(
      async (zone: string, { dir, finish, algorithm }: { dir: string; finish: boolean; algorithm?: AlgorithmName }) => {
        const { finishRollover, startRollover } = await import('./dnssec-verbs.ts')
        if (finish) finishRollover(zone, dir)
        else startRollover(zone, dir, algorithm)
      },
    )
}
