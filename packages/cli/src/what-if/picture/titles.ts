import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { splitLinks } from '@windrose/api'
import { escapeXml } from './escape-xml.ts'

/** `web A: kill fra`, `web A, every endpoint up`. */
export function titleOf({ type, changes, before }: SimulationBody, { service }: SimulatedServiceBody): string {
  if (changes.length > 0) return `${service} ${type}: ${changes.map(shorten).join(', ')}`
  return `${service} ${type}, ${before.verdicts === 'present' ? 'current state' : 'every endpoint up'}`
}

/** For a path of a configuration, the file name is enough. */
function shorten(change: string): string {
  return change.replace(/^configuration .*\//, 'configuration ')
}

/** Escapes a text for HTML or SVG, and makes its links clickable. */
export function withLinks(line: string): string {
  return splitLinks(line)
    .map(({ text, isLink }) => (isLink ? `<a href="${escapeXml(text)}">${escapeXml(text)}</a>` : escapeXml(text)))
    .join('')
}

/** Names the databases for the locations of clients, with the attribution that their licences require. */
export function databaseLine({ databases }: SimulationBody): string {
  const lines = databases.map(({ type, built, attribution }) => {
    const made = `${type}, ${built.slice(0, 10)}`
    return attribution === undefined ? made : `${made}: ${attribution}`
  })
  return `Places: ${lines.join('; ')}`
}
