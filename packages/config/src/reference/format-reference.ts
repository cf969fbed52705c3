import { PROBED } from '../checks/keys.ts'
import { settingOwner } from '../owners.ts'
import { type JsonSchema, jsonSchemaOf } from '../schema/allowed-keys.ts'
import { CHECK_TYPES } from '../schema/check.ts'
import { configurationSchema } from '../schema/settings.ts'
import { teamFileSchema } from '../schema/team.ts'
import { formatType, TYPE_NOTATION } from './format-type.ts'
import { type ListedKey, listConfigKeys } from './list-keys.ts'

/** A key that needs a restart, with all keys below it. The package `snapshot` decides that, and comes after this one. */
export interface RestartKey {
  readonly key: string
  readonly condition?: string
}

const LINE_MAX = 140
const TEAM = 'team file: '

/** What the mappings with a title are, since no key describes them. */
const TITLED: Readonly<Record<string, string>> = {
  step: 'One step of a [`policy`](#servicespolicy), with options. Set exactly one of the keys `geo`, `failover`, `nearest` and `latency`.',
  rule: 'A rule combines checks, as in `{ any: [a, b] }`. Write it under `checks` in [a service](#serviceschecks) or [an endpoint](#endpointchecks).',
  endpoint:
    'An endpoint with options, in [a pool](#servicespools). For an endpoint without options, write only its address.',
}

/** The generated part of docs/configuration-keys.md. Throws if a key has no default and is not required. */
export function formatReference(restarts: readonly RestartKey[]): string {
  const root = jsonSchemaOf(configurationSchema)
  const keys = listConfigKeys(root)
  const sections = [...new Set(keys.map(({ section }) => section))]
  // A key states how a change takes effect only if that differs from the nearest key above it.
  const changeOf = (key: ListedKey): string | undefined => {
    const above = keys.filter(({ way }) => way.length < key.way.length && way.every((step, i) => step === key.way[i]))
    const own = formatChange(key, restarts)
    const parent = above.at(-1)
    return parent !== undefined && formatChange(parent, restarts) === own ? undefined : own
  }
  const blocks = [
    wrap(`Sections: ${sections.map((name) => link(name)).join(', ')}, and [a team's file](#a-teams-file).`),
    '## Types',
    'A range such as "from 1 to 100" includes both ends. If a type lists words such as `udp` or `tcp`, write one of those words.',
    table(['type', 'how it is written'], Object.entries(TYPE_NOTATION)),
    ...sections.flatMap((section) => [
      ...(section in root.properties! ? [] : [`## \`${section}\``, TITLED[section]!]),
      ...keys
        .filter((key) => key.section === section)
        .flatMap((key) => [
          `${key.path === section ? '##' : '###'} \`${key.path}\``,
          ...formatKey(key, root, changeOf(key)),
          ...(key.path === 'checks' ? formatCheckTypes(keys) : []),
        ]),
    ]),
    ...formatTeamFile(keys),
  ]
  return blocks.join('\n\n')
}

