/** Zones and questions for the tests of this package, in presentation format. */

import { formatName, formatRtype, type Name, readMasterFile, readName, rtypeOf } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { type BuiltZone, buildZone } from '../build/build-zone.ts'
import { rebuildZone, zoneRecords } from '../build/edit-zone.ts'
import { rrsetType } from '../image/image.ts'
import { APEX } from '../image/layout.ts'
import { nodeName, ownerName } from '../image/records.ts'
import { Found, lookupName } from '../lookup/lookup.ts'
import { childApexes, linkZones, type ZoneSet } from '../lookup/zone-set.ts'
import type { Zone } from '../zone.ts'

export function nameOf(text: string, origin?: Name): Name {
  const name = readName(text, origin)
  if ('problem' in name) throw new Error(`${text}: ${name.problem}`)
  return name
}

/**
 * What buildZone reports for a master file and steered names (relative name to service; line n of `windrose.yaml`).
 * Lines may be indented like the test.
 */
export function tryZone(apex: string, text: string, steered: readonly (readonly [string, number])[] = []): BuiltZone {
  const origin = nameOf(apex)
  const { records, problems } = readMasterFile({ file: 'zone', text: text.replace(/^ +/gm, ''), origin })
  if (problems.length > 0) throw new Error(problems.map(formatProblem).join('\n'))
  return buildZone({
    apex: origin,
    records,
    steered: steered.map(([owner, service], i) => ({
      owner: nameOf(owner, origin),
      service,
      position: { file: 'windrose.yaml', line: i + 1, column: 1 },
    })),
    position: { file: 'windrose.yaml', line: 100, column: 1 },
  })
}

/** tryZone for a zone without errors. It adds the SOA and NS records. */
export function zoneOf(apex: string, text: string, steered: readonly (readonly [string, number])[] = []): Zone {
  const { zone, problems } = tryZone(apex, `${APEX_RECORDS}${text}`, steered)
  if (zone === undefined) throw new Error(problems.map(formatProblem).join('\n'))
  return zone
}

/** Two lines that every zone needs. */
export const APEX_RECORDS = '$TTL 300\n@ 3600 SOA ns.test. host.test. 1 7200 1800 1209600 60\n@ NS ns.test.\n'

export function formatProblem({ severity, position, message }: Problem): string {
  return `${position.file}:${position.line}: ${severity}: ${message}`
}

/** The zones as a server has them: each knows its children. */
export function serveZones(zones: readonly Zone[]): ZoneSet {
  const children = childApexes(zones.map(({ apex }) => apex))
  return linkZones(zones.map((zone, i) => rebuildZone({ ...zone, children: children[i]! }, zoneRecords(zone))))
}

/**
 * Asks a question such as `www.example. A`; the answer as one line:
 *
 *   rrset OWNER TYPE | rrset any | cname OWNER | dname OWNER | referral OWNER | steered SERVICE | nodata | nxdomain
 *   with `by OWNER` for a wildcard, `below NAME` with the closest encloser when it is not the name itself,
 *   and `in APEX`, the zone, unless it is outside
 */
export function ask(zones: ZoneSet, question: string): string {
  const [qname, qtype] = question.split(' ')
  const name = nameOf(qname!)
  const found = lookupName(zones, name, rtypeOf(qtype!)!)
  const { image } = found
  if (found.kind === Found.outside) return 'outside'
  const kind = Object.entries(Found).find(([, number]) => number === found.kind)![0]
  const words = [kind]
  if (found.kind === Found.rrset && found.rrset < 0) words.push('any')
  else if (found.rrset >= 0) words.push(formatName(ownerName(image, found.rrset)))
  if (found.kind === Found.rrset && found.rrset >= 0) words.push(formatRtype(rrsetType(image, found.rrset)))
  if (found.kind === Found.steered) words.push(`${found.service}`)
  if (found.wildcard) words.push('by', formatName(nodeName(image, found.node)))
  if (found.encloserLength < name.length) words.push('below', formatName(name, name.length - found.encloserLength))
  return [...words, 'in', formatName(nodeName(image, APEX))].join(' ')
}
