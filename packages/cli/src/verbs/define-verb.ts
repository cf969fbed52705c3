import { allowProgress, ExitCode, endProgress, progress } from '@windrose/terminal'
import { Argument, type Command, Option } from 'commander'

/** An argument or an option. One that has only a help text is written as that text. */
export interface Parameter {
  readonly help: string
  /** The name of an argument in the input, if its placeholder is no identifier. Also that of a `--no-NAME` without a twin. */
  readonly as?: string
  /** The words of this last argument count only after `--`, so that a stray word is never taken for one of them. */
  readonly afterDashes?: true
  readonly choices?: readonly string[]
  readonly default?: unknown
  /** Reads a value, or throws an InvalidArgumentError. A repeated option gets the result so far as `before`. */
  readonly parse?: (text: string, before: never) => unknown
  readonly required?: true
  /** The environment variable that has the value if the option is not given. */
  readonly env?: string
  /** A variable with alternatives to the value of `env`. Only if that value is used, the input has its text as `fallbacks`. */
  readonly fallbackEnv?: string
  /** The options that must not be given with this one, by their names in the input. */
  readonly conflicts?: readonly string[]
  /** With this option the verb shows no line of progress. */
  readonly progress?: false
}

/** By their form in the help, and in its order: `<site>`, `[file...]`, `--dry-run`, `-c, --config <file>`. */
type Parameters = Readonly<Record<string, string | Parameter>>

interface Declaration {
  readonly name: string
  /** The line in a list of verbs. Default: the description. */
  readonly summary?: string
  readonly description: string
  readonly arguments?: Parameters
  readonly options?: Parameters
  /** The words after the verb. The help also shows the first example of each of `verbs`. A test parses all of them. */
  readonly examples?: readonly string[]
  /** For a verb that asks questions, or runs until it is stopped. */
  readonly progress?: false
}

/** Does the work of a verb. Returns the exit code, or nothing for success; throws a CommandFailure. */
// biome-ignore lint/suspicious/noConfusingVoidType: most verbs return nothing
type Action<Input> = (input: Input) => ExitCode | void | Promise<ExitCode | void>

/** Imports the code of a verb when the verb is called, so that no command waits for the code of another. */
export type VerbLoader<V extends Declaration> = (input: InputOf<V>) => Promise<Action<InputOf<V>>>

/** A verb of the command. It has an action, or verbs below it (`list` in `windrose override list`), or both. */
export type Verb = Declaration &
  (
    | { readonly load: (input: never) => Promise<Action<never>>; readonly verbs?: readonly Verb[] }
    | { readonly load?: never; readonly verbs: readonly Verb[] }
  )

/** A heading of `windrose --help`, and its verbs in their order. */
export interface VerbGroup {
  readonly heading: string
  readonly verbs: readonly Verb[]
}

/** What the action of a verb gets: the arguments and options, with `--dry-run` as `dryRun`. */
export type InputOf<V extends Declaration> = Values<V['arguments'] & {}> & Values<V['options'] & {}>

/** Declares a verb. Its action takes `InputOf<typeof THE_VERB>`. */
export function defineVerb<const V extends Declaration>(declaration: V): V {
  return declaration
}

/** Gives a verb its action: `runs(DRILL, async () => (await import(FILE)).drill)`. */
export function runs<V extends Declaration>(declaration: V, load: NoInfer<VerbLoader<V>>): Verb {
  return { ...declaration, load }
}

type Values<P> = string extends keyof P
  ? unknown
  : {
      readonly [Form in keyof P as IsSet<Form, P[Form]> extends true ? NameOf<Form, P[Form]> : never]: ValueOf<P, Form>
    } & {
      readonly [Form in keyof P as IsSet<Form, P[Form]> extends true ? never : NameOf<Form, P[Form]>]?: ValueOf<P, Form>
    }

type IsSet<Form, P> = Form extends `<${string}` | `[${string}...]`
  ? true
  : P extends { required: true } | { default: NonNullable<unknown> }
    ? true
    : false

type NameOf<Form, P> = P extends { as: infer Name extends string }
  ? Name
  : Form extends `--no-${string}`
    ? never
    : `${Form & string} ` extends `${string}--${infer Name} ${string}` | `<${infer Name}> ` | `[${infer Name}] `
      ? CamelCase<Name>
      : never

