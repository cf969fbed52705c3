import { basename } from 'node:path'
import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { splitLinks } from '@windrose/messages'

/** The title of a service's picture: `web A: kill fra`, `web A, every endpoint up`. */
export function pictureTitle(
  { type, changes, before, after }: SimulationBody,
  { service }: SimulatedServiceBody,
): string {
  // For the path of a candidate, the file name is enough.
  const shorten = (change: string): string => change.replace(after.file, () => basename(after.file))
  if (changes.length > 0) return `${service} ${type}: ${changes.map(shorten).join(', ')}`
  return `${service} ${type}, ${before.verdicts === 'present' ? 'current state' : 'every endpoint up'}`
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

/** Escapes text for an XML or HTML element or a quoted attribute. */
export function escapeXml(text: string): string {
  return text.replace(/[&<>"']/g, (character) => ENTITIES[character]!)
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}
