import type { AreaExplanationBody, ExplanationBody } from '@windrose/api'
import { formatName, formatRtype, Rtype } from '@windrose/dns'
import { type AreaMatcher, formatMatcher } from '@windrose/geo'
import { formatAddress, type Prefix } from '@windrose/ip'
import { decidedSites, lastDecided } from '@windrose/messages'
import type { ClientMap } from '@windrose/steering'
import { type ClientQuestion, DatabaseReaders, type ExplainedState, explainQuestion } from '../explain.ts'
import type { AreaMembers } from './area-members.ts'
import { groupClients } from './group-clients.ts'
import { type Portion, splitGroup } from './split-group.ts'

/** A question, and the area whose clients ask it. */
export interface AreaQuestion extends Omit<ClientQuestion, 'client'> {
  readonly area: AreaMatcher
  /** Maximum number of classes to explain. */
  readonly classes: number
}

/**
 * Explains the answers to the clients of an area by client class, the largest class first. A class contains the clients that all
 * involved services send to the same sites, so one network of the class is explained for all of them.
 *
 * Undefined if the question does not fit into a message.
 */
export function explainArea(
  { area, classes, ...question }: AreaQuestion,
  state: ExplainedState,
  clients: AreaMembers,
): AreaExplanationBody | undefined {
  const readers = new DatabaseReaders()
  const isIpv6 = question.qtype === Rtype.AAAA
  const [first, second] = isIpv6 ? (['ipv6', 'ipv4'] as const) : (['ipv4', 'ipv6'] as const)
  let maps: readonly ClientMap[] = []
  let portions: readonly Portion[] = []
  const explainFor = (client: Prefix): ExplanationBody | undefined =>
    explainQuestion({ ...question, client }, state, readers)
  // An answer may lead to further services with other classes, so repeat this until no new service appears.
  for (let known = -1; known < maps.length;) {
    known = maps.length
    const split = groupClients(clients, maps, isIpv6 ? 6 : 4).map((group) => splitGroup(group, explainFor))
    if (split.includes(undefined)) return undefined
    portions = split
      .flatMap((some) => some!)
      .sort((a, b) => b.units[first] - a.units[first] || b.units[second] - a.units[second])
    maps = mapsOf(
      portions.map(({ explanation }) => explanation),
      state,
    )
  }
  const all = { ipv4: sum(portions, 'ipv4'), ipv6: sum(portions, 'ipv6') }
  const explained = portions.map(({ units, explanation }) => ({
    units,
    shares: { ipv4: shareOf(units.ipv4, all.ipv4), ipv6: shareOf(units.ipv6, all.ipv6) },
    explanation,
  }))
  return {
    question: {
      name: formatName(question.qname),
      type: formatRtype(question.qtype),
      client: formatMatcher(area),
      resolver: formatAddress(question.resolver),
    },
    units: all,
    classes: explained.slice(0, classes),
    classesLeftOut: Math.max(0, explained.length - classes),
    parts: listParts(explained, all[first] > 0 ? first : second),
  }
}

function listParts(classes: AreaExplanationBody['classes'], family: 'ipv4' | 'ipv6'): AreaExplanationBody['parts'] {
  const parts = classes.flatMap(({ shares, explanation }) => {
    const last = lastDecided(explanation)
    if (last === undefined || shares[family] === 0) return []
    return { share: shares[family], sites: decidedSites(last).toSorted(), example: explanation.question.client! }
  })
  return Map.groupBy(parts, ({ sites }) => sites.join())
    .values()
    .map((alike) => ({ ...alike[0]!, share: alike.reduce((total, { share }) => total + share, 0) }))
    .toArray()
    .sort((a, b) => b.share - a.share)
}

/** The client maps of all services in the explanations. */
function mapsOf(explanations: readonly ExplanationBody[], { snapshot }: ExplainedState): readonly ClientMap[] {
  const decided = explanations.flatMap((explanation) =>
    explanation.names.flatMap((name) => [name, ...(name.hints ?? [])]),
  )
  const services = new Set(decided.map(({ service }) => service))
  const maps = snapshot.services
    .filter(({ name }) => services.has(name))
    .flatMap(({ clientMap }) => snapshot.maps[clientMap] ?? [])
  return [...new Set(maps)]
}

function sum(groups: readonly Portion[], family: 'ipv4' | 'ipv6'): number {
  return groups.reduce((total, { units }) => total + units[family], 0)
}

function shareOf(part: number, whole: number): number {
  return whole === 0 ? 0 : part / whole
}
