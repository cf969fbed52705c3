import { readObject } from '../objects.ts'
import { objectOutcomeOf } from '../outcome.ts'
import { planLists } from '../plan-lists.ts'

/** The lists with addresses, and the Events, for manifests by kind. EndpointSlices are watched in the namespace shop. */
export function plan(byKind, resolved = {}, refused = {}) {
  const all = Object.keys(byKind).flatMap((kind) =>
    byKind[kind].flatMap((manifest) => readObject(kind, manifest) ?? []),
  )
  const { lists, objects } = planLists(
    all,
    (name) => resolved[name] ?? {},
    (namespace) => namespace === 'shop',
  )
  const outcomes = objects.map((object) => objectOutcomeOf(object, new Map(Object.entries(refused)), 'fra'))
  return {
    lists: Object.fromEntries(
      lists.flatMap(({ host, endpoints, lacksAddress }) => (lacksAddress ? [] : [[host, endpoints]])),
    ),
    events: outcomes.map((outcome) => outcome && `${outcome.reason}: ${outcome.message}`),
  }
}
