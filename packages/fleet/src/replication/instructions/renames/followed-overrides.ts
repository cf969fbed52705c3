import { isDeepStrictEqual } from 'node:util'
import { isOfPlatform, type Override, overrideOwner, withTarget } from '@windrose/overrides'
import { type OverrideTarget, parseEndpointId } from '@windrose/text'
import { isAlertDrain } from '../alert-versions.ts'
import type { SetView } from '../fleet-set.ts'
import { type AddressedConfiguration, AddressLayout, renamableNames } from './address-layout.ts'
import { type Footprint, findTargets, followsRenames, keepFootprint, takeFootprint } from './footprint.ts'
import { readTrails, type Trail, writeTrails } from './trail-notes.ts'

/**
 * Shows each override under the names that its addresses have in this server's configuration, so that it survives a rename (R6). The entry
 * that servers exchange never changes, and keeps its id. Beside the entries, each server saves and publishes which addresses they have
 * covered.
 */
export class FollowedOverrides implements SetView<Override> {
  readonly #trails = new Map<string, Trail>()
  /** The trails that were last compared with `#layout`, this server's and those of others. */
  #settled = new WeakSet<Trail>()
  readonly #shown = new WeakMap<Override, { readonly trail: Trail; readonly all: readonly Override[] }>()
  /** The ids of the trails, the most important first. */
  #ranking: readonly string[] = []
  #configuration: AddressedConfiguration
  #layout: AddressLayout
  /** The configuration before the last switch, until `update` has followed it. */
  #before: AddressLayout | undefined
  #atStop: AddressLayout | undefined
  /** The addresses of sources that an override waits for. */
  #awaited: ReadonlySet<string> = new Set()
  #isStale = false
  #refreshedAt = Number.NEGATIVE_INFINITY

  /** `savedIds` are the endpoints before the start. They stand in for trails that the state file lacks. */
  constructor(configuration: AddressedConfiguration, savedIds: readonly string[] = []) {
    this.#configuration = configuration
    this.#layout = new AddressLayout(configuration)
    this.#atStop = new AddressLayout(configuration, savedIds)
  }

