import { allCommands, createProgram } from '../../packages/cli/src/program.ts'
import { commandPath } from '../../packages/cli/src/verbs/define-verb.ts'
import { API_OPTIONS, JSON_OPTION } from '../../packages/cli/src/verbs/parameters.ts'
import { type Blocks, formatTable, markCode } from './blocks.ts'

type Command = ReturnType<typeof createProgram>
type Option = Command['options'][number]

/** The usage, the summary and the options of each verb. Those that reach a server have one table for all verbs. */
export function optionBlocks(): Blocks {
  const verbs = allCommands(createProgram())
    .slice(1)
    .filter(({ commands, options }) => commands.length === 0 || options.length > 0)
  const ofApi = verbs.find((verb) => verb.name() === 'status')!.options.filter(({ flags }) => flags in API_OPTIONS)
  return {
    'options that reach a server': formatOptions(ofApi),
    ...Object.fromEntries(verbs.map((verb) => [commandPath(verb).join(' '), formatVerb(verb)])),
  }
}

function formatVerb(verb: Command): string {
  const reachesServer = Object.keys(API_OPTIONS).every((flags) => verb.options.some((option) => option.flags === flags))
  const hasJson = verb.options.some(({ description }) => description === JSON_OPTION['--json'].help)
  const own = verb.options.filter(
    ({ flags }) => !(reachesServer && flags in API_OPTIONS) && !(hasJson && flags in JSON_OPTION),
  )
  const operands = verb.usage().replace('[options]', '').replace('[command]', '').trim()
  const usage = [...commandPath(verb), hasJson && '[--json]', reachesServer && '[--api <url>]', operands].filter(
    Boolean,
  )
  const line = `Usage: \`${usage.join(' ')}\`: ${markCode(verb.summary() || verb.description())}.`
  return [line, ...(own.length > 0 ? [formatOptions(own)] : [])].join('\n\n')
}

function formatOptions(options: readonly Option[]): string {
  return formatTable(
    ['option', 'meaning'],
    options.map((option) => [`\`${option.flags}\``, describe(option)]),
  )
}

function describe({ description, mandatory, argChoices, defaultValue, envVar }: Option): string {
  const fallback = [defaultValue === false ? [] : (defaultValue ?? [])].flat().join(' ')
  const facts = [
    mandatory && 'required',
    argChoices?.map((choice) => `\`${choice}\``).join(', '),
    fallback && `default: \`${fallback}\``,
    envVar && `or set \`${envVar}\``,
  ].filter(Boolean)
  return markCode(description) + (facts.length > 0 ? ` (${facts.join('; ')})` : '')
}
