import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Facts } from './facts.ts'
import { addConfigurationKeys } from './schema-facts.ts'

/** Returns the text of `windrose WORDS --help`. */
export type Help = (words: readonly string[]) => string

/** Adds what a source tree lists, whether or not a tour reaches it: keys, verbs, flags, metrics and log events. */
export function addListed(facts: Facts, tree: string, help: Help): void {
  const read = (file: string): string => readFileSync(join(tree, file), 'utf8')
  addConfigurationKeys(facts, JSON.parse(read('packages/config/schema/windrose.schema.json')))
  addVerb(facts, [], help)
  for (const [, name] of read('docs/metrics.md').matchAll(/^\| `((?:windrose|process)_\w+)`/gm)) {
    facts.add('documented metrics', name!)
  }
  for (const name of readdirSync(join(tree, 'packages'))) {
    const folder = join('packages', name, 'src')
    for (const file of readdirSync(join(tree, folder), { recursive: true, encoding: 'utf8' })) {
      if (!/^[^.]+\.ts$/.test(file)) continue
      for (const event of eventsIn(read(join(folder, file)))) facts.add('log events', event)
    }
  }
}

/** The names of the events that a source file logs. The kind of a problem is also an event. */
function eventsIn(source: string): readonly string[] {
  const kinds = /const PROBLEMS = \{(.*?)^\}/ms.exec(source)?.[1]?.match(/(?<=^ {2})\w+(?=:)/gm) ?? []
  return [...(source.match(/(?<=\bevent(?::| =) ')\w+/g) ?? []), ...kinds]
}

function addVerb(facts: Facts, words: readonly string[], help: Help): void {
  const subject = ['windrose', ...words].join(' ')
  const text = help(words)
  const rowsOf = (title: string): string[] =>
    (
      text
        .split(`\n${title}:\n`)[1]
        ?.split('\n\n')[0]
        ?.split(/\n(?= {2}\S)/) ?? []
    ).map((row) => row.trim())
  const usage = text.split('\n')[0]!.replace(/\[(options|command)\]/g, '')
  const operands = usage.match(/[<[]/g) ?? []
  // Every number of arguments that is accepted, so that a required one may become optional.
  const least = operands.filter((bracket) => bracket === '<').length
  for (let count = least; count <= operands.length; count++) facts.add(subject, 'arguments', `${count}`)
  for (const row of rowsOf('Options')) {
    const [flags = ''] = row.split(/\s{2,}/)
    const choices = /choices:((?:\s+"[^"]*",?)+)/.exec(row)?.[1]?.match(/[^\s",]+/g) ?? []
    const traits = [/[<[]/.test(flags) ? 'value' : 'switch', ...choices.map((choice) => `=${choice}`)]
    for (const flag of flags.split(/,? /)) if (/^-(?!h$|-help$)/.test(flag)) facts.add(subject, flag, ...traits)
  }
  // Verbs stand under "Commands", or under the headings of their groups.
  const headings = text.match(/(?<=\n\n)(?!Arguments|Options|Example)[A-Z].*(?=:\n)/g) ?? []
  for (const row of headings.flatMap(rowsOf)) {
    const [verb = ''] = row.split(/[ |]/)
    if (verb !== 'help') addVerb(facts, [...words, verb], help)
  }
}
