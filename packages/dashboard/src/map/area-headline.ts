import type { AreaExplanationBody } from '@windrose/api'
import { printFraction, printList } from '@windrose/text'
import { explanationHeadline, sitesOf } from '../explain/headline.ts'
import { nameCountry } from './countries.ts'

/** A part of an area whose clients get the same sites. */
export interface AreaPart {
  /** Of the area's networks, 0 to 1. */
  readonly share: number
  readonly sites: readonly string[]
  /** A network in it. */
  readonly example: string
}

/** The parts of an area, largest first. IPv6 networks are counted if the question was about IPv6 addresses. */
export function partsOf({ question, classes }: AreaExplanationBody): readonly AreaPart[] {
  const parts = new Map<string, AreaPart>()
  for (const { shares, explanation } of classes) {
    const decision = explanation.names.findLast((name) => name.decision !== undefined)?.decision
    const sites = decision === undefined ? [] : sitesOf(decision)
    const key = sites.join()
    const { share = 0, example = explanation.question.client ?? '' } = parts.get(key) ?? {}
    parts.set(key, { share: share + shares[question.type === 'AAAA' ? 'ipv6' : 'ipv4'], sites, example })
  }
  return [...parts.values()].sort((a, b) => b.share - a.share)
}

/** Describes where most clients of an area go; if all get the same sites, also why. */
export function areaHeadline(
  body: AreaExplanationBody,
  titleOf: (site: string) => string,
): { readonly heading: string; readonly lead: string } {
  const { client = '' } = body.question
  const area = client.replace(/^country:(..)$/, (_, code: string) => nameCountry(code))
  const [first] = body.classes
  const [most, ...others] = partsOf(body)
  if (first === undefined || most === undefined) {
    return {
      heading: `The geo database has no networks in ${area}.`,
      lead: 'Its clients get the answer for unknown locations.',
    }
  }
  const all = explanationHeadline({ ...first.explanation, place: null }, titleOf, `Clients in ${area} get`)
  if (others.length === 0) return all
  const part = printFraction(most.share)
  return {
    heading: `${part[0]!.toUpperCase()}${part.slice(1)} client networks in ${area} get ${printList(most.sites.map(titleOf)) || 'no address'}.`,
    lead: all.lead,
  }
}
