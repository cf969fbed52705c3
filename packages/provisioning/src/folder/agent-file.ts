import { agentAt, machineOf, machineUserOf } from './member.ts'
import type { NewFile } from './write-new-files.ts'

/* The file that gives an agent its options. systemd reads it as an EnvironmentFile. */

/** The name of an agent's options file, in its folder and in /etc/default. */
export const AGENT_FILE = 'windrose-agent'

/** Formats an agent's options file. `variables` are further lines. */
export function formatAgentFile(options: string, variables: readonly string[] = []): string {
  return [`# For /etc/default/${AGENT_FILE}`, ...variables, `OPTIONS="${options}"`, ''].join('\n')
}

/** The options of `windrose agent`, whose files are in `folder`. */
export function agentOptions(vantage: string, stores: readonly string[], folder: string): string {
  const shared = [...stores.map((url) => `--store ${url}`), `--ca-file ${folder}/ca.crt --keys ${folder}/fleet.yaml`]
  return withIdentity(shared.join(' '), vantage, folder)
}

/** Replaces the options that say who an agent is. */
export function withIdentity(options: string, vantage: string, folder: string): string {
  const agent = agentAt(vantage)
  const own = Object.entries({
    vantage,
    name: agent.name,
    username: machineUserOf(machineOf(agent)),
    'password-file': `${folder}/redis.password`,
    'signing-key': `${folder}/fleet.key`,
  })
  const others = own.reduce((text, [name]) => withoutOption(text, name), options)
  // `fleet distrust` expects a space behind each store.
  const [first, ...rest] = own.map(([name, value]) => `--${name} ${value}`)
  return [first, others, ...rest].join(' ')
}

const OPTIONS = /^[ \t]*OPTIONS=(?:"([^"]*)"|'([^']*)'|(.*))/gm

/** The options in force, which are empty if there are none, and the lines that set other variables. */
export function readAgentFile(text: string): { readonly options: string; readonly variables: readonly string[] } {
  const active = text.replaceAll(/^[ \t]*[#;].*/gm, '').replaceAll(/\\\r?\n/g, '')
  const [, ...forms] = [...active.matchAll(OPTIONS)].at(-1) ?? []
  const lines = active.replaceAll(OPTIONS, '').split(/\r?\n/)
  return {
    options: forms.join('').trim().replaceAll(/\s+/g, ' '),
    variables: lines.filter((line) => line.trim() !== ''),
  }
}

/** The values of an option, such as `store`. */
export function optionValues(options: string, name: string): string[] {
  return options
    .matchAll(patternOf(name))
    .map(([, value]) => value!)
    .toArray()
}

/** An agent's options without one of them. */
export function withoutOption(options: string, name: string): string {
  return options.replaceAll(patternOf(name), '').trim()
}

function patternOf(name: string): RegExp {
  return new RegExp(`(?:^| )--${name}[= ](\\S+)`, 'g')
}

/** An agent's options file, to be written into its folder. */
export function agentFile(vantage: string, text: string): NewFile {
  return { path: `${machineOf(agentAt(vantage))}/${AGENT_FILE}`, text }
}