type CamelCase<Text> = Text extends `${infer Head}-${infer Rest}`
  ? `${Head}${Capitalize<CamelCase<Rest>>}`
  : Text & string

/** An option that has a twin `--no-NAME` may also be false. */
type ValueOf<P, Form extends keyof P> =
  Parsed<Form, P[Form]> | (`--no-${NameOf<Form, P[Form]>}` extends keyof P ? false : never)

type Parsed<Form, P> = P extends { parse: (...args: never) => infer Value }
  ? Value
  : Form extends `${string}...${string}`
    ? readonly Word<P>[]
    : Form extends `${string}${'>' | ']'}`
      ? Word<P>
      : boolean

type Word<P> = P extends { choices: readonly (infer Choice)[] } ? Choice : string

/** Adds a verb and those below it to a command. The exit code of an action is passed to `exit`. */
export function addVerb(parent: Command, verb: Verb, exit: (code: ExitCode) => void): Command {
  const command = parent.command(verb.name).description(verb.description)
  if (verb.summary !== undefined) command.summary(verb.summary)
  for (const inner of verb.verbs ?? []) addVerb(command, inner, exit)
  const argumentNames = entriesOf(verb.arguments).map(([form, parameter]) => {
    const argument = withValues(new Argument(form, parameter.help), parameter)
    command.addArgument(argument)
    return parameter.as ?? argument.name()
  })
  const withoutProgress = entriesOf(verb.options).flatMap(([form, parameter]) => {
    const option = withValues(new Option(form, parameter.help), parameter)
    if (parameter.env !== undefined) option.env(parameter.env)
    command.addOption(
      option.makeOptionMandatory(parameter.required ?? false).conflicts([...(parameter.conflicts ?? [])]),
    )
    return parameter.progress === false ? option.attributeName() : []
  })
  const needsDashes = entriesOf(verb.arguments).some(([, { afterDashes }]) => afterDashes)
  if (needsDashes) command.usage(command.usage().replace(/\[(\S+)$/, '[-- $1'))
  const { load } = verb
  if (load === undefined) return command
  return command.action(async () => {
    if (needsDashes) requireDashes(command)
    const options = command.opts()
    const operands = Object.fromEntries(argumentNames.map((name, i) => [name, command.processedArgs[i]]))
    const input = { ...options, ...operands, ...fallbacksOf(verb, command) } as never
    if (verb.progress !== false && !withoutProgress.some((name) => options[name])) {
      allowProgress()
      progress(`running ${commandPath(command).join(' ')}`)
    }
    const action = await load(input)
    exit((await action(input)) ?? ExitCode.done)
    endProgress()
  })
}

function requireDashes(command: Command): void {
  // Commander drops the dashes from `args`, and does not declare the field that has all words.
  const { rawArgs: given } = command.parent as Command & { readonly rawArgs: readonly string[] }
  const words: readonly string[] = command.processedArgs.at(-1)
  const behind = given.includes('--') ? given.length - given.indexOf('--') - 1 : undefined
  if (behind === 0) command.error('error: expected a command after "--"')
  if (words.length > 0 && words.length !== behind)
    command.error(`error: too many arguments for '${command.name()}'. Write "--" before a command.`)
}

function fallbacksOf(verb: Verb, command: Command): { readonly fallbacks?: string | undefined } {
  for (const [form, { fallbackEnv }] of entriesOf(verb.options)) {
    if (fallbackEnv !== undefined && command.getOptionValueSource(new Option(form).attributeName()) === 'env') {
      return { fallbacks: process.env[fallbackEnv] }
    }
  }
  return {}
}

function entriesOf(parameters: Parameters = {}): readonly (readonly [string, Parameter])[] {
  return Object.entries(parameters).map(([form, parameter]) => [
    form,
    typeof parameter === 'string' ? { help: parameter } : parameter,
  ])
}

function withValues<T extends Argument | Option>(taker: T, { choices, default: value, parse }: Parameter): T {
  if (choices !== undefined) taker.choices(choices)
  if (value !== undefined) taker.default(value)
  if (parse !== undefined) taker.parseArg = parse as NonNullable<T['parseArg']>
  return taker
}

/** The words before the arguments, such as `windrose keys dnssec list`. */
export function commandPath(command: Command): readonly string[] {
  return [...(command.parent === null ? [] : commandPath(command.parent)), command.name()]
}
