import { hash } from 'node:crypto'
import { type Configuration, zoneNamesOf } from '@windrose/config'
import { fieldsOf } from './entries/fields-of.ts'
import type { ReplicationOptions } from './replication-options.ts'

type Zones = Partial<Pick<Configuration, 'zones' | 'transfers'>>

/**
 * Tells the servers of this fleet from others that use the same stores and namespace (H18). With `health.keys`, the keys do that.
 * Without them, two servers are of one fleet if they have a zone in common, or once had.
 *
 * Each beat has a few *marks*, which are fingerprints of zones: a sample of the server's own, then former ones and those of its
 * fleet. Servers take over each other's marks, so none stands between two fleets and repeats to one what the other has said.
 */
export class FleetZones {
  readonly #trust: ReplicationOptions['trust']
  #zones: Zones['zones']
  /** The marks of all present zones, in ascending order. */
  #own: ReadonlySet<string> = new Set()
  #marks: readonly string[]

  /** `saved` are the marks in the state file. */
  constructor(trust: ReplicationOptions['trust'], saved: unknown, configuration: Zones) {
    this.#trust = trust
    this.#marks = readMarks(saved) ?? []
    this.adopt(configuration)
  }

  /** The marks for the beat and the state file. It is the same array until they change. */
  get marks(): readonly string[] {
    return this.#marks
  }

  /** Takes the zones of a configuration. Cheap if only its endpoints have changed. */
  adopt(configuration: Zones): void {
    if (configuration.zones === this.#zones) return
    this.#zones = configuration.zones
    this.#own = new Set([...zoneNamesOf(configuration)].map(markOf).sort())
    this.#setMarks([...this.#sample, ...this.#marks])
  }

  /** Whether the server that has written this body of a beat is of this fleet. If so, its marks are remembered. */
  admit(body: unknown): boolean {
    if (this.#trust?.() !== undefined) return true
    const theirs = readMarks(fieldsOf(body)['zones'])
    // A stored beat may have no marks, and its overrides must not be lost.
    return theirs === undefined || this.#join(theirs)
  }

  get #sample(): readonly string[] {
    return [...this.#own].slice(0, SAMPLED)
  }

  #join(theirs: readonly string[]): boolean {
    if (theirs.length + this.#marks.length === 0) return true
    if (theirs.some((mark) => this.#marks.includes(mark))) {
      this.#setMarks([...this.#marks, ...theirs])
      return true
    }
    const shared = theirs.find((mark) => this.#own.has(mark))
    // The sample lacks this zone, so the other server cannot know yet that it is shared.
    if (shared !== undefined) this.#setMarks([...this.#sample, shared, ...this.#marks, ...theirs])
    return shared !== undefined
  }

  #setMarks(wanted: readonly string[]): void {
    const marks = [...new Set(wanted)].slice(0, MARKS_MAX)
    if (marks.join() !== this.#marks.join()) this.#marks = marks
  }
}

function markOf(zone: string): string {
  return hash('sha256', zone, 'base64url').slice(0, MARK_LENGTH)
}

/** Reads a list of marks. Undefined if the value is no list. Malformed marks are dropped. */
function readMarks(value: unknown): readonly string[] | undefined {
  if (!Array.isArray(value)) return undefined
  return value.slice(0, MARKS_MAX).filter((mark) => typeof mark === 'string' && mark.length === MARK_LENGTH)
}

/** The characters of a mark, which are 48 bits. A fleet with 100,000 zones takes another for its own with a chance of 1 in 90 million. */
const MARK_LENGTH = 8
const SAMPLED = 16
/** The most marks that are kept. There is room for the sample before a change of all zones, and for the one after it. */
const MARKS_MAX = 2 * SAMPLED
