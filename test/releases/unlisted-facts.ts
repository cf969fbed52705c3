import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { translateArguments } from '@windrose/migrations'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'
import { type Facts, typeOf, valuesIn } from './facts.ts'
import type { Tour } from './release.ts'

/**
 * Adds the earlier forms that today's program accepts but does not list in its schema or help. They count if the tour uses them:
 * if they did not work, the facts of that step would be lost.
 */
export function addUnlisted(today: Facts, offered: Facts, { files, scenes }: Tour): void {
  const lines = Object.values(scenes).flatMap(({ steps }) => steps.flatMap(({ run, start }) => run ?? start ?? []))
  const commands = lines.map((line) => `windrose ${line} `)
  for (const subject of offered.subjects.filter((one) => one.startsWith('windrose '))) {
    const uses = commands.filter((command) => command.startsWith(`${subject} `))
    for (const [item, traits] of offered.itemsOf(subject)) {
      if (uses.some((use) => use.includes(` ${item} `))) today.add(subject, item, ...traits)
      // A renamed flag has the traits of the flag that it becomes.
      const translated = translateArguments([...subject.split(' ').slice(1), item, 'value'])
      const renamed = 'args' in translated ? today.itemsOf(subject).get(translated.args.at(-2)!) : undefined
      if (item.startsWith('-') && renamed !== undefined) today.add(subject, item, ...renamed)
    }
    for (const use of uses) {
      const [operands = ''] = use.slice(subject.length).split(' -')
      today.add(subject, 'arguments', `${operands.match(/\S+/g)?.length ?? 0}`)
    }
  }
  const used = Object.entries(files)
    .filter(([name]) => name.endsWith('.yaml') && commands.some((command) => command.includes(` ${name} `)))
    .flatMap(([, text]) => [...valuesIn(parse(withoutPlaceholders(text)))])
  for (const [key, traits] of offered.itemsOf('configuration')) {
    const pattern = new RegExp(`^${key.replace(/[.[\]]/g, '\\$&').replaceAll('*', '[^.[]+')}$`)
    const isListed = today.itemsOf('configuration').has(key)
    for (const [path, value] of used) {
      if (pattern.test(path)) today.add('configuration', key, ...(isListed ? [typeOf(value), `=${value}`] : traits))
    }
  }
}

function withoutPlaceholders(text: string): string {
  return text.replace(/^ *\{\{\w+\}\}$/gm, '').replace(/\{\{\w+\}\}/g, '1')
}

/** Adds the earlier metrics that are recording rules now. Prometheus gives those no type. */
export function addRecordingRules(today: Facts, offered: Facts): void {
  const folder = join(ROOT, 'deploy/prometheus')
  const rules = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))
  for (const [, name] of rules.join('\n').matchAll(/^ *- record: (\w+)$/gm)) {
    for (const subject of offered.subjects.filter((one) => one.includes('metrics'))) {
      today.add(subject, name!, ...(offered.itemsOf(subject).get(name!) ?? []))
    }
  }
}
