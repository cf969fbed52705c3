import type { Headline, StatusBody, ZonesBody } from '@windrose/api'
import { printCount, printList } from '@windrose/text'

/** Names the zones that have a problem, or says that all are served. */
export function zonesHeadline({ zones, zonesLeftOut }: ZonesBody, status: Pick<StatusBody, 'problems'>): Headline {
  const troubled = zones.filter(({ serial, problems }) => serial === null || problems.length > 0)
  const delegation = status.problems.find(({ kind }) => kind === 'delegation')
  if (troubled.length > 0) {
    const names = printList(troubled.map(({ zone }) => zone.replace(/\.$/, '')))
    return {
      isHurt: troubled.some(({ problems }) => problems.some(({ level }) => level === 'error')),
      heading: `${names} ${troubled.length === 1 ? 'needs' : 'need'} attention.`,
      lead: `Cause: ${troubled[0]!.problems[0]?.message ?? 'waiting for the first transfer'}.`,
    }
  }
  if (delegation)
    return { isHurt: delegation.level === 'error', heading: 'A delegation needs attention.', lead: delegation.message }
  if (zones.length === 0)
    return { isHurt: false, heading: 'There are no zones yet.', lead: 'Add them to the configuration.' }
  const signed = zones.filter(({ keys }) => keys.length > 0).length
  const transferred = zones.filter(({ primaries }) => primaries.length > 0).length
  return {
    isHurt: false,
    isHealthy: true,
    heading: `Serving ${printCount(zones.length + zonesLeftOut, 'zone')}.`,
    lead: `${signed} signed with DNSSEC, ${transferred} transferred from a primary.`,
  }
}
