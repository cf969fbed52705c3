import { type Command, Option } from 'commander'

const ALGORITHMS = ['ecdsa', 'ed25519', 'ecdsa384', 'rsa'] as const
type AlgorithmName = (typeof ALGORITHMS)[number]

/** The commands for the keys of signed zones. */
export function addZoneKeys(keys: Command): void {
  const dnssec = keys.command('dnssec').description('make, import and replace the keys that sign zones')
  const folder = ['--dir <dir>', 'folder with the keys, as "dnssec.keys" of the zone names it', 'keys'] as const
  dnssec
    .command('generate')
    .description('make the first key of a zone, and print its DS record')
    .argument('<zone>')
    .option(...folder)
    .addOption(new Option('--algorithm <name>', 'signature algorithm').choices(ALGORITHMS).default('ecdsa'))
    .action(async (zone: string, { dir, algorithm }: { dir: string; algorithm: AlgorithmName }) => {
      const { generateKey } = await import('./dnssec-verbs.ts')
      generateKey(zone, dir, algorithm)
    })
  dnssec
    .command('import')
    .description('copy a key of BIND, such as Kexample.org.+013+12345, with its dates')
    .argument('<file>', 'its .key or .private file; the other one must be beside it')
    .option(...folder)
    .action(async (file: string, { dir }: { dir: string }) => {
      const { importKey } = await import('./dnssec-verbs.ts')
      importKey(file, dir)
    })
  dnssec
    .command('list')
    .description('show what each key of a zone does, and until when')
    .argument('<zone>')
    .option(...folder)
    .action(async (zone: string, { dir }: { dir: string }) => {
      const { listKeys } = await import('./dnssec-verbs.ts')
      listKeys(zone, dir)
    })
  dnssec
    .command('ds')
    .description('print the DS records that belong in the parent zone')
    .argument('<zone>')
    .option(...folder)
    .action(async (zone: string, { dir }: { dir: string }) => {
      const { printDs } = await import('./dnssec-verbs.ts')
      printDs(zone, dir)
    })
  dnssec
    .command('rollover')
    .description('replace the keys of a zone: makes a new one, and says what to do when')
    .argument('<zone>')
    .option(...folder)
    .addOption(
      new Option('--algorithm <name>', 'algorithm of the new key (default: that of the old one)')
        .choices(ALGORITHMS)
        .conflicts('finish'),
    )
    .option('--finish', 'the parent zone has the new DS record: withdraw the old key', false)
    .action(
      async (zone: string, { dir, finish, algorithm }: { dir: string; finish: boolean; algorithm?: AlgorithmName }) => {
        const { finishRollover, startRollover } = await import('./dnssec-verbs.ts')
        if (finish) finishRollover(zone, dir)
        else startRollover(zone, dir, algorithm)
      },
    )
}
