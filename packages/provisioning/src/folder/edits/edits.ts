import { existsSync, readFileSync, statSync } from 'node:fs'
import { octetsOfText, readDocument } from '@windrose/config'
import { decodeKeepingOctets, describeFileError, replaceFileSync } from '@windrose/system'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { findUnreadable, formatUnreadable, lineComments } from '@windrose/text'

/** Changes to several files. Nothing is written before all have been worked out, so a file that cannot be read changes no other. */
export class FileEdits {
  readonly #texts = new Map<string, { readonly text: string; readonly secretLike?: string }>()

  get files(): readonly string[] {
    return [...this.#texts.keys()]
  }

  /** The new text of one of `files`. */
  textOf(file: string): string {
    return this.#texts.get(file)!.text
  }

  /** Does nothing if the file does not exist, or if `edit` returns the same text. */
  change(file: string, edit: (text: string) => string): void {
    if (!existsSync(file)) return
    const before = readToEdit(file)
    const text = edit(before)
    if (text !== before) this.#texts.set(file, { text })
  }

  /** Adds or replaces a file. */
  set(file: string, text: string): void {
    this.#texts.set(file, { text })
  }

  /** Adds a file that only the owner of the file `like` can read. */
  addSecret(file: string, text: string, like: string): void {
    this.#texts.set(file, { text, secretLike: like })
  }

  write(): void {
    for (const [file, { text, secretLike }] of this.#texts) {
      try {
        const like = secretLike === undefined ? undefined : { ...statSync(secretLike), mode: 0o600 }
        replaceFileSync(file, octetsOfText(text), like)
      } catch (error) {
        throw new CommandFailure(`cannot write ${file}: ${describeFileError(error)}`)
      }
    }
  }
}

/** The text of a file that is written back with `octetsOfText`: the octets of its records and comments stay, also if they are not UTF-8. */
export function readToEdit(file: string): string {
  try {
    const text = decodeKeepingOctets(readFileSync(file))
    const found = findUnreadable(text, lineComments(/[#;]/))
    if (found !== undefined) throw new Error(formatUnreadable(found))
    return text
  } catch (error) {
    throw new CommandFailure(`cannot read ${file}: ${describeFileError(error)}`)
  }
}

/** The keys of the files of `init` that the verbs of a fleet look at. `windrose check` judges their values. */
export interface WrittenSettings {
  readonly include?: unknown
  readonly geo?: { readonly networks?: unknown }
  readonly server?: {
    readonly nsid?: unknown
    readonly check_delegation?: unknown
    readonly proxy_protocol?: { readonly listen?: unknown }
  }
  readonly listen?: readonly string[]
  readonly notify?: unknown
  readonly revisions?: unknown
  readonly state_dir?: unknown
  readonly control?: { readonly tokens?: string; readonly cert_file?: string; readonly key_file?: string }
  readonly health?: {
    readonly signing_key?: string
    readonly vantage?: string
    readonly name?: string
    readonly vantages?: Readonly<Record<string, object | null>>
    readonly stores?: readonly (
      | string
      | ({ readonly url: string } & {
          readonly [Key in 'username' | 'password_file' | 'cert_file' | 'key_file']?: string
        })
    )[]
  }
  readonly sites?: object
  readonly services?: Readonly<Record<string, { readonly pools?: object } | null>>
  readonly zones?: Readonly<
    Record<string, { readonly records?: unknown; readonly templates?: Readonly<Record<string, string>> } | null>
  >
}

/** Parses a file of `init`, within the limits of the configuration. Throws a CommandFailure. */
export function parseSettings(file: string, text: string = readTextFile(file)): WrittenSettings {
  const { document, problems } = readDocument(file, text)
  if (document !== undefined && problems.length === 0) return document.value ?? {}
  const { message, position } = problems[0]!
  throw new CommandFailure(`${file}: ${message}, at line ${position.line}. Correct it first; nothing has changed`)
}

/** The URLs of the stores in a server's settings. */
export function storeUrlsOf({ health }: WrittenSettings): readonly string[] {
  return (Array.isArray(health?.stores) ? health.stores : []).map((store) => store?.url ?? store)
}

/** Whether a server takes revisions. If not, its own fleet settings are those in force, and other tools deploy them. */
export function takesRevisions({ revisions }: WrittenSettings): boolean {
  return revisions === 'on' || revisions === true
}
