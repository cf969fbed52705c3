import type { Role } from '@windrose/api'
import { type Command, Option } from 'commander'
import { addZoneKeys } from './keys/dnssec-commands.ts'
import type { AclWish } from './keys/store-acl-verb.ts'
import { numberAboveZero } from './options/whole-number.ts'
import type { AgentWish } from './serve/agent-verb.ts'

/** The commands for a fleet of servers and agents with common stores. */
export function addFleet(program: Command): void {
  program
    .command('agent')
    .description('run health checks from one more location')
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
    .option('--password-file <file>', 'file with the password for the stores')
    .option('--sentinel-username <name>', 'user name for Sentinels')
    .option('--sentinel-password-file <file>', 'file with the password for Sentinels')
    .option('--ca-file <file>', 'CA certificates (PEM) to verify the stores')
    .option('--cert-file <file>', 'client certificate (PEM)')
    .option('--key-file <file>', 'private key (PEM) of the client certificate')
    .option('--server-name <name>', 'name in the certificates of the stores (default: the host in the URL)')
    .option('--keys <file>', 'fleet.yaml with the keys of trusted servers')
    .option('--signing-key <file>', 'private key of this agent, from "windrose keys fleet"')
    .option('--local-dir <dir>', 'directory with the secrets and commands that checks use')
    .option('--state-dir <dir>', 'directory for state that survives restarts')
    .option(
      '--control <address:port>',
      'external DNS server to probe, to detect that this agent is cut off; repeat for several',
      addWords,
    )
    .option('--no-control', 'never treat this agent as cut off')
    .option(
      '--resolver <address>',
      'resolver for host names, ADDRESS or ADDRESS:PORT; repeat for several (default: the system resolvers)',
      addWords,
    )
    .option('--max-running <count>', 'maximum number of concurrent probes', numberAboveZero)
    .option('--metrics <address:port>', 'serve /metrics, /livez and /readyz here (default: off)')
    .action(async (options: AgentWish) => {
      const { agent } = await import('./serve/agent-verb.ts')
      await agent(options)
    })
  program
    .command('store')
    .description('set up Redis or Valkey as the shared store')
    .command('acl')
    .description('print least-privilege Redis ACL rules for servers or an agent')
    .option('--agent <vantage/name>', 'print the rules for this agent instead of those for servers')
    .option(
      '--password-file <file>',
      'file with the password of the user; created if it is missing (default: USER.password)',
    )
    .option('--namespace <name>', 'health.namespace of the servers', DEFAULT_NAMESPACE)
    .action(async (options: AclWish) => {
      const { showAcl } = await import('./keys/store-acl-verb.ts')
      showAcl(options)
    })
  const keys = program.command('keys').description('manage API tokens, DNSSEC keys and fleet keys')
  keys
    .command('fleet')
    .summary('generate signing keys for servers and agents')
    .description('generate a signing key for each server and agent, and fleet.yaml with their public keys')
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
  const file = ['--file <file>', 'token file, as in "control.tokens" of the servers', 'tokens.yaml'] as const
  keys
    .command('token')
    .description('create an API token; only its hash is stored')
    .argument('<name>', 'name of its user, shown in the log')
    .addOption(new Option('--role <role>', 'permissions of the token').choices(ROLES).makeOptionMandatory())
    .option('--check <name>', 'with --role push: the only check that it may report to')
    .option('--site <name>', 'with --role register or alert: only this site; may be repeated', addValue)
    .option('--service <name>', 'with --role register or alert: only this service; may be repeated', addValue)
    .option('--source <name>', 'with --role register: only this source; may be repeated', addValue)
    .option('--network <prefix>', 'with --role register: only addresses in this network; may be repeated', addValue)
    .option('--for <duration>', 'let the token expire after this time, such as 90d (default: never)')
    .option(...file)
    .action(async (name: string, { site, service, source, network, ...options }: TokenOptions) => {
      const { makeToken } = await import('./keys/token-verbs.ts')
      const limits = {
        ...(site && { sites: site }),
        ...(service && { services: service }),
        ...(source && { sources: source }),
        ...(network && { networks: network }),
      }
      makeToken({ name, check: undefined, limits, ...options })
    })
  keys
    .command('tokens')
    .description('list the API tokens')
    .option(...file)
    .action(async (options: { file: string }) => {
      const { listTokens } = await import('./keys/token-verbs.ts')
      listTokens(options.file)
    })
  keys
    .command('revoke')
    .description('revoke an API token')
    .argument('<name>', 'name of the token')
    .option(...file)
    .action(async (name: string, options: { file: string }) => {
      const { revokeToken } = await import('./keys/token-verbs.ts')
      revokeToken(name, options.file)
    })
}

interface TokenOptions extends Partial<Record<'site' | 'service' | 'source' | 'network', readonly string[]>> {
  readonly role: Role
  readonly check?: string
  readonly for?: string
  readonly file: string
}

/** Reads an option that may be repeated. An empty value stays, so that it is refused instead of lifting a limit. */
function addValue(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** A copy of the list in the configuration package, which takes a while to load. */
const ROLES: readonly Role[] = ['read', 'push', 'acme', 'register', 'alert', 'operate', 'administer']

const DEFAULT_NAMESPACE = 'default'

/** Reads an option that may be repeated; in an environment variable the values are separated by spaces. */
function addWords(text: string, before: readonly string[] | false = []): readonly string[] {
  return [...(before || []), ...text.split(/\s+/).filter((word) => word !== '')]
}
