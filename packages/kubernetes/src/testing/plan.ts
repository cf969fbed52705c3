import { readObject } from '../objects.ts'
import { outcomeOf } from '../outcome.ts'
import { planLists } from '../plan-lists.ts'

/** The lists with addresses, and the Events, for manifests by kind. EndpointSlices are watched in the namespace shop. */
export function plan(byKind, resolved = {}, refused = {}) {
  const all = Object.keys(byKind).flatMap((kind) => byKind[kind].flatMap((one) => readObject(kind, one) ?? []))
  const { lists, objects } = planLists(
    all,
    (name) => resolved[name] ?? {},
    (namespace) => namespace === 'shop',
  )
  const outcomes = objects.map((one) => outcomeOf(one, new Map(Object.entries(refused)), 'fra'))
  return {
    lists: Object.fromEntries(
      lists.flatMap(({ host, endpoints, lacksAddress }) => (lacksAddress ? [] : [[host, endpoints]])),
    ),
    events: outcomes.map((outcome) => outcome && `${outcome.reason}: ${outcome.message}`),
  }
}
