import type { Instruction } from '@windrose/store'
import type { OverrideTarget } from '@windrose/text'

/** A state that an operator forces, with author, reason and expiry. */
export interface Override extends Instruction {
  readonly target: OverrideTarget
  /** `drain`: answered only if nothing else is up. `down`: never answered. `up`: answered whatever the checks report. */
  readonly action: 'drain' | 'down' | 'up'
  /** The clients that a partial drain moves, as a whole percentage from 1 to 99. */
  readonly percent?: number
  /** The drain of a site is a drill: any server clears it when another site is in trouble. */
  readonly drill?: boolean
  /** For the drain of a deploy: what was wrong before it began. */
  readonly deploy?: BeforeDeploy
  /** The services whose outage is announced: while the override is in force, their failing answers page nobody. */
  readonly outage?: readonly string[]
  /** The alerts that hold this drain, if any do. */
  readonly alerts?: DrainAlerts
  readonly reason: string
  /** The override belongs to the team that this names (`teamOfAuthor`), or else to the platform. */
  readonly author: string
  /** The entry that servers exchange and store. It is set only where a server shows the override under the new names of its addresses. */
  readonly made?: Override
}

/** What was wrong in the target of a deploy before it began. */
interface BeforeDeploy {
  /** The pools and the endpoints of sources that did not work, and the machines that their pools left out. */
  readonly sick: readonly string[]
  /** By pool: the percentage of its probes that failed. */
  readonly failing?: Readonly<Record<string, number>>
}

/** The alerts that hold a drain. An override never changes, so the drain is replaced by its next version whenever they change. */
export interface DrainAlerts {
  readonly version: number
  /** The ids of the versions that were in force before. */
  readonly replaces: readonly string[]
  readonly firing: readonly FiringAlert[]
  /** The alerts of the version before that have been resolved. */
  readonly resolved: readonly FiringAlert[]
}

/** An alert that holds a drain. Times are in epoch milliseconds. */
export interface FiringAlert {
  /** A hash of the caller, the target and the labels. */
  readonly key: string
  /** When it began to fire, by the clock of its sender. */
  readonly start: number
  /** The version that it joined. An alert that fires again after its end may have the same start. */
  readonly joined: number
  /** The last end of this alert that was known when it joined, if that was not before its start. */
  readonly after?: number | undefined
  /** It holds the drain until then, unless it is repeated. */
  readonly until: number
  readonly name: string
}

/** The team that owns a service; undefined for the platform. */
export type TeamOf = (service: string) => string | undefined

/** The services whose outage one of these overrides announces. */
export function announcedOutages(overrides: readonly Override[]): ReadonlySet<string> {
  return new Set(overrides.flatMap(({ outage = [] }) => outage))
}
