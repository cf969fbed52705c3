import type { Argument, Command, Option } from 'commander'

/**
 * Completes the last of the words after `windrose`, from the definitions of the verbs. The first line of the result is `files` if
 * the shell shall offer file names. Else it is `words`, and each further line is a candidate, perhaps with a tab and a description.
 */
export function complete(program: Command, typed: readonly string[]): string {
  const words = joinBrokenWords(typed)
  const current = words.at(-1) ?? ''
  const { command, operands, pending } = readLine(program, words.slice(0, -1))
  const help = command.createHelp()
  if (pending !== undefined) return valuesOf(pending, current)
  const [, flag, value] = /^(--[^=]+)=(.*)$/.exec(current) ?? []
  if (flag !== undefined) return valuesOf(optionOf(command, flag), value!, `${flag}=`)
  if (current.startsWith('-')) {
    const options = help.visibleOptions(command).map(({ long, description }) => `${long}\t${description}`)
    return candidates(options, current)
  }
  const verbs = help.visibleCommands(command).map((verb) => `${verb.name()}\t${help.subcommandDescription(verb)}`)
  if (verbs.length > 0) return candidates(operands === 0 ? verbs : [], current)
  const last = command.registeredArguments.at(-1)
  return valuesOf(command.registeredArguments[operands] ?? (last?.variadic ? last : undefined), current)
}

/** Bash passes `--type=A` and `127.0.0.1:53` as three words each. */
function joinBrokenWords(typed: readonly string[]): readonly string[] {
  const words: string[] = []
  for (const [i, word] of typed.entries()) {
    if (word === '=') words.push(...(i === typed.length - 1 ? [''] : []))
    else if (i > 0 && (/^:+$/.test(word) || /^:+$/.test(typed[i - 1]!))) words.push(`${words.pop() ?? ''}${word}`)
    else words.push(word)
  }
  return words
}

interface Line {
  command: Command
  /** How many arguments the verb has so far. */
  operands: number
  /** The option whose value comes next. */
  pending: Option | undefined
}

function readLine(program: Command, words: readonly string[]): Line {
  const line: Line = { command: program, operands: 0, pending: undefined }
  for (const word of words[0] === 'help' ? words.slice(1) : words) {
    const verb = line.command.commands.find((command) => command.name() === word)
    if (line.pending !== undefined) line.pending = undefined
    else if (word.startsWith('-')) {
      const option = optionOf(line.command, word)
      line.pending = option?.required ? option : undefined
    } else if (verb !== undefined && line.operands === 0) line.command = verb
    else line.operands++
  }
  return line
}

function optionOf({ options }: Command, flag: string): Option | undefined {
  return options.find(({ long, short }) => long === flag || short === flag)
}

/** A value is a path if its placeholder says so. */
function valuesOf(taker: Option | Argument | undefined, current: string, prefix = ''): string {
  const placeholder = taker !== undefined && 'flags' in taker ? /<(.*)>/.exec(taker.flags)?.[1] : taker?.name()
  if (/^(file|dir|path)\b/.test(placeholder ?? '')) return 'files'
  const choices = (taker?.argChoices ?? []).map((choice) => prefix + choice)
  return candidates(choices, prefix + current)
}

function candidates(lines: readonly string[], current: string): string {
  return ['words', ...lines.filter((line) => line.startsWith(current))].join('\n')
}
