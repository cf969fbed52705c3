import type { Address } from './address.ts'
import { maskAddress, type Prefix } from './prefix.ts'

/** The client of a question, and the time. */
export interface CodedClient {
  /** The time in epoch milliseconds; codes have a resolution of one second. */
  readonly at: number
  /** The client's network, at most a /24 or /56: a code shows where somebody is, not who it is. */
  readonly prefix: Prefix
  /** Whether this is the resolver's prefix, because it sent no client subnet. */
  readonly isResolver: boolean
}

/** Formats a few letters and digits that a user can read out on the phone: `K7QM-2XW9-T4FA`. */
export function formatClientCode({ at, prefix, isResolver }: CodedClient): string {
  const { address, length } = prefix
  const isIpv6 = address.length === 16
  const octets = maskAddress(address, Math.min(length, isIpv6 ? 56 : 24)).subarray(0, isIpv6 ? 7 : 3)
  const bits = new Bits()
  bits.add((isIpv6 ? 2 : 0) + (isResolver ? 1 : 0), 2)
  bits.add(Math.max(0, Math.floor((at - BEGIN_MS) / STEP_MS)), 29)
  for (const octet of octets) bits.add(octet, 8)
  const digits = bits.digits()
  const letters = [...digits, checkDigit(digits)].map((digit) => DIGITS[digit]!).join('')
  return letters.replace(/....(?=.)/g, '$&-')
}

/** Reads a client code. Undefined if the text is not a code or has a wrong letter. Case, spaces and hyphens do not matter. */
export function readClientCode(text: string): CodedClient | undefined {
  const letters = text.toUpperCase().replace(/[\s-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1')
  const digits = [...letters].map((letter) => DIGITS.indexOf(letter))
  const check = digits.pop()
  if (digits.includes(-1) || check !== checkDigit(digits)) return undefined
  const bits = new Bits(digits)
  const kind = bits.take(2)
  const isIpv6 = kind >= 2
  if (digits.length !== (isIpv6 ? 18 : 11)) return undefined
  const at = BEGIN_MS + bits.take(29) * STEP_MS
  const length = isIpv6 ? 56 : 24
  const address: Address = new Uint8Array(isIpv6 ? 16 : 4)
  for (let i = 0; i < length / 8; i++) address[i] = bits.take(8)
  return { at, prefix: { address, length }, isResolver: kind % 2 === 1 }
}

/** The epoch of the codes, 2026-01-01: 29 bits of seconds are enough until 2043. */
const BEGIN_MS = 1_767_225_600_000
const STEP_MS = 1000
/** Crockford's base 32, without letters that look or sound alike. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** Detects one wrong digit, and most swaps of two adjacent digits. */
function checkDigit(digits: readonly number[]): number {
  return digits.reduce((sum, digit, i) => sum + digit * (2 * i + 1), 0) % 32
}

/** Bits in groups of five, the highest first. */
class Bits {
  readonly #bits: number[]

  constructor(digits: readonly number[] = []) {
    this.#bits = digits.flatMap((digit) => [4, 3, 2, 1, 0].map((bit) => (digit >> bit) & 1))
  }

  add(value: number, width: number): void {
    for (let bit = width - 1; bit >= 0; bit--) this.#bits.push(Math.floor(value / 2 ** bit) % 2)
  }

  take(width: number): number {
    return this.#bits.splice(0, width).reduce((value, bit) => value * 2 + bit, 0)
  }

  digits(): readonly number[] {
    const count = Math.ceil(this.#bits.length / 5)
    return Array.from({ length: count }, (_, i) =>
      [0, 1, 2, 3, 4].reduce((digit, bit) => digit * 2 + (this.#bits[i * 5 + bit] ?? 0), 0),
    )
  }
}
