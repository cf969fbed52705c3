import type { Override } from '@windrose/overrides'
import type { Instruction, TwoPhaseSet } from '@windrose/store'
import * as z from 'zod'
import { goodFields, TIME } from '../entries/foreign-data.ts'
import { type ClockLead, EQUAL_CLOCKS_MS } from './peer-uptimes.ts'

/** When instructions end, by id, on the monotonic clock of the process that started at `start`. */
export interface PublishedEnds {
  readonly start: number
  readonly at: Readonly<Record<string, number>>
}

/** The schema of `PublishedEnds`. */
export const PUBLISHED_ENDS: z.ZodType<PublishedEnds | undefined> = z
  .object({ start: z.number(), at: goodFields(TIME) })
  .optional()
  .catch(undefined)

/**
 * Lets instructions that were given for a duration last that long, whatever the clocks show. Servers tell each other when they end
 * on their monotonic clocks. Where the times in an instruction say otherwise, they are shifted, for this server alone.
 *
 * Nothing of this is saved: a process that starts learns the ends from the others, and until then it trusts the times.
 */
export class Countdowns {
  readonly #monotonicMs: () => number
  readonly #ends = new Map<string, number>()
  /** What was added to the times of an instruction, by id. */
  readonly #shifts = new Map<string, number>()
  /** The time of day less the monotonic time at the last `retime`; NaN if an end has changed since. */
  #epoch = Number.NaN

  constructor(monotonicMs: () => number) {
    this.#monotonicMs = monotonicMs
  }

  /** Starts the countdown of an instruction that this server has just made. */
  start({ id, expiresAt }: Instruction, timeMs: number): void {
    if (expiresAt !== undefined && !this.#ends.has(id)) this.#set(id, this.#monotonicMs() + expiresAt - timeMs)
  }

  /** Takes the ends of another server. A pause or a delay makes an end seem later, so the earliest counts. True if any is new. */
  learn({ at }: PublishedEnds, lead: ClockLead, { made, cleared }: TwoPhaseSet<Instruction>): boolean {
    const earlier = Object.entries(at).filter(
      ([id, end]) =>
        made.has(id) && !cleared.has(id) && end - lead.ms < (this.#ends.get(id) ?? Number.POSITIVE_INFINITY) - STEP_MS,
    )
    for (const [id, end] of earlier) this.#set(id, end - lead.ms)
    return earlier.length > 0
  }

  /** Forgets what the set no longer needs. */
  tidy({ made, cleared }: TwoPhaseSet<Instruction>): void {
    for (const id of this.#ends.keys()) if (!made.has(id) || cleared.has(id)) this.#ends.delete(id)
    for (const id of this.#shifts.keys()) if (!made.has(id)) this.#shifts.delete(id)
  }

  /** The ends to send to other servers; undefined if there are none. */
  published(start: number): PublishedEnds | undefined {
    return this.#ends.size === 0 ? undefined : { start, at: Object.fromEntries(this.#ends) }
  }

  /** The set with all times on this server's clock as it is now; `set` itself if they are. */
  retime<T extends Instruction>(set: TwoPhaseSet<T>, timeMs: number): TwoPhaseSet<T> {
    const epoch = timeMs - this.#monotonicMs()
    if (Math.abs(epoch - this.#epoch) < STEP_MS) return set
    this.#epoch = epoch
    const moved = [...this.#ends].flatMap(([id, end]) => {
      const instruction = set.made.get(id)
      if (instruction?.expiresAt === undefined) return []
      const before = this.#shifts.get(id) ?? 0
      const offMs = Math.round(epoch + end - (instruction.expiresAt - before))
      const shift = Math.abs(offMs) < EQUAL_CLOCKS_MS ? 0 : offMs
      if (Math.abs(shift - before) < STEP_MS) return []
      if (shift === 0) this.#shifts.delete(id)
      else this.#shifts.set(id, shift)
      return [[id, shifted(instruction, shift - before)] as const]
    })
    return moved.length === 0 ? set : { ...set, made: new Map([...set.made, ...moved]) }
  }

  /** An instruction with the times to save and to publish. This server's clock may be the wrong one, so they are not shifted. */
  unshifted<T extends Instruction>(instruction: T): T {
    const shift = this.#shifts.get(instruction.id)
    return shift === undefined ? instruction : shifted(instruction, -shift)
  }

  get hasShifts(): boolean {
    return this.#shifts.size > 0
  }

  /** Takes the shifted times for the true ones from now on, so that they outlast a restart. */
  settle(): void {
    this.#shifts.clear()
  }

  #set(id: string, end: number): void {
    this.#ends.set(id, Math.round(end))
    this.#epoch = Number.NaN
  }
}

/** The smallest shift that is applied. Smaller ones are not worth a new list. */
const STEP_MS = 2000

function shifted<T extends Instruction & Pick<Override, 'alerts'>>(instruction: T, ms: number): T {
  const { createdAt, expiresAt, alerts } = instruction
  // Only overrides are checked for this field.
  const firing = Array.isArray(alerts?.firing) && alerts.firing.map((alert) => ({ ...alert, until: alert?.until + ms }))
  return {
    ...instruction,
    createdAt: createdAt + ms,
    expiresAt: expiresAt! + ms,
    ...(firing && { alerts: { ...alerts, firing } }),
  }
}
