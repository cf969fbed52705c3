import type { FoundBody, IncidentBody } from '@windrose/api'
import { countryCodes } from '@windrose/geo'
import { findCountries, nameCountry } from '@windrose/messages'
import { serviceOfId } from '@windrose/text'
import { linkTo } from './route.ts'

/** A search result. */
export interface Hit {
  readonly kind: string
  readonly text: string
  readonly link: string
}

/** Of countries, and of incidents. */
const SHOWN = 5

/** The text to search for. A pasted URL stands for its host. */
export function readSearch(typed: string): string {
  const text = typed.trim()
  const host = text.includes('://') ? URL.parse(text)?.hostname.replace(/^\[|\]$/g, '') : undefined
  return host || text
}

/**
 * What the server has found, and what the text itself stands for. Enter opens the first hit, so exact matches come first. `hasMore`
 * is true if some matches are left out.
 */
export function listHits(
  text: string,
  found: FoundBody | undefined,
  incidents: readonly IncidentBody[],
): { readonly hits: readonly Hit[]; readonly hasMore: boolean } {
  const wanted = text.toLowerCase().replace(/\.$/, '')
  const countries = findCountries(wanted, countryCodes()).map((code) => ({
    kind: 'country',
    text: nameCountry(code),
    link: linkTo('explain', { client: code }),
  }))
  // A whole id is known by its form.
  const reports = incidents.flatMap(({ id }) =>
    id !== text && id.toLowerCase().includes(wanted) ? hitOfIncident(id) : [],
  )
  const hits = [
    ...hitsByForm(text),
    ...(found === undefined ? [] : hitsOfServer(found)),
    ...countries.slice(0, SHOWN),
    ...reports.slice(0, SHOWN),
  ]
  const isExact = (hit: Hit): number => Number(hit.text.toLowerCase() === wanted)
  return {
    hits: hits.toSorted((a, b) => isExact(b) - isExact(a)),
    hasMore: found?.hasMore === true || countries.length > SHOWN || reports.length > SHOWN,
  }
}

function hitOfIncident(id: string): Hit {
  return { kind: 'incident', text: `Open the report of ${id}`, link: linkTo('incident', { id }) }
}

/** Addresses, incident ids and the codes of whoami are known by their form. */
function hitsByForm(text: string): readonly Hit[] {
  const explain = (kind: string, shown: string): readonly Hit[] => [
    { kind, text: `Explain the answer for ${shown}`, link: linkTo('explain', { client: text }) },
  ]
  if (/^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:.]+)(?:\/\d+)?$/i.test(text)) return explain('client', text)
  if (/^[\da-z]{4}(?:-[\da-z]{3,4}){2,4}$/i.test(text)) return explain('code', text.toUpperCase())
  return /^\S+-\d{8}T\d{6}Z$/.test(text) ? [hitOfIncident(text)] : []
}

function hitsOfServer({ sites, services, names, otherNames, endpoints }: FoundBody): readonly Hit[] {
  return [
    ...sites.map((site) => ({ kind: 'site', text: site, link: linkTo('drain', { site }) })),
    ...services.map((name) => ({ kind: 'service', text: name, link: linkTo('service', { name }) })),
    ...[...names.map(({ name }) => name), ...otherNames].map((name) => ({
      kind: 'name',
      text: name.replace(/\.$/, ''),
      link: linkTo('explain', { name }),
    })),
    ...endpoints.map(({ id, verdict, isDown, isPassive }) => ({
      kind: 'endpoint',
      text: `${id}, ${isPassive ? 'passive' : isDown ? 'down' : verdict}`,
      link: linkTo('service', { name: serviceOfId(id), endpoint: id }),
    })),
  ]
}