function formatKey(key: ListedKey, root: JsonSchema, change?: string): readonly string[] {
  const { node, meaning, checkTypes } = key
  const facts = [
    `Type: ${formatType(node, root)}`,
    formatDefault(key),
    checkTypes && `Types of check: ${isCommon(key) ? 'all but `push`' : formatWords(checkTypes)}`,
    change,
  ].filter(Boolean)
  const linked = meaning.replace(/\bdocs\/([\w/-]+\.md(?:#[\w-]+)?)/g, '[$1]($1)')
  return [wrap(linked), facts.map((fact) => wrap(`* ${fact}`, '  ')).join('\n')]
}

/** What holds if the key is left out. Empty for an optional key without a default. */
function formatDefault({ path, defaultText, isRequired, neededBy }: ListedKey): string {
  if (isRequired) return 'Required'
  if (defaultText === undefined)
    throw new Error(`${path} is optional and has no default: end its description with "Default: none." or the default`)
  return [
    defaultText !== 'none' && `Default: ${defaultText}`,
    neededBy.length > 0 && `Required for ${formatWords(neededBy)}`,
  ]
    .filter(Boolean)
    .join('. ')
}

function formatChange({ way }: ListedKey, restarts: readonly RestartKey[]): string {
  const owner = settingOwner(way)
  if (owner === 'both')
    return 'Some keys in this section are fleet settings, and others are machine settings: see each key'
  const path = `${way.join('.')}.`
  const restart = restarts.find(({ key }) => path.startsWith(`${key}.`))
  const [setting, usual] = owner === 'fleet' ? ['Fleet setting', 'apply'] : ['Machine setting', 'reload']
  if (restart === undefined) {
    const hasRestarts = restarts.some(({ key }) => key.startsWith(path))
    return `${setting}. A change needs: ${usual}${hasRestarts ? ' or restart, see each key' : ''}`
  }
  const needs = restart.condition === undefined ? '**restart**' : `${usual}, and a **restart** ${restart.condition}`
  return `${setting}. A change needs: ${needs}`
}

/** Which keys each type of check takes. */
function formatCheckTypes(keys: readonly ListedKey[]): readonly string[] {
  const ofChecks = keys.filter(({ checkTypes, way }) => checkTypes !== undefined && way.length === 2)
  const links = (some: readonly ListedKey[]): string => some.map(({ path, way }) => link(path, way.at(-1))).join(', ')
  const items = CHECK_TYPES.map((type) => {
    const own = ofChecks.filter((key) => !isCommon(key) && key.checkTypes!.includes(type))
    const needed = own.filter(({ neededBy }) => neededBy.includes(type))
    const others = own.filter((key) => !needed.includes(key))
    const parts = [needed.length > 0 && `requires ${links(needed)}`, others.length > 0 && `accepts ${links(others)}`]
    return wrap(`* \`${type}\` ${parts.filter(Boolean).join(', and ')}.`, '  ')
  })
  return [
    wrap(
      `Every type of check except \`push\` accepts these keys: ${links(ofChecks.filter(isCommon))}. The other keys depend on the type:`,
    ),
    items.join('\n'),
  ]
}

function isCommon({ checkTypes }: ListedKey): boolean {
  return PROBED.every((type) => checkTypes?.includes(type))
}

/** Sections that equal those of the platform's file link to them, and do not repeat their keys. */
function formatTeamFile(platform: readonly ListedKey[]): readonly string[] {
  const root = jsonSchemaOf(teamFileSchema)
  const keys = listConfigKeys(root)
  const isShared = ({ path, node }: ListedKey): boolean =>
    JSON.stringify(platform.find((key) => key.path === path)?.node) === JSON.stringify(node)
  const shared = keys.filter((key) => key.way.length === 1 && isShared(key))
  return [
    "## A team's file",
    "A [team](how-to/teams.md) applies a file of its own. The file may use only what the team's [grant](#teams) allows, and must stay\nwithin the [limits of a team](limits.md#teams). A change needs `windrose apply` with `--team`.",
    ...keys
      .filter((key) => shared.includes(key) || !shared.some(({ path }) => path === key.way[0]))
      .flatMap((key) => {
        const same = shared.includes(key)
          ? ` A team writes this section with the same keys as the platform: see ${link(key.path)}.`
          : ''
        return [`### ${TEAM}\`${key.path}\``, ...formatKey({ ...key, meaning: key.meaning + same }, root)]
      }),
  ]
}

/** Links to the heading of a key, by the anchor that GitHub gives it. */
function link(path: string, text: string = path): string {
  return `[\`${text}\`](#${path.replace(/\W/g, '')})`
}

function formatWords(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ')
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const format = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  return [format(head), `|${'---|'.repeat(head.length)}`, ...rows.map(format)].join('\n')
}

/** Breaks lines between words, but not within `code`. */
function wrap(text: string, indent: string = ''): string {
  const lines: string[] = []
  for (const word of text.match(/(?:`[^`]*`|\S)+/g) ?? []) {
    const last = lines.at(-1)
    if (last === undefined) lines.push(word)
    else if (last.length + word.length < LINE_MAX) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(indent + word)
  }
  return lines.join('\n')
}
