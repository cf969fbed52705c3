import type { AreaExplanationBody, ExplanationBody } from '@windrose/api'
import { printName, printRtype } from '@windrose/dns'
import { type AreaMatcher, printMatcher } from '@windrose/geo'
import { printAddress } from '@windrose/ip'
import type { ClientMap } from '@windrose/steering'
import { type ClientQuestion, DatabaseReaders, type ExplainedState, explainQuestion } from '../explain.ts'
import type { AreaMembers } from './area-members.ts'
import { type ClientGroup, groupClients } from './group-clients.ts'

/** A question, and the area whose clients ask it. */
export interface AreaQuestion extends Omit<ClientQuestion, 'client'> {
  readonly area: AreaMatcher
  /** Maximum number of classes to explain. */
  readonly classes: number
}

/**
 * Explains the answers to the clients of an area by client class, the largest class first. A class contains the clients that all
 * involved services treat alike, so one network of the class is explained for all of them. Exception: if an answer is picked by
 * client, the picked one is valid for that network alone.
 *
 * Undefined if the question does not fit into a message.
 */
export function explainArea(
  { area, classes, ...question }: AreaQuestion,
  state: ExplainedState,
  clients: AreaMembers,
): AreaExplanationBody | undefined {
  const readers = new DatabaseReaders()
  let maps: readonly ClientMap[] = []
  let groups: readonly ClientGroup[] = []
  let explanations: readonly (ExplanationBody | undefined)[] = []
  // An answer may lead to further services with other classes, so repeat this until no new service appears.
  for (let known = -1; known < maps.length;) {
    known = maps.length
    groups = groupClients(clients, maps)
    explanations = groups.map(({ example }) => explainQuestion({ ...question, client: example }, state, readers))
    maps = mapsOf(explanations, state)
  }
  const all = { ipv4: sum(groups, 'ipv4'), ipv6: sum(groups, 'ipv6') }
  const explained = groups.slice(0, classes).map((group, i) => ({
    units: group.units,
    shares: { ipv4: shareOf(group.units.ipv4, all.ipv4), ipv6: shareOf(group.units.ipv6, all.ipv6) },
    explanation: explanations[i],
  }))
  if (explanations.includes(undefined)) return undefined
  return {
    question: {
      name: printName(question.qname),
      type: printRtype(question.qtype),
      client: printMatcher(area),
      resolver: printAddress(question.resolver),
    },
    units: all,
    classes: explained.map((group) => ({ ...group, explanation: group.explanation! })),
    classesLeftOut: groups.length - explained.length,
  }
}

/** The client maps of all services in the explanations. */
function mapsOf(
  explanations: readonly (ExplanationBody | undefined)[],
  { snapshot }: ExplainedState,
): readonly ClientMap[] {
  const decided = explanations.flatMap((explanation) =>
    (explanation?.names ?? []).flatMap((name) => [name, ...(name.hints ?? [])]),
  )
  const services = new Set(decided.map(({ service }) => service))
  const maps = snapshot.services
    .filter(({ name }) => services.has(name))
    .flatMap(({ clientMap }) => snapshot.maps[clientMap] ?? [])
  return [...new Set(maps)]
}

function sum(groups: readonly ClientGroup[], family: 'ipv4' | 'ipv6'): number {
  return groups.reduce((total, { units }) => total + units[family], 0)
}

function shareOf(part: number, whole: number): number {
  return whole === 0 ? 0 : part / whole
}
