import { resolve } from 'node:path'
import { Draft } from '../draft.ts'
import { readSource, type SourceValue } from '../source-value.ts'

/** Reads each file once. A file may be looked at without being imported, so its mistakes are reported only when it is used. */
export class YamlFiles {
  readonly #draft: Draft
  readonly #known = new Map<string, { readonly root: SourceValue | undefined; readonly notes: Draft }>()

  constructor(draft: Draft) {
    this.#draft = draft
  }

  peek(path: string): SourceValue | undefined {
    const key = resolve(path)
    if (!this.#known.has(key)) {
      const notes = new Draft()
      this.#known.set(key, { root: readSource(notes, path, { numeral: readNumeral, includes: true }), notes })
    }
    return this.#known.get(key)!.root
  }

  /** Returns what `read` makes of a file, and reports the mistakes in it and in the files that it includes. */
  use<T>(path: string, read: (root: SourceValue) => T): T | undefined {
    const root = this.peek(path)
    const result = root && read(root)
    const { findings } = this.#known.get(resolve(path))!.notes
    for (const { position, message, hint } of findings) this.#draft.leaveOut(position, message, hint)
    return result
  }
}

/** What octoDNS makes of a scalar that begins like a number. It reads YAML 1.1: `010` is 8, `1:30` is 90, and `12e4` is a text. */
export function readNumeral(written: string): string {
  const digits = written.replaceAll('_', '')
  if (/^0[0-7_]*[0-7]$/.test(written)) return String(BigInt(`0o${digits}`))
  if (/^[1-9][\d_]*$/.test(written) || /^(0x[\da-fA-F]+|0b[01]+)$/.test(digits)) return String(BigInt(digits))
  // With more parts it is an IPv6 address.
  if (/^[1-9]\d*(:[0-5]?\d){1,2}$/.test(written)) {
    return String(written.split(':').reduce((sum, part) => sum * 60 + Number(part), 0))
  }
  if (!/^\d[\d_]*\.[\d_]*$/.test(written)) return written
  return Number.isInteger(Number(digits)) ? `${Number(digits)}.0` : String(Number(digits))
}
