import { SIGNING_STEPS } from './keys/key-tables.ts'
import { DEFAULT_PREFIX, joinNamespace } from './namespace.ts'

export { heldPools } from './response-fields.ts'

/** Today's arguments with a warning for each change, or why there are none. */
export type TranslatedArguments =
  { readonly args: readonly string[]; readonly warnings: readonly string[] } | { readonly refusal: string }

/** Turns the verbs and flags of releases 8ff3baa and b7b9a8c8 into today's. `args` are the words after `windrose`. */
export function translateArguments(args: readonly string[]): TranslatedArguments {
  const verb = args.slice(0, 2).join(' ')
  if (verb === 'keys agent' || verb === 'keys server')
    return { refusal: `"${verb}" was replaced by "keys fleet": ${SIGNING_STEPS}` }
  const words = renameOptions(args)
  if (args[0] === 'replay') dropRunning(words)
  const warnings = [
    args[0] === 'failback' && joinPool(words),
    args[0] === 'agent' && dropAllowCommands(words),
    (args[0] === 'agent' || verb === 'store acl') && joinPrefix(words),
  ]
  return { args: words, warnings: warnings.filter((warning) => warning !== false) }
}

/** The warning of `override history`, which stays a verb because its JSON has another form than that of `history`. */
export const OVERRIDE_HISTORY = '"override history" was replaced by "windrose history"'

/** The rows of today's audit as `override history --json` printed them. */
export function earlierAuditRows<Row extends { readonly kind: string; readonly action?: string }>(
  rows: readonly Row[],
): readonly object[] {
  return rows
    .filter(({ kind, action }) => kind === 'override' && action !== 'began')
    .map((row) => ({ ...row, action: row.action === 'made' ? 'put' : 'remove' }))
}

/** The endpoints that stay after `endpoint remove`. A server without the field `kept` names them only in its warnings. */
export function keptEndpoints(body: {
  readonly kept?: readonly string[]
  readonly warnings: readonly string[]
}): readonly string[] {
  return body.kept ?? body.warnings.flatMap((warning) => /^(\S+) stays: /.exec(warning)?.[1] ?? [])
}

/** A problem of `check --json`, with its position under the former name too. */
export function withPlace<Problem extends { readonly position: unknown }>(problem: Problem): Problem {
  return { ...problem, place: problem.position }
}

/** Each verb of the releases had its own names for the present and the proposed state. They work without a warning. */
const RENAMED_OPTIONS: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map<string, Record<string, string>>([
  ['explain', { '-c': '--current', '--config': '--current' }],
  ['simulate', { '-c': '--current', '--from': '--current', '--config': '--candidate' }],
  ['replay', { '--against': '--current', '-c': '--candidate', '--config': '--candidate' }],
  ['diff-answers', { '--against': '--current', '--server': '--candidate' }],
])

function renameOptions(args: readonly string[]): string[] {
  const names = RENAMED_OPTIONS.get(args[0] ?? '')
  const words = [...args]
  for (let i = 1; names !== undefined && i < words.length && words[i] !== '--'; i++) {
    const [, long, longValue, short, shortValue] = /^(?:(--[^=]+)(?:=(.*))?|(-[^-])(.+)?)$/s.exec(words[i]!) ?? []
    const [flag, value] = [long ?? short, longValue ?? shortValue]
    if (flag === undefined) continue
    const today = names[flag]
    if (today !== undefined) words[i] = value === undefined ? today : `${today}=${value}`
    // The next word is a value, whatever it looks like: all other options of these verbs have one.
    if (value === undefined && !['--json', '--help', '-h'].includes(flag)) i++
  }
  return words
}

/** `replay --against running` named the default. */
function dropRunning(words: string[]): void {
  const rest = [...words]
  if (takeOption(rest, '--current') === 'running') takeOption(words, '--current')
}

function joinPool(words: string[]): string | false {
  // All options of this verb have a value, except --json.
  const isValue = (i: number): boolean => /^-[^=]+$/.test(words[i - 1]!) && !['--json', '--'].includes(words[i - 1]!)
  const places = [...words.keys()].filter((i) => i > 0 && !words[i]!.startsWith('-') && !isValue(i))
  if (places.length !== 2 || places.some((i) => words[i]!.includes('/'))) return false
  const pool = places.map((i) => words[i]).join('/')
  words[places[0]!] = pool
  words.splice(places[1]!, 1)
  return `"failback SERVICE SITE" is now "windrose failback ${pool}"`
}

function dropAllowCommands(words: string[]): string | false {
  const at = words.indexOf('--allow-commands')
  if (at < 0) return false
  words.splice(at, 1)
  return '--allow-commands is ignored: checks may run the programs in --local-dir, and no others'
}

function joinPrefix(words: string[]): string | false {
  const prefix = takeOption(words, '--prefix')
  if (prefix === undefined) return false
  if (prefix === DEFAULT_PREFIX) return '--prefix is no longer needed: remove it'
  const namespace = joinNamespace(prefix, takeOption(words, '--namespace'))
  words.push('--namespace', namespace)
  return `--prefix is now a part of the namespace: use --namespace ${namespace}`
}

/** Removes an option with its value, and returns the value. */
function takeOption(words: string[], name: string): string | undefined {
  const at = words.findIndex((word, i) => word.startsWith(`${name}=`) || (word === name && i + 1 < words.length))
  if (at < 0) return undefined
  return words[at] === name ? words.splice(at, 2)[1] : words.splice(at, 1)[0]!.slice(name.length + 1)
}
