import { guardOf } from '@windrose/fleet'
import * as z from 'zod'
import { type FailureTimer, recallTimer, stepTimer } from './failure-timer.ts'
import type { ClientGroup, GroupReading, ServiceReading } from './read-answers.ts'

/** Clients whose answers fail, or have failed a moment ago. */
export interface FailingGroup {
  readonly service: string
  readonly group: GroupReading
  readonly timer: FailureTimer
  /** Whether they have had a passing address before. Otherwise nobody is paged (EA6). */
  readonly wasServed: boolean
}

interface Saved {
  /** The names of services, by family and view. */
  readonly served: Readonly<Record<string, readonly string[]>>
  /** `failedMs`, by service and group. */
  readonly timers: Readonly<Record<string, number>>
}

const isSaved = guardOf<Saved>(
  z.object({ served: z.record(z.string(), z.array(z.string())), timers: z.record(z.string(), z.number().min(0)) }),
)

/** Times the failures of all clients, and remembers which of them have ever had a passing address. */
export class FailingClients {
  all: readonly FailingGroup[] = []
  /** Fences are left out, because the clients behind a new fence are no new clients. */
  readonly #served: Map<string, Set<string>>
  #timers: ReadonlyMap<string, FailureTimer>
  #excused: ReadonlySet<string> = new Set()
  #firing: ReadonlySet<string> = new Set()
  #hasUnsaved = false

  constructor(saved: unknown) {
    const { served, timers }: Saved = isSaved(saved) ? saved : { served: {}, timers: {} }
    this.#served = new Map(Object.entries(served).map(([key, names]) => [key, new Set(names)]))
    this.#timers = new Map(Object.entries(timers).map(([key, failedMs]) => [key, recallTimer(failedMs)]))
  }

  /**
   * Advances the timers. `changed` are the services with a new reading, or without one any more. At the first step, they are all services.
   * The `excused` ones are not timed.
   */
  step(
    readings: ReadonlyMap<string, ServiceReading>,
    changed: Iterable<string>,
    elapsedMs: number,
    excused: ReadonlySet<string> = new Set(),
  ): void {
    const all = [] as FailingGroup[]
    const timers = new Map<string, FailureTimer>()
    const timed = Map.groupBy(this.all, ({ service }) => service)
    for (const service of new Set([...timed.keys(), ...changed, ...this.#excused])) {
      for (const [name, group] of listGroups(readings.get(service), timed.get(service))) {
        const served = this.#servedLike(group)
        if (group.state === 'passing' || group.failure?.wasReached) this.#add(served, service)
        const key = `${service} ${name}`
        const before = this.#timers.get(key)
        const timer = excused.has(service) ? undefined : stepTimer(before, group, elapsedMs)
        this.#hasUnsaved ||= savedMs(timer) !== savedMs(before)
        if (timer === undefined) continue
        timers.set(key, timer)
        all.push({ service, group, timer, wasServed: served.has(service) })
      }
    }
    this.all = all
    this.#timers = timers
    this.#firing = new Set(
      all.flatMap((failing) => (failing.timer.isFiring ? `${failing.service} ${clientsKey(failing.group)}` : [])),
    )
    this.#excused = excused
  }

  hasServed(service: string): boolean {
    return this.#served.values().some((names) => names.has(service))
  }

  wasServed(service: string, group: ClientGroup): boolean {
    return this.#servedLike(group).has(service)
  }

  isFiring(service: string, group: ClientGroup): boolean {
    return this.#firing.size > 0 && this.#firing.has(`${service} ${clientsKey(group)}`)
  }

  /**
   * Follows a new configuration. Call it for each new configuration. `moves` are the services that have taken over a name, with its
   * clients.
   */
  adopt(names: ReadonlySet<string>, moves: readonly { readonly from: string; readonly to: string }[]): void {
    for (const served of this.#served.values()) {
      for (const { from, to } of moves) if (served.has(from)) this.#add(served, to)
      for (const name of served) if (!names.has(name)) this.#hasUnsaved = served.delete(name)
    }
  }

  /** What the next process needs; undefined if it has not changed since the last call. */
  takeUnsaved(): Saved | undefined {
    if (!this.#hasUnsaved) return undefined
    this.#hasUnsaved = false
    const timers = [...this.#timers].map(([key, timer]) => [key, savedMs(timer)] as const)
    return {
      served: Object.fromEntries(this.#served.entries().map(([key, names]) => [key, [...names]])),
      timers: Object.fromEntries(timers.filter(([, ms]) => ms > 0)),
    }
  }

  #servedLike({ family, viewer = '' }: ClientGroup): Set<string> {
    const key = `${family} ${viewer}`
    return this.#served.get(key) ?? this.#served.set(key, new Set()).get(key)!
  }

  #add(served: Set<string>, service: string): void {
    this.#hasUnsaved ||= !served.has(service)
    served.add(service)
  }
}

/** By name. A reading has pinned clients only while they fail, so those with a timer take the state of their whole group. */
function listGroups(
  reading: ServiceReading | undefined,
  timed: readonly FailingGroup[] = [],
): ReadonlyMap<string, GroupReading> {
  const groups = new Map(reading?.groups.map((group) => [`${clientsKey(group)} ${group.pinnedTo ?? ''}`, group]))
  for (const { group } of timed) {
    const { pinnedTo = '' } = group
    const whole = groups.get(`${clientsKey(group)} `)
    const name = `${clientsKey(group)} ${pinnedTo}`
    if (whole !== undefined && !groups.has(name)) groups.set(name, { ...whole, pinnedTo })
  }
  return groups
}

/** A key for a group of clients. It is equal for a group and its pinned parts. */
export function clientsKey({ family, viewer = '', area = '' }: ClientGroup): string {
  return `${family} ${viewer} ${area}`
}

/**
 * The time of a timer as it is saved. Rounding spares the disk the short failures. A recalled timer is one step short, so it never fires on
 * results from before the start.
 */
function savedMs(timer: FailureTimer | undefined): number {
  if (timer?.state === 'recalled') return timer.failedMs
  return Math.max(0, Math.floor((timer?.failedMs ?? 0) / STEP_MS) - 1) * STEP_MS
}

const STEP_MS = 5000
