import type { Guarantee, Site } from '@windrose/config'
import { type Coordinates, greatCircleKm } from '@windrose/geo'
import { formatPrefix } from '@windrose/ip'
import { formatList } from '@windrose/text'
import type { GroupMember } from './clients.ts'
import type { GuaranteeProof } from './proof.ts'
import type { Breach } from './search.ts'

/** Describes a breach in plain words, with a client to try and what would prevent it. */
export function describeBreach(
  { member, family, down, full, site }: Breach,
  { claim }: Guarantee,
  service: string,
  sites: readonly Site[],
): Required<Pick<GuaranteeProof, 'message' | 'hint' | 'counterexample'>> {
  const names = (some: readonly number[]): string[] => some.map((index) => sites[index]!.name)
  const { address, length } = member.example
  const client = formatPrefix({ address, length: Math.max(length, address.length === 4 ? 24 : 56) })
  const to = site === undefined ? undefined : sites[site]!
  const far = claim.kind === 'within' ? `, ${Math.ceil(greatCircleKm(member.at!, to as Coordinates))} km away,` : ''
  const fate = to === undefined ? 'gets no healthy address' : `goes to ${to.name}${far}`
  const asked = `service ${service}, client ${client}, ${family === 'ipv4' ? 'A' : 'AAAA'}`
  return {
    message: `${nameOf(member)} ${fate} ${formatLossCondition(names(down), names(full))} (${asked})`,
    hint: hintFor(claim, full.length > 0, sites),
    counterexample: { service, client, family, down: names(down), full: names(full), site: to?.name ?? null },
  }
}

/** Formats the state of a breach, such as `when ams and fra are down`. */
export function formatLossCondition(down: readonly string[], full: readonly string[] = []): string {
  const clause = (names: readonly string[], state: string): string[] =>
    names.length === 0
      ? []
      : [`${formatList(names.toSorted(), names.length)} ${names.length === 1 ? 'is' : 'are'} ${state}`]
  return `when ${[...clause(down, 'down'), ...clause(full, 'full')].join(' and ') || 'no site is down'}`
}

function nameOf({ area, country }: GroupMember): string {
  if (area !== undefined) return area
  if (!/^[A-Z]{2}$/.test(country)) return 'a client without a known country'
  return new Intl.DisplayNames('en', { type: 'region' }).of(country) ?? country
}

function hintFor(claim: Guarantee['claim'], isSpill: boolean, sites: readonly Site[]): string {
  const spill = isSpill ? ', or set "capacity: off" in the service' : ''
  if (claim.kind === 'survives') return 'give these clients another site, or lower "survives"'
  if (claim.kind === 'within') return `add a nearer site, or keep these clients at near ones with a fence${spill}`
  const allowed = claim.sites.map((site) => sites[site]!.name).join(', ')
  return `give these clients a fence in a geo step: { sites: [${allowed}], fence: on }${spill}`
}
