import { Argument, type Command, Option } from 'commander'
import { wholeNumber } from '../options/whole-number.ts'
import { IMPORT_SOURCES, type ImportedProgram } from './import-sources.ts'

/** The commands for a migration: `import`, and `diff-answers`, which compares the answers of two servers. */
export function addMigration(program: Command, exit: (code: number) => void): void {
  addImport(program, exit)
  addDiffAnswers(program, exit)
}

function addImport(program: Command, exit: (code: number) => void): void {
  program
    .command('import')
    .summary('convert from gdnsd, Route 53, octoDNS or PowerDNS')
    .description('convert the configuration of another DNS server to windrose.yaml and zone files')
    .addArgument(new Argument('<source>', 'format of the input').choices(IMPORT_SOURCES))
    .argument('<path>', 'file or directory to convert')
    .option('--out <dir>', 'directory for the files (default: print windrose.yaml)')
    .option('--health-checks <file>', 'route53: the output of "aws route53 list-health-checks"')
    .option('--cidr-blocks <file>', 'route53: the output of "aws route53 list-cidr-blocks"')
    .option('--database <file>', 'geo database (.mmdb) to use instead of the one included')
    .option('--json', 'print JSON')
    .action(async (source: ImportedProgram, input: string, { json = false, ...options }: ImportOptions) => {
      const { importFrom } = await import('./import-verb.ts')
      exit(await importFrom({ source, input, json, ...options }))
    })
}

interface ImportOptions {
  readonly out?: string
  readonly healthChecks?: string
  readonly cidrBlocks?: string
  readonly database?: string
  readonly json?: boolean
}

function addDiffAnswers(program: Command, exit: (code: number) => void): void {
  program
    .command('diff-answers')
    .summary('compare the answers of two name servers')
    .description('send the same queries to two servers over UDP and show different answers')
    .requiredOption('--current <address:port>', 'name server that is in use')
    .requiredOption('--candidate <address:port>', 'name server that is to replace it')
    .option('--queries <file>', 'queries to send: one NAME TYPE CLIENT per line, or JSON lines')
    .option('--names <name...>', 'query these names instead, for each client')
    .option('--types <type...>', 'types to query, with --names', ['A', 'AAAA'])
    .option('--clients <count>', 'number of random client subnets, with --names; 0 sends none', wholeNumber, 1000)
    .option('--seed <number>', 'seed for the random clients', wholeNumber, 1)
    .option(
      '--asks <count>',
      'maximum tries of a query whose answers differ, since answers may be random',
      wholeNumber,
      40,
    )
    .option('--rate <count>', 'maximum packets per second, both servers together', wholeNumber, 4000)
    .option('--concurrency <count>', 'maximum number of concurrent queries', wholeNumber, 64)
    .option('--timeout <ms>', 'how long to wait for an answer, in milliseconds', wholeNumber, 1000)
    .option('--examples <count>', 'maximum number of examples per kind of difference', wholeNumber, 10)
    .addOption(new Option('--ignore <what...>', 'differences to ignore').choices(['scope', 'ttl']).default([]))
    .option('--json', 'print JSON')
    .action(async ({ timeout, ignore, json = false, ...options }: DiffOptions) => {
      const { diffAnswers } = await import('../diff-answers/diff-answers-verb.ts')
      exit(await diffAnswers({ ...options, timeoutMs: timeout, ignored: ignore, json }))
    })
}

interface DiffOptions {
  readonly current: string
  readonly candidate: string
  readonly queries?: string
  readonly names?: string[]
  readonly types: string[]
  readonly clients: number
  readonly seed: number
  readonly asks: number
  readonly rate: number
  readonly concurrency: number
  readonly timeout: number
  readonly examples: number
  readonly ignore: ('scope' | 'ttl')[]
  readonly json?: boolean
}
