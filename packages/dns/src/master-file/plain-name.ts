import { isWithin, LABEL_OCTETS_MAX, NAME_OCTETS_MAX, type Name } from '../name.ts'

/** Reads names of letters, digits, `-`, `_` and `*` without making objects. A name is valid until the next one is read. */
export class PlainName {
  /** The offset after the name that was read last. */
  end = 0
  hasDots = false
  readonly #octets = new Uint8Array(NAME_OCTETS_MAX + 1)
  /** The first octets, by their number. */
  readonly #views: Name[] = []

  /** Undefined if the word at `start` is anything else, or may lack its final dot. */
  read(text: string, start: number, origin: Name): Name | undefined {
    const octets = this.#octets
    let length = 1
    let label = 0
    let at = start
    for (; at < text.length && length <= NAME_OCTETS_MAX; at++) {
      const code = text.charCodeAt(at)
      if (code !== DOT) {
        if (code >= IS_PLAIN.length || IS_PLAIN[code] === 0) break
        octets[length++] = code
        continue
      }
      const size = length - 1 - label
      if (size === 0 || size > LABEL_OCTETS_MAX) return undefined
      octets[label] = size
      label = length++
    }
    const size = length - 1 - label
    const whole = size === 0 ? length : length + origin.length
    if (at === start || size > LABEL_OCTETS_MAX || whole > NAME_OCTETS_MAX) return undefined
    octets[label] = size
    this.end = at
    this.hasDots = label > 0
    if (this.hasDots && size > 0) {
      octets[length] = 0
      if (isWithin(this.#first(length + 1), origin)) return undefined
    }
    for (let i = length; i < whole; i++) octets[i] = origin[i - length]!
    return this.#first(whole)
  }

  #first(length: number): Name {
    this.#views[length] ??= this.#octets.subarray(0, length)
    return this.#views[length]
  }
}

const DOT = 0x2e
const IS_PLAIN = Uint8Array.from({ length: 128 }, (_, code) => Number(/[\w*-]/.test(String.fromCharCode(code))))
