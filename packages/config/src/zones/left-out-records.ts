import { type FileRr, isMadeBySigner, isWildcard, type Problem, printName, Rtype } from '@windrose/dns'

/** Leaves out the records of a valid zone that windrose cannot serve, and warns once of each kind. */
export class LeftOutRecords {
  readonly warnings: Problem[] = []
  readonly #isSigned: boolean
  readonly #isTransferred: boolean

  constructor({ isSigned, isTransferred }: { readonly isSigned: boolean; readonly isTransferred: boolean }) {
    this.#isSigned = isSigned
    this.#isTransferred = isTransferred
  }

  takes(record: FileRr): boolean {
    const { rtype, owner } = record
    if (rtype === Rtype.NS && this.#isTransferred && isWildcard(owner)) {
      const message = `the NS records of ${printName(owner)} are left out: a wildcard cannot delegate (RFC 4592 section 4.2)`
      return this.#warn(record, message, 'delegate each name separately')
    }
    // A file that is signed, in a zone without keys, is refused by the checks: its owner can choose.
    if (!isMadeBySigner(rtype) || !(this.#isSigned || this.#isTransferred)) return false
    if (!this.#isSigned) {
      const message =
        'the primary signs the zone, but it is served unsigned: with a DS record in the parent, validating resolvers refuse it'
      return this.#warn(record, message, 'have windrose sign with the same keys: "windrose keys dnssec import"')
    }
    if (this.#isTransferred) return true
    const message =
      'the file is signed: windrose makes its own signatures, but serves its DNSKEY, CDS and CDNSKEY records'
    return this.#warn(record, message, 'before the next rollover, take the file as it was before signing')
  }

  #warn({ position }: FileRr, message: string, hint: string): true {
    if (!this.warnings.some((known) => known.hint === hint)) {
      this.warnings.push({ severity: 'warning', position, message, hint })
    }
    return true
  }
}
