import { InvalidArgumentError } from 'commander'

/* The options and the readers of values that several verbs have. */

/** The option `--json`. */
export const JSON_OPTION = { '--json': { help: 'print JSON', progress: false } } as const

/** The options of `clientOf`, for a verb about one machine. They come last in a verb's options, after `--json`. */
export const API_OPTIONS = {
  '--api <url>': { help: 'control API of the server (default: the server on this machine)', env: 'WINDROSE_API' },
  '--token-file <file>': {
    help: 'API token file (default: that of the server on this machine)',
    env: 'WINDROSE_TOKEN_FILE',
  },
  '--ca-file <file>': { help: 'CA certificates (PEM) to verify the server', env: 'WINDROSE_CA_FILE' },
} as const

/** `JSON_OPTION` and `API_OPTIONS` together. */
export const JSON_AND_API = { ...JSON_OPTION, ...API_OPTIONS }

/** Like `API_OPTIONS`, for a verb that any server of the fleet can serve. */
export const FLEET_OPTIONS = {
  ...API_OPTIONS,
  '--api <url>': { ...API_OPTIONS['--api <url>'], fallbackEnv: 'WINDROSE_API_FALLBACKS' },
} as const

/** `JSON_OPTION` and `FLEET_OPTIONS` together. */
export const JSON_AND_FLEET = { ...JSON_OPTION, ...FLEET_OPTIONS }

/** The option `--config`. */
export const CONFIG_OPTION = { '-c, --config <file>': { help: 'configuration file', default: 'windrose.yaml' } }

/** The option `--namespace`. */
export const NAMESPACE_OPTION = {
  '--namespace <name>': { help: 'health.namespace of the servers', default: 'default' },
}

/** Reads the value of an option, from 0 to 999,999,999. */
export function readWholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError('Expected a whole number.')
  return Number(text)
}

/** Like `readWholeNumber`, for options where 0 makes no sense. */
export function readNumberAboveZero(text: string): number {
  const value = readWholeNumber(text)
  if (value === 0) throw new InvalidArgumentError('Expected a whole number above 0.')
  return value
}

/** Reads an option that may be repeated. An empty value stays, so that it is refused instead of lifting a limit. */
export function addValue(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** Reads an option that may be repeated; in an environment variable the values are separated by spaces. */
export function addWords(text: string, before: readonly string[] | false = []): readonly string[] {
  return [...(before || []), ...text.split(/\s+/).filter((word) => word !== '')]
}

/** The option `--team`, for the verbs that work on the files of one owner. */
export const TEAM_OPTION = {
  '--team <name>': "work on the files of this team (default: the token's team, or else the platform)",
} as const

/** The option `--overrule`. */
export const OVERRULE_OPTION = {
  '--overrule <team>': {
    help: "go on even if the change conflicts with this team's files, whose conflicting entries are then ignored; repeat for several",
    parse: addValue,
    conflicts: ['team'],
  },
} as const

/** The option `--allow-broken-chain`. */
export const ALLOW_BROKEN_CHAIN = {
  '--allow-broken-chain':
    'go on even if the keys of a signed zone would no longer match the DS record in the parent zone',
} as const

/** The option `--allow-slips`. */
export const ALLOW_SLIPS = {
  '--allow-slips':
    'go on even if a zone file gets a record that is surely not meant, such as one without its final dot',
} as const
