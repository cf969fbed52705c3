import { formatName, type Name, Rtype, readName } from '@windrose/dns'
import { Found, findName, lookupName, nodeRrsetCount, nodeService, type ZoneSet } from '@windrose/zone'
import { asciiName } from './ascii-host.ts'

// The answering threads also match host names, for signed queries, so this function is in an earlier package.
export { templateOf } from '@windrose/nameserver'

/** A template, which lets host names get a copy of a service as soon as a source lists endpoints for them. */
export interface Template {
  /** What follows the `*` of the pattern, in lower case: `.apps.example.com`. */
  readonly suffix: string
  /** The apex of its zone in lower case: `example.com.` */
  readonly zone: string
  /** Index of the service that is copied. */
  readonly service: number
}

/** The most hosts of all templates together. Callers share this limit: see `findOveruse`. */
export const HOSTS_MAX = 10_000

/** A pattern as a name, and its `Template.suffix`; undefined if the text is not a pattern. */
export function readHostPattern(
  pattern: string,
  apex: Name,
): { readonly owner: Name; readonly suffix: string } | undefined {
  const owner = readName(asciiName(pattern), apex)
  if ('problem' in owner) return undefined
  const text = formatName(owner).toLowerCase()
  return /^\*(\.[\w-]+)+\.$/.test(text) ? { owner, suffix: text.slice(1, -1) } : undefined
}

/** The name of a host that a template allows. */
export function nameOfHost(host: string): Name {
  return readName(`${host}.`) as Name
}

/** Why the zones leave no room for a host of this template. `apexes` are those of the zones, in their order. */
export function findHostClash(
  zones: ZoneSet,
  apexes: readonly { readonly apex: string }[],
  template: Template,
  host: string,
): string | undefined {
  const name = nameOfHost(host)
  const found = findName(zones, name)
  if (found === undefined) return `the zone ${template.zone} has not been transferred yet`
  const { zone, image, node } = found
  const apex = apexes[zone]!.apex.toLowerCase()
  if (apex !== template.zone) return `${host} is in the zone ${apex}, and its template is for ${template.zone}`
  const { kind } = lookupName(zones, name, Rtype.A)
  if (kind === Found.referral || kind === Found.dname) return `${host} is delegated, or below a DNAME record`
  if (node < 0) return undefined
  if (nodeService(image, node) >= 0) return `${host} is steered by the configuration`
  return nodeRrsetCount(image, node) > 0 ? `${host} has records in the zone ${apex}` : undefined
}
