import type { Problem } from '@windrose/dns'
import type * as z from 'zod'
import { nameSchema, textSchema } from '../schema/name.ts'
import { nsidSchema } from '../schema/server.ts'
import type { Settings } from '../schema/settings.ts'

type Environment = Readonly<Record<string, string | undefined>>

interface Variable {
  readonly schema: z.ZodType<string>
  readonly apply: (settings: Settings, value: string) => Settings
}

/** Settings that differ by machine while all machines share one configuration. `compileListen` reads the variable of `listen`. */
const VARIABLES: Readonly<Record<string, Variable>> = {
  WINDROSE_STATE_DIR: { schema: textSchema, apply: (settings, value) => ({ ...settings, state_dir: value }) },
  WINDROSE_VANTAGE: {
    schema: nameSchema,
    apply: (settings, value) => ({ ...settings, health: { ...settings.health, vantage: value } }),
  },
  WINDROSE_NAME: {
    schema: nameSchema,
    apply: (settings, value) => ({ ...settings, health: { ...settings.health, name: value } }),
  },
  WINDROSE_NSID: {
    schema: nsidSchema,
    apply: (settings, value) => ({ ...settings, server: { ...settings.server, nsid: value } }),
  },
  WINDROSE_METRICS: {
    schema: textSchema,
    apply: (settings, value) => ({ ...settings, control: { ...settings.control, metrics: value } }),
  },
}

/** Replaces settings of the file by those of the environment. An empty variable is ignored. */
export function withMachineSettings(settings: Settings, env: Environment, problems: Problem[]): Settings {
  return Object.entries(VARIABLES).reduce((before, [name, { schema, apply }]) => {
    const text = env[name]?.trim() ?? ''
    if (text === '') return before
    const read = schema.safeParse(text)
    if (read.success) return apply(before, read.data)
    const [message = '', hint] = read.error.issues[0]!.message.split('\n')
    const position = { file: name, line: 1, column: 1 }
    problems.push({ severity: 'error', position, message, ...(hint === undefined ? {} : { hint }), sourceLine: text })
    return before
  }, settings)
}
