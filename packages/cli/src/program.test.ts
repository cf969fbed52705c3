import { allCommands, createProgram } from './program.ts'
import { commandPath } from './verbs/define-verb.ts'
import { VERB_GROUPS } from './verbs/groups.ts'

const commands = () => allCommands(createProgram())
const nameOf = (command) => commandPath(command).slice(1).join(' ')
const VERBS = commands().map(nameOf)

function helpOf(verb: string): string {
  const parts: string[] = []
  const command = commands()[VERBS.indexOf(verb)]!
  command.configureOutput({ writeOut: (part) => parts.push(part), getOutHelpWidth: () => 80 }).outputHelp()
  return parts.join('')
}

/** Parses a line of a shell with the real options, and returns the verb that would run. */
function parse(line: string): string | undefined {
  const words = line.replace(/ [|>] .*/, '').match(/"[^"]*"|\S+/g)!
  const ran: string[] = []
  const all = commands()
  for (const command of all) {
    const verb = nameOf(command)
    command.exitOverride().configureOutput({ writeErr: () => undefined })
    if (command.commands.length === 0 || verb === 'demo') command.action(() => void ran.push(verb))
  }
  all[0]!.parse(words.slice(1), { from: 'user' })
  return ran[0]
}

test.each(VERBS)('the help of "windrose %s" has examples, which its options accept', (verb) => {
  const examples = /^Examples?:\n((?: {2}.*\n)+)/m.exec(helpOf(verb))?.[1]?.trim().split(/\n +/) ?? []
  expect(examples).not.toEqual([])
  for (const example of examples) expect(`${parse(example)} `).toMatch(new RegExp(`^${verb}`))
})

test('an example with an unknown option or without an argument would not pass', () => {
  expect(() => parse('windrose status --al')).toThrow('unknown option')
  expect(() => parse('windrose undrain')).toThrow('missing required argument')
})

test('every verb is in one group', () => {
  const grouped = VERB_GROUPS.flatMap(({ verbs }) => verbs.map(({ name }) => name))
  expect([...new Set(grouped)]).toEqual(VERBS.filter((verb) => /^\S+$/.test(verb)))
})

test('no option of a verb hides an argument of the same name in its input', () => {
  const hidden = commands().flatMap(({ registeredArguments, options }) =>
    registeredArguments.filter((argument) => options.some((option) => option.attributeName() === argument.name())),
  )
  expect(hidden).toEqual([])
})

test('the first help lists the verbs under their headings, each in one line of 80 columns', () => {
  const sections = helpOf('').split('\n\n')
  for (const { heading, verbs } of VERB_GROUPS) {
    const rows = sections.find((section) => section.startsWith(heading))!.split('\n')
    expect(rows.slice(1).map((row) => row.trim().split(' ')[0])).toEqual(verbs.map(({ name }) => name))
  }
})

test('every argument and option of every verb is explained', () => {
  const bare = commands().flatMap((command) =>
    [...command.registeredArguments, ...command.options]
      .filter(({ description }) => description === '')
      .map((argument) => `${nameOf(command)}: ${argument.name()}`),
  )
  expect(bare).toEqual([])
})
