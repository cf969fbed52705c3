import { type Override, type OverrideTarget, printOverrideTarget, splitEndpointId } from '@windrose/health'
import { groupBy, teamOfAuthor } from '@windrose/system'
import { type Layout, type Member, type Names, namesOf } from './layout.ts'

/**
 * What a target covered in one configuration. That is enough to find its addresses in any other one, so it does not matter whether a
 * server has seen the rename, was stopped meanwhile, or has never had the old names. Its size does not grow with the target.
 */
export interface Footprint {
  readonly target: OverrideTarget
  /** The ids of its members, or of `SAMPLE_MAX` of them. */
  readonly sample: readonly string[]
  /** The number of its members. */
  readonly size: number
  /** `Layout.count`. If that has fallen, the addresses may have joined a site, service or pool that existed before. */
  readonly count: number
  /** The other sites, services or pools that had one of these addresses too, as `service/site` with an empty part for what is no name. */
  readonly others?: readonly string[] | undefined
  /** There were too many `others` to list. */
  readonly isCrowded?: boolean | undefined
  /** These steered names tell its service from the `others` if several are renamed at the same time. */
  readonly steered?: string | undefined
  readonly othersSteered?: readonly string[] | undefined
  /** A source listed some of the addresses. They may register under the new name later. */
  readonly isOfSource?: boolean | undefined
  /** The addresses have left the configuration. A service that gets them later is another one. */
  readonly isLost?: boolean | undefined
}

/** A forced "up" stays with its name: where it ends, the checks decide. */
export function followsRenames({ action, target }: Override): boolean {
  const { service, site } = namesOf(target)
  return action !== 'up' && (service ?? site) !== undefined
}

export function takeFootprint(target: OverrideTarget, layout: Layout): Footprint {
  const [names, members] = [namesOf(target), layout.within(target)]
  const length = Math.min(members.length, SAMPLE_MAX)
  const spread = Array.from({ length }, (_, i) => members[Math.floor((i * members.length) / length)]!)
  const [own, isInScope] = [unitOf(names, names), layout.matcher(scopeOf(target))]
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
  const othersSteered = [...others].flatMap((unit) => layout.steeredName(splitEndpointId(unit).service) ?? [])
  return {
    target,
    sample: sample.map(({ id }) => id),
    size: members.length,
    count: layout.count(names),
    ...(others.size > 0 && !isCrowded && { others: [...others], othersSteered }),
    ...(isCrowded && exclusive.length === 0 && { isCrowded }),
    ...(steered !== undefined && { steered }),
    ...(sample.some(({ isOfSource }) => isOfSource) && { isOfSource: true }),
  }
}

/**
 * The targets that the footprints of an override have in a layout: those that have their addresses, or else those that still have
 * their names. Empty if there are neither.
 */
export function findTargets(
  made: Override,
  footprints: readonly Footprint[],
  layout: Layout,
): readonly OverrideTarget[] {
  const found = footprints.flatMap((footprint) => {
    const moved = findMoved(made, footprint, layout)
    return moved.length > 0 || !exists(footprint, layout) ? moved : footprint.target
  })
  // The way back from a split or a merge ends at the target that the operator has named.
  const isWithinMade = layout.matcher(made.target)
  const isBack = (target: OverrideTarget): boolean => {
    const members = layout.within(target)
    return members.length > 0 && members.every(isWithinMade)
  }
  const hasMoved = found.some((target) => footprints.every((footprint) => footprint.target !== target))
  if (hasMoved && found.every(isBack)) return [made.target]
  return [...new Map(found.map((target) => [printOverrideTarget(target), target])).values()]
}

/** An endpoint that has left its pool may be found by the footprint of another server. */
function exists({ target }: Footprint, layout: Layout): boolean {
  return target.kind === 'endpoint' ? layout.within(target).length > 0 : layout.has(namesOf(target))
}

/** Where the addresses are now. Empty if the target still has one of them, or if they are gone. */
function findMoved(made: Override, footprint: Footprint, layout: Layout): readonly OverrideTarget[] {
  const { target, sample, size } = footprint
  const hasOne = (some: OverrideTarget): boolean => {
    const [matches, { service }] = [layout.matcher(some), namesOf(some)]
    return sample.some((id) => layout.holders(splitEndpointId(id).endpoint, service).some(matches))
  }
  if (hasOne(target)) return []
  if (footprint.isLost) return hasOne(made.target) ? [made.target] : []
  const names = namesOf(target)
  const isRenamed = !layout.has(names) && layout.count(names) >= footprint.count
  // An address that a source has given up is most often another machine when it comes again.
  if (footprint.isOfSource && !isRenamed) return []
  const successors = sample.flatMap((id) => findSuccessors(id, made, footprint, layout))
  const groups = [...groupBy(successors, (member) => unitOf(member, names)).values()]
  const most = groups.reduce((max, { length }) => Math.max(max, length), 0)
  const isSampled = sample.length < size
  return groups.flatMap((members): readonly OverrideTarget[] => {
    const whole = withNames(target, members[0]!)
    const share = (members.length * size) / sample.length / layout.within(whole).length
    const isWhole = share >= (isSampled ? SAMPLED_SHARE : 1) || (members.length === most && (isRenamed || isSampled))
    // The addresses have joined others, which nobody has drained.
    return isWhole
      ? [whole]
      : members.map(({ service, site, endpoint }) => ({ kind: 'endpoint', service, site, endpoint }))
  })
}

/** The members that an endpoint has become. There are several only if nothing tells them apart. */
function findSuccessors(id: string, made: Override, footprint: Footprint, layout: Layout): readonly Member[] {
  const { target, others = [], othersSteered = [], steered, isCrowded } = footprint
  const [was, names, team] = [splitEndpointId(id), namesOf(target), teamOfAuthor(made.author)]
  const isInScope = layout.matcher(scopeOf(target))
  const isNew = (member: Member): boolean => isInScope(member) && !others.includes(unitOf(member, names))
  const ofService = layout.holders(was.endpoint, was.service).filter(isNew)
  if (ofService.length > 0 || layout.isHost(was.service)) return ofService
  const sharers = new Set(others.map((unit) => splitEndpointId(unit).service))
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

/** The site, service or pool of a member, whichever `names` are one of. */
function unitOf({ service, site }: Names, names: Names): string {
  return `${names.service === undefined ? '' : service}/${names.site === undefined ? '' : site}`
}

function withNames(target: OverrideTarget, { service, site }: Pick<Member, 'service' | 'site'>): OverrideTarget {
  const names = namesOf(target)
  return { ...target, ...(names.service !== undefined && { service }), ...(names.site !== undefined && { site }) }
}

/** All that a target could cover under other names: its team and its patterns stay. */
function scopeOf(target: OverrideTarget): OverrideTarget {
  return withNames(target, { service: '*', site: '*' })
}

const SAMPLE_MAX = 32
const OTHERS_MAX = 32
/** A sample only estimates the share. */
const SAMPLED_SHARE = 0.75