  /** Switches to another configuration, or to other endpoints in `changed` rows. Returns whether `update` is due at once. */
  adopt(configuration: AddressedConfiguration, changed?: readonly number[]): boolean {
    this.#atStop = undefined
    if (configuration === this.#configuration) return false
    const isAwaited = (row: number): boolean => this.#awaited.has(configuration.endpoints[row]?.endpoint.label ?? '')
    const isDue = changed === undefined || changed.some(isAwaited)
    if (changed === undefined) this.#before = this.#layout
    this.#configuration = configuration
    this.#layout = new AddressLayout(configuration)
    this.#isStale = !isDue
    if (isDue) this.#settled = new WeakSet()
    return isDue
  }

  /** Whether `update` is due. Sources change their lists too often to take new footprints each time. */
  passTime(nowMs: number): boolean {
    if (!this.#isStale || Math.abs(nowMs - this.#refreshedAt) < REFRESH_MS) return false
    this.#isStale = false
    this.#refreshedAt = nowMs
    this.#settled = new WeakSet()
    return true
  }

  update(
    inForce: readonly Override[],
    planned: readonly Override[],
    received: readonly unknown[],
  ): 'moved' | 'noted' | undefined {
    const followed = [
      ...inForce.toSorted((a, b) => priorityOf(a) - priorityOf(b)),
      ...planned.toSorted((a, b) => priorityOf(a) - priorityOf(b) || a.startsAt! - b.startsAt!),
    ].filter(followsRenames)
    this.#ranking = followed.map(({ id }) => id)
    const theirs = followed.length === 0 ? [] : received.map(readTrails)
    let change: 'moved' | 'noted' | undefined
    for (const made of followed) {
      const own = this.#trails.get(made.id)
      const offered = theirs.flatMap((trails) => trails.get(made.id) ?? [])
      // The next version of the drain of alerts has another id, and the target of the first.
      if (own === undefined)
        for (const id of made.alerts?.replaces ?? []) if (this.#trails.has(id)) offered.push(this.#trails.get(id)!)
      const isNews = (trail: Trail): boolean =>
        !this.#settled.has(trail) && (trail === own || trail.renames > own!.renames || !this.#isPlaced(own!))
      if (own !== undefined && ![own, ...offered].some(isNews)) continue
      const next = this.#follow(made, own, offered)
      const isSame = own !== undefined && isDeepStrictEqual(next, own)
      for (const trail of [isSame ? own : next, ...offered]) this.#settled.add(trail)
      if (isSame) continue
      this.#trails.set(made.id, next)
      change = isDeepStrictEqual(targetsOf(next), own ? targetsOf(own) : [made.target]) ? (change ?? 'noted') : 'moved'
    }
    this.#before = undefined
    const ids = new Set(this.#ranking)
    for (const id of this.#trails.keys()) if (!ids.has(id)) this.#trails.delete(id)
    const waiting = [...this.#trails.values()].flatMap(({ footprints }) => footprints.filter(({ heirs }) => heirs))
    this.#awaited = new Set(waiting.flatMap(({ sample }) => sample.map((id) => parseEndpointId(id).endpoint)))
    return change
  }

  show(made: Override): readonly Override[] {
    const trail = this.#trails.get(made.id)
    if (trail === undefined) return [made]
    const known = this.#shown.get(made)
    if (known?.trail === trail) return known.all
    const all = targetsOf(trail).map((target) => withTarget(made, target))
    this.#shown.set(made, { trail, all })
    return all
  }

  /**
   * The trails to save and to publish. The overrides must still fit into their part, so trails may be left out: first those of bookings,
   * the latest first.
   */
  get notes(): object | undefined {
    return writeTrails(new Map(this.#ranking.map((id) => [id, this.#trails.get(id)!])))
  }

  #follow(made: Override, own: Trail | undefined, offered: readonly Trail[]): Trail {
    const layout = this.#layout
    const before = this.#before
    const last =
      own && before ? { ...own, footprints: own.footprints.map((footprint) => retake(footprint, before)) } : own
    const trails = [...(last ? [last] : []), ...offered].sort((a, b) => b.renames - a.renames)
    if (trails.length === 0) {
      const isKnown = layout.has(renamableNames(made.target))
      trails.push({ renames: 0, footprints: [takeFootprint(made.target, (!isKnown && this.#atStop) || layout)] })
    }
    for (const trail of trails) {
      const targets = findTargets(made, trail.footprints, layout)
      if (targets.length === 0) continue
      // Servers with different configurations take each other's trails, and must not count each other up.
      const isRename = (trail === last || this.#atStop !== undefined) && !isDeepStrictEqual(targets, targetsOf(trail))
      const ofSources = new Map(
        trail.footprints.flatMap((footprint) => (footprint.isOfSource ? [[footprint.target, footprint]] : [])),
      )
      const footprints = targets.map((target) =>
        ofSources.has(target) ? retake(ofSources.get(target)!, layout) : takeFootprint(target, layout),
      )
      return { renames: trail.renames + Number(isRename), footprints }
    }
    const { renames, footprints } =
      trails.find((trail) => trail.footprints.some(({ sample }) => sample.length > 0)) ?? trails[0]!
    return { renames, footprints: footprints.map((footprint) => keepFootprint(footprint, layout)) }
  }

  #isPlaced({ footprints }: Trail): boolean {
    return footprints.some((footprint) => !footprint.isLost && footprint.heirs === undefined)
  }
}

/** Takes a footprint again in another layout. A target that has no addresses now keeps those that it had last. */
function retake(footprint: Footprint, layout: AddressLayout): Footprint {
  const fresh = takeFootprint(footprint.target, layout)
  return fresh.sample.length === 0 ? keepFootprint(footprint, layout) : fresh
}

function targetsOf({ footprints }: Trail): readonly OverrideTarget[] {
  return footprints.map(({ target }) => target)
}

function priorityOf(made: Override): number {
  if (overrideOwner(made) === 'hold') return 0
  return isAlertDrain(made) ? 3 : isOfPlatform(made) ? 1 : 2
}

/** For a prediction: the overrides that a server shows in one configuration, as it will show them after a switch to another. */
export function followOverrides(
  shown: readonly Override[],
  from: AddressedConfiguration,
  to: AddressedConfiguration,
): readonly Override[] {
  if (from === to) return shown
  const before = new AddressLayout(from)
  const after = new AddressLayout(to)
  return [...Map.groupBy(shown, ({ id }) => id).values()].flatMap((some) => {
    const made = some[0]!.made ?? some[0]!
    if (!followsRenames(made)) return some
    const footprints = some.map(({ target }) => takeFootprint(target, before))
    const targets = findTargets(made, footprints, after)
    return targets.length === 0 ? some : targets.map((target) => withTarget(made, target))
  })
}

const REFRESH_MS = 30_000
