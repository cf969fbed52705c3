import type {
  AreaExplanationBody,
  DecisionBody,
  ExplainedDecisionBody,
  ExplainedNameBody,
  ExplanationBody,
} from '@windrose/api'
import { formatFraction, formatList, parsePoolId } from '@windrose/text'
import { formatClock } from './clock.ts'
import { nameCountry } from './countries.ts'

interface ExplainHeadline {
  readonly heading: string
  readonly lead: string
}

type TitleOf = (site: string) => string
type Decided = Pick<ExplainedDecisionBody, 'decision' | 'picked'>

/** Says where a client, or most clients of an area, go. If all get the same sites, it also says why. */
export function explainHeadline(
  body: ExplanationBody | AreaExplanationBody,
  titleOf: TitleOf = String,
): ExplainHeadline {
  if (!('classes' in body))
    return describeClient(
      body,
      titleOf,
      body.past ? `At ${formatClock(body.past.at)} this client got` : 'This client gets',
    )
  const area = (body.question.client ?? '').replace(/^country:(..)$/, (_, code: string) => nameCountry(code))
  const [first] = body.classes
  const [most, ...others] = body.parts
  if (first === undefined)
    return {
      heading: `The geo database has no networks in ${area}.`,
      lead: 'Its clients get the answer for unknown locations.',
    }
  const all = describeClient({ ...first.explanation, place: null }, titleOf, `Clients in ${area} get`)
  if (most === undefined || others.length === 0) return all
  const part = formatFraction(most.share)
  return {
    ...all,
    heading: `${part[0]!.toUpperCase()}${part.slice(1)} client networks in ${area} get ${nameSites(most.sites, titleOf)}.`,
  }
}

function describeClient(body: ExplanationBody, titleOf: TitleOf, whoGets: string): ExplainHeadline {
  const { names, place } = body
  const last = lastDecided(body)
  if (last === undefined) return describeUndecided(body)
  const hints = names.at(-1)?.hints === undefined ? '' : ' The record has the addresses as hints.'
  const where = place?.country === undefined ? '' : ` The client is located in ${nameCountry(place.country)}.`
  return {
    heading: `${whoGets} ${nameSites(decidedSites(last), titleOf)}${findReason(last, titleOf)}.`,
    lead: `Service ${last.service}, TTL ${last.decision.ttl} s.${hints}${where}`,
  }
}

/** Describes a response that no service has decided. Only a query for addresses shows that a name is not steered. */
function describeUndecided({ question, names, response: { rcode } }: ExplanationBody): ExplainHeadline {
  const lead = `All clients get the same response: ${rcode}.`
  const kind = names.at(-1)?.kind
  if (rcode in UNSTEERED) return { heading: UNSTEERED[rcode]!, lead }
  if (kind === 'whoami')
    return { heading: 'This name tells each client how windrose sees it.', lead: 'No service decides its response.' }
  const { type } = question
  if (type === 'A' || type === 'AAAA') return { heading: 'This name is not steered.', lead }
  const heading =
    kind === 'nodata'
      ? `This name has no ${type} record.`
      : type === 'HTTPS' || type === 'SVCB'
        ? `The ${type} records of this name have no steered addresses.`
        : `${type} records are not steered.`
  return { heading, lead: `${lead} To see the addresses, ask for A or AAAA.` }
}

const UNSTEERED: Readonly<Record<string, string>> = {
  NXDOMAIN: 'This name does not exist.',
  REFUSED: "This name is in none of the server's zones.",
}

function findReason(decided: ExplainedDecisionBody, titleOf: TitleOf): string {
  const { decision, clientClass, usualSites = [] } = decided
  const sites = decidedSites(decided)
  const are = (some: readonly string[]): string => (some.length === 1 ? 'is' : 'are')
  if (sites.length > 0 && sites.every((site) => isAllDown(decided, site)))
    return `, which ${are(sites)} down: no site is healthy`
  if (decision.ground === 'drained') return `, which ${are(sites)} drained: no other site is healthy`
  const states = Map.groupBy(usualSites, (site) => decidedSiteState(decided, site))
  const causes = [...states].flatMap(([state, some]) =>
    state === '' ? [] : `${formatList(some.map(titleOf))} ${are(some)} ${state}`,
  )
  if (causes.length > 0) return `, because ${causes.join(' and ')}`
  const [nearest = ''] = clientClass?.sites ?? []
  const leftOut = sites.includes(nearest)
    ? undefined
    : decision.leftOut.find(({ endpoint }) => parsePoolId(endpoint).site === nearest)
  return leftOut === undefined ? '' : `. Nearest is ${titleOf(nearest)}: ${leftOut.reason}`
}

function nameSites(sites: readonly string[], titleOf: TitleOf): string {
  return formatList(sites.map(titleOf)) || 'no address'
}

/** The decision at the end of the chain of CNAME records; undefined if no name in it is steered. */
export function lastDecided({ names }: Pick<ExplanationBody, 'names'>): ExplainedDecisionBody | undefined {
  return names.map(decisionAt).findLast((decided) => decided !== undefined)
}

/** The decision for a name. For an HTTPS or SVCB record, it is the first one that gives the record an address hint. */
export function decisionAt({ hints = [], ...own }: ExplainedNameBody): ExplainedDecisionBody | undefined {
  if (own.decision !== undefined) return own as ExplainedDecisionBody
  return hints.find((hint) => decidedSites(hint).length > 0) ?? hints[0]
}

/** The answers that the client can get. If they are picked by client, it always gets the same one. */
export function answersOf({ decision, picked }: Decided): DecisionBody['variants'] {
  return picked === undefined ? decision.variants : [{ share: 1, endpoints: picked.endpoints }]
}

/** The sites that the client gets. */
export function decidedSites(decided: Decided): readonly string[] {
  return [...new Set(answersOf(decided).flatMap(({ endpoints }) => endpoints.map((id) => parsePoolId(id).site)))]
}

/** `down` or `drained` if that is why the client gets no endpoint of a site, otherwise empty. */
export function decidedSiteState(decided: Decided & Pick<ExplainedDecisionBody, 'down'>, site: string): string {
  const atSite = decided.decision.leftOut.filter(({ endpoint }) => parsePoolId(endpoint).site === site)
  // An endpoint that is forced down may work, so its site is not called down.
  const [state = '', ...others] = new Set(
    atSite.map(({ endpoint, state }) => (decided.down?.includes(endpoint) ? 'down' : state === 'drained' ? state : '')),
  )
  return others.length > 0 || decidedSites(decided).includes(site) ? '' : state
}

function isAllDown(decided: ExplainedDecisionBody, site: string): boolean {
  const answered = answersOf(decided).flatMap(({ endpoints }) => endpoints)
  return answered.every((id) => parsePoolId(id).site !== site || decided.down?.includes(id))
}
