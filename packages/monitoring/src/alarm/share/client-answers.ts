import type { EndpointIndex } from '@windrose/fleet'
import { clientClassesOf, listDependants } from '@windrose/guarantees'
import { type ClientClass, isAllDown, type Service } from '@windrose/steering'
import { byNearest, byView, decideAlike, sharesOfAnswers } from '../decisions.ts'
import { clientsKey } from '../failing-clients.ts'
import type { ClientGroup } from '../read-answers.ts'

/** Classes of clients that get about the same answers: they have one family, fence and view, and the same nearest sites. */
export interface MeteredClient extends ClientGroup {
  /** It stays the same over reloads and restarts. */
  readonly key: string
  readonly classes: readonly ClientClass[]
}

/** The answers to one client, as the share that each endpoint has in them. */
export interface AnswerParts {
  /** How often each endpoint is tried first, by its id. Resolvers shuffle, so the order within an answer means nothing. */
  readonly parts: ReadonlyMap<string, number>
  readonly ttlMs: number
}

/** The part of the answers that leaves clients without any address. */
export const EMPTY_ANSWER = ''

/** Lists the answers that each client of a service gets from the health table. */
export function listAnswers(
  service: Service,
  index: EndpointIndex,
): readonly (readonly [MeteredClient, AnswerParts])[] {
  const answers: [MeteredClient, AnswerParts][] = []
  for (const { clients, families, area } of listDependants(service, clientClassesOf(service, index.maps))) {
    for (const [view, viewing] of byView(clients)) {
      const { groups, nearest } = splitClasses(viewing)
      for (const classes of groups) {
        const { rule, areas, sites } = classes[0]!
        const place = `${rule >= 0} ${areas} ${[...sites.slice(0, nearest)].map((i) => index.configuration.sites[i]?.name)}`
        for (const family of families) {
          const group = { family, area, viewer: index.table.health.vantages[view - 1] }
          const answer = sumDecisions(decideAlike(service, family, classes, index, nearest), family === families[0])
          answers.push([{ key: `${clientsKey(group)} ${place}`, classes, ...group }, answer])
        }
      }
    }
  }
  return answers
}

/** The second site decides where clients go in an outage. With many sites there are too many such pairs to follow. */
function splitClasses(classes: readonly ClientClass[]): {
  readonly groups: readonly (readonly ClientClass[])[]
  readonly nearest: number
} {
  const coarse = byNearest(classes, 1)
  if (coarse.length > FEW_SITES) return { groups: coarse, nearest: 1 }
  return { groups: coarse.flatMap((alike) => byNearest(alike, 2)), nearest: 2 }
}

const FEW_SITES = 6

/** Clients can do without a family that is not `needed`, so withholding it fails no request. */
function sumDecisions(decisions: ReturnType<typeof decideAlike>, isNeeded: boolean): AnswerParts {
  const parts = new Map<string, number>()
  const total = decisions.reduce((sum, { count }) => sum + count, 0)
  const add = (id: string, classes: number): void => void parts.set(id, (parts.get(id) ?? 0) + classes / total)
  let ttl = 0
  for (const { decision, count } of decisions) {
    ttl = Math.max(ttl, decision.ttl)
    if (decision.variants.length === 0 && (isNeeded || isAllDown(decision.basis))) add(EMPTY_ANSWER, count)
    for (const [endpoints, share] of sharesOfAnswers(decision))
      for (const { id } of endpoints) add(id, (share * count) / endpoints.length)
  }
  return { parts, ttlMs: ttl * 1000 }
}
