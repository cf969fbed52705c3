import type { Role } from '@windrose/config'
import { type Command, Option } from 'commander'
import { addZoneKeys } from './keys/dnssec-commands.ts'
import type { AclWish } from './keys/store-acl-verb.ts'
import { numberAboveZero } from './options/whole-number.ts'
import type { AgentWish } from './serve/agent-verb.ts'

/** The commands for a fleet of servers and agents with common stores. */
export function addFleet(program: Command): void {
  program
    .command('agent')
    .description('probe endpoints for the servers that share a store')
    .requiredOption('--vantage <name>', 'location of this agent; all agents and servers of a vantage share one vote')
    .option('--name <name>', 'agent name, unique in its vantage (default: the host name)')
    .addOption(
      new Option('--store <url>', 'redis://, rediss://, redis+sentinel:// or redis+cluster://; repeat for each store')
        .env('WINDROSE_STORE')
        .argParser(addWords)
        .makeOptionMandatory(),
    )
    .option('--namespace <name>', 'health.namespace of the servers', DEFAULT_NAMESPACE)
    .option('--username <name>', 'user name for the stores')
    .option('--password-file <file>', 'password for the stores')
    .option('--sentinel-username <name>', 'user name for Sentinels')
    .option('--sentinel-password-file <file>', 'password for Sentinels')
    .option('--ca-file <file>', 'PEM: authorities that may sign certificates of the stores')
    .option('--cert-file <file>', 'PEM: client certificate')
    .option('--key-file <file>', 'PEM: key of the client certificate')
    .option('--server-name <name>', 'name in the certificates of the stores (default: the host in the URL)')
    .option('--keys <file>', 'fleet.yaml with the keys of trusted servers')
    .option('--signing-key <file>', 'key of this agent, made by "windrose keys fleet"')
    .option('--local-dir <dir>', 'directory with the secrets and commands that checks use')
    .option('--state-dir <dir>', 'directory for state that survives restarts')
    .option(
      '--control <address:port>',
      'external DNS server that shows whether this agent is cut off; repeat for several',
      addWords,
    )
    .option('--no-control', 'never treat this agent as cut off')
    .option(
      '--resolver <address>',
      'resolver for host names, ADDRESS or ADDRESS:PORT; repeat for several (default: those of the machine)',
      addWords,
    )
    .option('--max-running <count>', 'maximum number of concurrent probes', numberAboveZero)
    .option('--metrics <address:port>', 'serve /metrics, /livez and /readyz here (default: nowhere)')
    .action(async (options: AgentWish) => {
      const { agent } = await import('./serve/agent-verb.ts')
      await agent(options)
    })
  program
    .command('store')
    .description('set up the Redis or Valkey servers that servers and agents share')
    .command('acl')
    .description('print Redis ACL rules with least privilege for servers and agents')
    .option('--agent <vantage/name>', 'only for this agent')
    .option('--password-file <file>', 'password of the user; made if it is missing (default: USER.password)')
    .option('--namespace <name>', 'health.namespace of the servers', DEFAULT_NAMESPACE)
    .action(async (options: AclWish) => {
      const { showAcl } = await import('./keys/store-acl-verb.ts')
      showAcl(options)
    })
  const keys = program.command('keys').description('make keys for servers and agents, and tokens for the control API')
  keys
    .command('fleet')
    .description('make a key for each server and agent, and fleet.yaml with their public keys')
    .argument('[server...]', 'VANTAGE/NAME of each server')
    .option('--agent <vantage/name>', 'VANTAGE/NAME of an agent; repeat for several', addWords, [])
    .requiredOption('--dir <dir>', 'directory for the files; existing keys are kept')
    .option('--rotate', 'add a new key for members that have one', false)
    .action(async (servers: string[], { agent, dir, rotate }: { agent: string[]; dir: string; rotate: boolean }) => {
      const { makeFleetKeys } = await import('./keys/fleet-verb.ts')
      makeFleetKeys({ servers, agents: agent, dir, isRotation: rotate })
    })
  addTokens(keys)
  addZoneKeys(keys)
}

function addTokens(keys: Command): void {
  const file = ['--file <file>', 'file that "control.tokens" of the servers names', 'tokens.yaml'] as const
  keys
    .command('token')
    .description('make a token for the control API; the file keeps only its hash')
    .argument('<name>', 'who uses it, for the log')
    .addOption(new Option('--role <role>', 'what it may do').choices(ROLES).makeOptionMandatory())
    .option('--check <name>', 'with the role push: the only check that it reports to')
    .option('--for <duration>', 'let the token expire after this time, such as 90d (default: never)')
    .option(...file)
    .action(async (name: string, options: { role: Role; check?: string; for?: string; file: string }) => {
      const { makeToken } = await import('./keys/token-verbs.ts')
      makeToken({ name, check: undefined, ...options })
    })
  keys
    .command('tokens')
    .description('list the tokens in a file')
    .option(...file)
    .action(async (options: { file: string }) => {
      const { listTokens } = await import('./keys/token-verbs.ts')
      listTokens(options.file)
    })
  keys
    .command('revoke')
    .description('remove a token from a file')
    .argument('<name>')
    .option(...file)
    .action(async (name: string, options: { file: string }) => {
      const { revokeToken } = await import('./keys/token-verbs.ts')
      revokeToken(name, options.file)
    })
}

/** A copy of the list in the configuration package, which takes a while to load. */
const ROLES: readonly Role[] = ['read', 'push', 'acme', 'operate', 'administer']

const DEFAULT_NAMESPACE = 'default'

/** Reads an option that may be repeated; in an environment variable the values are separated by spaces. */
function addWords(text: string, before: readonly string[] | false = []): readonly string[] {
  return [...(before || []), ...text.split(/\s+/).filter((word) => word !== '')]
}
