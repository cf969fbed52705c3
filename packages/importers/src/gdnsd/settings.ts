import type { Draft } from '../draft.ts'
import type { Vscf, VscfEntry, VscfHash } from './vscf.ts'

/** Reads the keys of a hash one by one. Keys in later hashes override those in earlier ones, which are inherited. */
export class GdnsdSettings {
  readonly #draft: Draft
  /** The entries that were not read yet, in the order of the file. */
  readonly rest: Map<string, VscfEntry>

  constructor(draft: Draft, ...hashes: readonly (Vscf | undefined)[]) {
    this.#draft = draft
    this.rest = new Map(hashes.flatMap((hash) => [...asVscfHash(hash)]))
  }

  take(key: string): VscfEntry | undefined {
    const entry = this.rest.get(key)
    this.rest.delete(key)
    return entry
  }

  hash(key: string): VscfHash {
    return asVscfHash(this.take(key)?.value)
  }

  /** A list of texts. A single text counts as a list. */
  list(key: string): readonly string[] | undefined {
    const entry = this.take(key)
    return entry && asVscfTexts(entry.value)
  }

  text(key: string): string | undefined {
    return this.list(key)?.[0]
  }

  number(key: string): number | undefined {
    const entry = this.take(key)
    if (entry === undefined) return undefined
    const number = typeof entry.value === 'string' && entry.value !== '' ? Number(entry.value) : Number.NaN
    if (number >= 0) return number
    return this.#draft.leaveOut(entry.position, `${quoteEntry(entry)}: expected a number`, 'correct it in the source')
  }

  flag(key: string): boolean {
    return this.text(key)?.toLowerCase() === 'true'
  }
}

/** The value if it is a hash, otherwise an empty one. */
export function asVscfHash(value: Vscf | undefined): VscfHash {
  return value instanceof Map ? (value as VscfHash) : new Map()
}

/** The texts of a value. A single text counts as a list of one. */
export function asVscfTexts(value: Vscf): readonly string[] {
  return (Array.isArray(value) ? value : [value]).filter((item) => typeof item === 'string')
}

/** Formats an entry for findings, such as `up_thresh => 20`. */
export function quoteEntry({ key, value }: VscfEntry): string {
  if (typeof value === 'string') return `${key} => ${value.slice(0, 60)}`
  return `${key} => ${value instanceof Map ? '{...}' : `[${asVscfTexts(value).join(', ').slice(0, 60)}]`}`
}
