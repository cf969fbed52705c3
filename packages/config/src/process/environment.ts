import type { Problem } from '@windrose/text'
import * as z from 'zod'
import { issueTexts } from '../schema/findings.ts'
import { nameSchema, textSchema } from '../schema/name.ts'
import { nsidSchema, serverSchema } from '../schema/server.ts'
import type { Settings } from '../schema/settings.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** Reads a text, and gives the change that it makes to the settings. */
type Variable = z.ZodType<(settings: Settings) => Settings>

function inSection<Section extends 'health' | 'server' | 'control', Key extends keyof Settings[Section]>(
  section: Section,
  key: Key,
  schema: z.ZodType<Settings[Section][Key]>,
): Variable {
  return schema.transform((value) => (settings) => ({ ...settings, [section]: { ...settings[section], [key]: value } }))
}

const { stop_delay, udp_threads } = serverSchema.unwrap().shape

/** Settings that differ by machine while all machines share one configuration. `compileListen` reads the variable of `listen`. */
const VARIABLES: Readonly<Record<string, Variable>> = {
  WINDROSE_STATE_DIR: textSchema.transform((value) => (settings: Settings) => ({ ...settings, state_dir: value })),
  WINDROSE_VANTAGE: inSection('health', 'vantage', nameSchema),
  WINDROSE_NAME: inSection('health', 'name', nameSchema),
  WINDROSE_NSID: inSection('server', 'nsid', nsidSchema),
  WINDROSE_STOP_DELAY: inSection('server', 'stop_delay', stop_delay),
  WINDROSE_UDP_THREADS: inSection('server', 'udp_threads', z.preprocess(Number, udp_threads)),
  WINDROSE_METRICS: inSection('control', 'metrics', textSchema),
}

/** Replaces settings of the file by those of the environment. An empty variable is ignored. */
export function withMachineSettings(settings: Settings, env: Environment, problems: Problem[]): Settings {
  return Object.entries(VARIABLES).reduce((before, [name, schema]) => {
    const text = env[name]?.trim() ?? ''
    if (text === '') return before
    const read = schema.safeParse(text)
    if (read.success) return read.data(before)
    const { message, hint } = issueTexts(read.error.issues[0]!)
    const position = { file: name, line: 1, column: 1 }
    problems.push({ severity: 'error', position, message, ...(hint === undefined ? {} : { hint }), sourceLine: text })
    return before
  }, settings)
}
