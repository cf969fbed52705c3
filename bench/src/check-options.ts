import { SHAPES } from './commands/shapes.ts'

/** The options of the command line that can be wrong. */
interface Options extends Readonly<Record<(typeof NUMBERS)[number], string>> {
  readonly only?: string
  readonly shapes?: string
  readonly against?: string
  readonly write: boolean
}

export const NUMBERS = ['rounds', 'slice', 'soak', 'changes'] as const

/** Returns why the benchmark refuses these options, if it does. */
export function checkOptions(options: Options, suites: readonly string[]): string | undefined {
  if (options.write && options.against !== undefined)
    return 'cannot use --write with --against: the pages show only this version. Leave out one of them'
  const unknown = options.only?.split(',').filter((name) => !suites.includes(name)) ?? []
  if (unknown.length > 0) return `there is no suite "${unknown.join('", "')}"`
  const shape = options.shapes?.split(',').find((name) => !Object.hasOwn(SHAPES, name))
  if (shape !== undefined) return `there is no shape "${shape}": expected ${Object.keys(SHAPES).join(', ')}`
  const wrong = NUMBERS.find((key) => !(Number(options[key]) >= 1))
  return wrong === undefined ? undefined : `invalid --${wrong} "${options[wrong]}": expected a number of at least 1`
}
