import type { AreaExplanationBody } from '@windrose/api'
import type { MapSpec } from '@windrose/geo'
import { Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { compareStates, type PresentState, type WhatIfRefusal } from '../compare-states.ts'
import { areaMembers } from './area-members.ts'
import { type AreaQuestion, explainArea } from './explain-area.ts'

/** Explains the answers to the clients of an area in a given state. */
export async function runExplainArea(
  present: PresentState,
  question: AreaQuestion,
  geographies: Geographies = new Geographies(realMachine),
): Promise<AreaExplanationBody | WhatIfRefusal> {
  const { configuration, geography } = present.compiled
  const states = await compareStates(present, undefined, undefined, geographies)
  if (!('before' in states)) return states
  const places = geographies.places(configuration.geo.databases, [askingFor(question)])
  if ('refusal' in places) return places
  const state = { snapshot: states.before.snapshot, configuration, geography }
  const explanation = explainArea(question, state, areaMembers(places.map, question.area))
  return explanation ?? { problem: 'this question does not fit into a DNS message' }
}

/** A map specification that separates the clients of the area from all others. */
function askingFor({ area }: AreaQuestion): MapSpec {
  return { sites: [], preferred: 0, rules: [], areas: [[{ of: area, area: 1 }]] }
}
