import { createProgram } from '../program.ts'
import { allCommands, pathOf } from './arrange-help.ts'
import { EXAMPLES } from './examples.ts'
import { GROUPS } from './groups.ts'

const commands = () => allCommands(createProgram(() => undefined))
const VERBS = commands().map((command) => pathOf(command).join(' '))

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
    const verb = pathOf(command).join(' ')
    command.exitOverride().configureOutput({ writeErr: () => undefined })
    if (verb in EXAMPLES) command.action(() => void ran.push(verb))
  }
  // The hooks of the real program prepare for the real actions.
  for (const command of all) Object.assign(command, { _lifeCycleHooks: {} })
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

test('every verb is in one group, and groups and examples name only verbs that exist', () => {
  expect(Object.values(GROUPS).flat().sort()).toEqual(VERBS.filter((verb) => /^\S+$/.test(verb)).sort())
  expect(Object.keys(EXAMPLES).filter((verb) => !VERBS.includes(verb))).toEqual([])
})

test('the first help lists the verbs under their headings, each in one line of 80 columns', () => {
  const sections = helpOf('').split('\n\n')
  for (const [heading, verbs] of Object.entries(GROUPS)) {
    const rows = sections.find((section) => section.startsWith(heading))!.split('\n')
    expect(rows.slice(1).map((row) => row.trim().split(' ')[0])).toEqual(verbs)
  }
})

test('every argument and option of every verb is explained', () => {
  const bare = commands().flatMap((command) =>
    [...command.registeredArguments, ...command.options]
      .filter(({ description }) => description === '')
      .map((one) => `${pathOf(command).join(' ')}: ${one.name()}`),
  )
  expect(bare).toEqual([])
})
