import type { Draft } from '../draft.ts'
import type { SourceValue } from '../source-value.ts'

/** The TTL of octoDNS for records without one, in seconds. */
export const DEFAULT_TTL = 3600

/** The settings of a YamlProvider. `env/NAME` and `env/NAME/DEFAULT` come from the environment, as in octodns/secret/environ.py. */
export class ProviderSettings {
  readonly #view: SourceValue

  constructor(view: SourceValue) {
    this.#view = view
  }

  get file(): string {
    return this.#view.position.file
  }

  /** The `default_ttl` in seconds; undefined if it is missing or invalid. */
  get ttl(): number | undefined {
    const text = this.text('default_ttl')?.trim() ?? ''
    return /^\d+(\.\d*)?$/.test(text) ? Math.floor(Number(text)) : undefined
  }

  text(key: string): string | undefined {
    const { name, fallback } = this.#variable(key)
    return name === undefined ? this.#view.textAt(key) : (environment(name) ?? fallback)
  }

  /** Reads a switch. A variable gives a number or a text, and to Python even the text "false" is true. */
  flag(key: string): boolean {
    return this.#view.flagAt(key) ?? Number(this.text(key) ?? 0) !== 0
  }

  /** Reports the settings that may have another value where octoDNS runs. */
  report(draft: Draft): void {
    for (const [key, { position }] of this.#view.entries.filter(([name]) => READ_KEYS.includes(name))) {
      const { name, fallback } = this.#variable(key)
      const isUnset = name !== undefined && environment(name) === undefined
      const hint = 'import with the variables that octoDNS runs with'
      if (isUnset && fallback === undefined) draft.leaveOut(position, `${key}: the variable ${name} is not set`, hint)
      else if (key === 'default_ttl' && this.ttl === undefined) {
        draft.change(position, `${key}: not a number; records without "ttl" get ${DEFAULT_TTL} s`, 'give it in seconds')
      } else if (isUnset) draft.toDo(position, `${key}: the variable ${name} is not set, so it is "${fallback}"`, hint)
    }
  }

  #variable(key: string): { readonly name?: string; readonly fallback?: string } {
    return /^env\/(?<name>[^/]*)(?:\/(?<fallback>.*))?$/s.exec(this.#view.textAt(key) ?? '')?.groups ?? {}
  }
}

function environment(name: string): string | undefined {
  return Object.hasOwn(process.env, name) ? process.env[name] : undefined
}

/** The settings that decide which records a zone has. */
const READ_KEYS = [
  'default_ttl',
  'directory',
  'disable_zonefile',
  'extension',
  'populate_should_replace',
  'shared_filename',
  'split_extension',
]
