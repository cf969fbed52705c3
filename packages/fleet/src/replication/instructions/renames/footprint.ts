import { type Override, overrideOwner } from '@windrose/overrides'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget, type OverrideTarget, parseEndpointId, serviceOfId } from '@windrose/text'
import { type AddressLayout, type PoolMember, renamableNames, unitOf } from './address-layout.ts'
import { digestHas, type SetDigest, setDigest } from './digest.ts'

/**
 * The addresses that an override's target covered in one configuration. That is enough to find them in any other one, so it does not matter
 * whether a server has seen the rename, was stopped meanwhile, or has never had the old names.
 */
export interface Footprint {
  readonly target: OverrideTarget
  /** The ids of its members, or of `SAMPLE_MAX` from the configuration and as many from sources. */
  readonly sample: readonly string[]
  /** The addresses of all its members, if the sample lacks some. */
  readonly covered?: SetDigest | undefined
  /** `AddressLayout.digest` of the last layout that it was compared with. Without it, every address counts as one that has served. */
  readonly known?: SetDigest | undefined
  /** The other sites, services or pools that had one of these addresses too, as `service/site` with an empty part for what is no name. */
  readonly others?: readonly string[] | undefined
  /** Whether there were too many `others` to list. */
  readonly isCrowded?: boolean | undefined
  /** These steered names tell its service from the `others` if several are renamed at the same time. */
  readonly steered?: string | undefined
  readonly othersSteered?: readonly string[] | undefined
  /** Whether a source listed some of the addresses. They may register under the new name later. */
  readonly isOfSource?: boolean | undefined
  /** The sites, services and pools that came with the change that removed its name. Its addresses may register only there. */
  readonly heirs?: SetDigest | undefined
  /** Whether the addresses have left the configuration. A service that gets them later is another one. */
  readonly isLost?: boolean | undefined
}

/** Whether an override follows its addresses to new names. A forced "up" stays with its name: where it ends, the checks decide. */
export function followsRenames({ action, target }: Override): boolean {
  const { service, site } = renamableNames(target)
  return action !== 'up' && (service ?? site) !== undefined
}

/** Records which addresses an override's target covers in a configuration. */
export function takeFootprint(target: OverrideTarget, layout: AddressLayout): Footprint {
  const names = renamableNames(target)
  const members = layout.within(target)
  const spread = [false, true].flatMap((kind) => sampleOf(members.filter(({ isOfSource }) => isOfSource === kind)))
  const own = unitOf(names, names)
  const isInScope = layout.matcher(scopeOf(target))
  const others = new Set<string>()
  const exclusive = spread.filter(({ endpoint }) => {
    let isShared = false
    for (const holder of layout.holders(endpoint)) {
      if (unitOf(holder, names) === own || !isInScope(holder)) continue
      isShared = true
      if (others.add(unitOf(holder, names)).size > OTHERS_MAX) break
    }
    return !isShared
  })
  const isCrowded = others.size > OTHERS_MAX
  const sample = isCrowded && exclusive.length > 0 ? exclusive : spread
  const steered = others.size === 0 ? undefined : layout.steeredName(names.service ?? '')
  const othersSteered = [...others].flatMap((unit) => layout.steeredName(serviceOfId(unit)) ?? [])
  return {
    target,
    sample: sample.map(({ id }) => id),
    ...(sample.length < members.length && { covered: setDigest(members.map(({ endpoint }) => endpoint)) }),
    ...(layout.digest !== undefined && { known: layout.digest }),
    ...(others.size > 0 && !isCrowded && { others: [...others], othersSteered }),
    ...(isCrowded && exclusive.length === 0 && { isCrowded }),
    ...(steered !== undefined && { steered }),
    ...(sample.some(({ isOfSource }) => isOfSource) && { isOfSource: true }),
  }
}

function sampleOf(members: readonly PoolMember[]): readonly PoolMember[] {
  const length = Math.min(members.length, SAMPLE_MAX)
  return Array.from({ length }, (_, i) => members[Math.floor((i * members.length) / length)]!)
}

/**
 * Returns the footprint to keep while a configuration lacks its addresses. The first configuration without its name decides where they may
 * still appear.
 */
export function keepFootprint(footprint: Footprint, layout: AddressLayout): Footprint {
  const { known: _, heirs: __, isLost, ...rest } = footprint
  const kept = { ...rest, ...(layout.digest !== undefined && { known: layout.digest }) }
  if (footprint.isOfSource && layout.has(renamableNames(footprint.target))) return kept
  const heirs = footprint.isOfSource && !isLost ? heirsOf(footprint, layout) : ''
  return heirs === '' ? { ...kept, isLost: true } : { ...kept, heirs }
}

function heirsOf({ target, heirs, known }: Footprint, layout: AddressLayout): SetDigest {
  return heirs ?? (known === undefined || layout.has(renamableNames(target)) ? '' : layout.unitsSince(known))
}

/**
 * Returns the targets that an override has in a configuration, by the addresses that it covered before: those that still have their names,
 * and those that their addresses were renamed to. Empty if there are neither.
 */
