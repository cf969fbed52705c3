import type { FoundBody } from '@windrose/api'
import { countryCodes } from '@windrose/geo'
import { nameCountry } from '@windrose/messages'
import { serviceOfId } from '@windrose/text'
import { linkTo } from './route.ts'

/** A search result. */
export interface Hit {
  readonly kind: string
  readonly text: string
  readonly link: string
}

const COUNTRIES_SHOWN = 5

/** What the server has found, and what the text itself stands for. Enter opens the first hit, so exact matches come first. */
export function listHits(text: string, found: FoundBody | undefined): readonly Hit[] {
  const wanted = text.toLowerCase().replace(/\.$/, '')
  const hits = [...hitsByForm(text), ...(found === undefined ? [] : hitsOfServer(found)), ...findCountries(wanted)]
  const isExact = (hit: Hit): number => Number(hit.text.toLowerCase() === wanted)
  return hits.toSorted((a, b) => isExact(b) - isExact(a))
}

/** Addresses, incident ids and the codes of whoami are known by their form. */
function hitsByForm(text: string): readonly Hit[] {
  const explain = (kind: string, shown: string): readonly Hit[] => [
    { kind, text: `Explain the answer for ${shown}`, link: linkTo('explain', { client: text }) },
  ]
  if (/^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:.]+)(?:\/\d+)?$/i.test(text)) return explain('client', text)
  if (/^[\da-z]{4}(?:-[\da-z]{3,4}){2,4}$/i.test(text)) return explain('code', text.toUpperCase())
  if (/^\S+-\d{8}T\d{6}Z$/.test(text))
    return [{ kind: 'incident', text: `Open the report of ${text}`, link: linkTo('incident', { id: text }) }]
  return []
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

/** The country with this code, and then those with a word that begins with the text. */
function findCountries(wanted: string): readonly Hit[] {
  const codes = countryCodes()
  const byCode = codes.filter((code) => code.toLowerCase() === wanted)
  const byName = codes.filter((code) => ` ${nameCountry(code).toLowerCase()}`.includes(` ${wanted}`))
  return [...new Set([...byCode, ...byName])]
    .slice(0, COUNTRIES_SHOWN)
    .map((code) => ({ kind: 'country', text: nameCountry(code), link: linkTo('explain', { client: code }) }))
}