export function findTargets(
  made: Override,
  footprints: readonly Footprint[],
  layout: AddressLayout,
): readonly OverrideTarget[] {
  const sampled = new Set(footprints.flatMap(({ sample }) => sample.map((id) => parseEndpointId(id).endpoint)))
  const digests = footprints.flatMap(({ covered }) => covered ?? [])
  const wasCovered = ({ endpoint }: PoolMember): boolean =>
    sampled.has(endpoint) || digests.some((covered) => digestHas(covered, endpoint))
  const known = footprints[0]?.known
  /** Whether a target has no address that has served, and that nobody has drained. */
  const isFree = (target: OverrideTarget): boolean =>
    layout
      .within(target)
      .every((member) => wasCovered(member) || (known !== undefined && !digestHas(known, member.endpoint)))
  const narrow = (target: OverrideTarget): readonly OverrideTarget[] =>
    isFree(target)
      ? [target]
      : layout
          .within(target)
          .filter(wasCovered)
          .map(({ service, site, endpoint }) => ({ kind: 'endpoint', service, site, endpoint }))
  const found = footprints.flatMap((footprint) => {
    const moved = findMoved(made, footprint, layout).flatMap(narrow)
    if (!exists(footprint, layout)) return moved
    // After a swap, the old name of a held pool has the machines with the current data.
    const staying = moved.length > 0 && overrideOwner(made) === 'hold' ? narrow(footprint.target) : [footprint.target]
    return [...staying, ...moved]
  })
  // The way back from a split or a merge ends at the target that the operator has named.
  const isWithinMade = layout.matcher(made.target)
  const isBack = (target: OverrideTarget): boolean => {
    const members = layout.within(target)
    return members.length > 0 && members.every(isWithinMade)
  }
  const former = new Set(footprints.map(({ target }) => target))
  const hasMoved = found.some((target) => !former.has(target))
  if (hasMoved && found.every(isBack) && isFree(made.target)) return [made.target]
  return [...new Map(found.map((target) => [formatOverrideTarget(target), target])).values()]
}

/** An endpoint that has left its pool may be found by the footprint of another server. */
function exists({ target }: Footprint, layout: AddressLayout): boolean {
  return target.kind === 'endpoint' ? layout.within(target).length > 0 : layout.has(renamableNames(target))
}

/** Where the addresses are now. Empty if the target still has a configured one, or if they are gone or have moved without a rename. */
function findMoved(made: Override, footprint: Footprint, layout: AddressLayout): readonly OverrideTarget[] {
  const { target, sample } = footprint
  const keptBy = (some: OverrideTarget): readonly PoolMember[] => {
    const matches = layout.matcher(some)
    const { service } = renamableNames(some)
    return sample.flatMap((id) => layout.holders(parseEndpointId(id).endpoint, service).filter(matches))
  }
  const kept = keptBy(target)
  if (kept.some(({ isOfSource }) => !isOfSource || !footprint.isOfSource)) return []
  if (footprint.isLost) return kept.length === 0 && keptBy(made.target).length > 0 ? [made.target] : []
  const names = renamableNames(target)
  const isWithinMade = layout.matcher(made.target)
  const heirs = footprint.isOfSource ? heirsOf(footprint, layout) : undefined
  // An address that a source has given up is most often another machine when it comes again.
  const mayFollow = (member: PoolMember): boolean =>
    heirs === undefined || (!member.isOfSource && footprint.heirs === undefined)
      ? overrideOwner(made) === 'hold' || isWithinMade(member) || hasAddedName(member, footprint, layout)
      : digestHas(heirs, unitOf(member, names))
  const successors = sample.flatMap((id) => findSuccessors(id, made, footprint, layout)).filter(mayFollow)
  const units = [...Map.groupBy(successors, (member) => unitOf(member, names)).values()]
  return units.map(([member]) => withNames(target, member!))
}

/** An address that moves to a site, service or pool that was there before may be a floating one, which another machine has now. */
function hasAddedName(member: PoolMember, { target, known }: Footprint, layout: AddressLayout): boolean {
  if (known === undefined) return !layout.has(renamableNames(target))
  // A digest lacks the hosts of templates.
  return !digestHas(
    known,
    unitOf(member, layout.isHost(member.service) ? { site: member.site } : renamableNames(target)),
  )
}

/** The members that an endpoint has become. There are several only if nothing tells them apart. */
function findSuccessors(
  id: string,
  made: Override,
  footprint: Footprint,
  layout: AddressLayout,
): readonly PoolMember[] {
  const { target, others = [], othersSteered = [], steered, isCrowded } = footprint
  const was = parseEndpointId(id)
  const names = renamableNames(target)
  const team = teamOfAuthor(made.author)
  const isInScope = layout.matcher(scopeOf(target))
  const isNew = (member: PoolMember): boolean => isInScope(member) && !others.includes(unitOf(member, names))
  const ofService = layout.holders(was.endpoint, was.service).filter(isNew)
  if (ofService.length > 0 || layout.isHost(was.service)) return ofService
  const sharers = new Set(others.map((unit) => serviceOfId(unit)))
  const rest = layout
    .holders(was.endpoint)
    .filter(({ service }) => !sharers.has(service) && (team === undefined || layout.teamOf(service) === team))
    .filter(isNew)
  const ofName = rest.filter(({ service }) => steered !== undefined && layout.steeredName(service) === steered)
  if (ofName.length > 0 || isCrowded) return ofName
  const unclaimed = rest.filter(({ service }) => !othersSteered.includes(layout.steeredName(service) ?? ''))
  const ofSite = unclaimed.filter(({ site }) => site === was.site)
  return ofSite.length > 0 ? ofSite : unclaimed
}

function withNames(target: OverrideTarget, { service, site }: Pick<PoolMember, 'service' | 'site'>): OverrideTarget {
  const names = renamableNames(target)
  return { ...target, ...(names.service !== undefined && { service }), ...(names.site !== undefined && { site }) }
}

/** All that a target could cover under other names: its team and its patterns stay. */
function scopeOf(target: OverrideTarget): OverrideTarget {
  return withNames(target, { service: '*', site: '*' })
}

const SAMPLE_MAX = 32
const OTHERS_MAX = 32
