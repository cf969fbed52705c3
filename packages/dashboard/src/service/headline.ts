import type { ServiceBody, ServicesBody, StatusBody } from '@windrose/api'
import { formatCount, formatList, formatNumber } from '@windrose/text'
import { rolesOf } from './site-roles.ts'

/** Describes which sites serve a service, and what is unusual about its endpoints. */
export function serviceHeadline(
  {
    service,
    sites,
    endpoints,
  }: Pick<ServiceBody, 'service' | 'endpoints'> & Pick<ServicesBody['services'][number], 'sites'>,
  titleOf: (site: string) => string,
  problems: StatusBody['problems'] = [],
  notes: StatusBody['notes'] = [],
): { heading: string; lead: string } {
  if (sites.length === 0 && endpoints.length === 0) {
    return { heading: `${service} has no endpoints of its own.`, lead: 'The configuration and the sources list none.' }
  }
  const { serving, fallbacks, flapping } = rolesOf(sites)
  const list = (names: readonly string[]): string => formatList(names.map(titleOf))
  const down = sites.reduce((sum, site) => sum + site.down, 0)
  const passive = sites.reduce((sum, site) => sum + (site.passive ?? 0), 0)
  const places = sites.flatMap((site) => (site.down > 0 ? titleOf(site.site) : []))
  const doubted = endpoints.filter(({ verdict, disagreeing }) => verdict === 'up' && disagreeing.length > 0)
  const degraded = endpoints.filter(({ flags }) => flags.includes('degraded'))
  const isDrained = endpoints.some(({ verdict, flags }) => verdict === 'up' && flags.includes('drained'))
  const sentences = [
    ...(fallbacks.length === 0 ? [] : [`Fallback: ${fallbacks.map(titleOf).join(', then ')}.`]),
    down === 0
      ? 'No endpoint is down.'
      : `${formatCount(down, 'endpoint')} at ${formatList(places)} ${down === 1 ? 'is' : 'are'} down.`,
    ...(passive === 0 ? [] : [`${formatCount(passive, 'endpoint')} ${passive === 1 ? 'is' : 'are'} passive.`]),
    ...[...problems, ...notes]
      .filter((note) => note.service === service && ['pool_unreliable', 'clients_shared'].includes(note.kind))
      .slice(0, 1)
      .map(({ message }) => `${message[0]!.toUpperCase()}${message.slice(1)}.`),
    ...degraded.slice(0, 2).map(({ site, target, reason }) => `${titleOf(site)} ${target} is degraded (${reason}).`),
    ...(degraded.length > 2 ? [`Also degraded: ${formatCount(degraded.length - 2, 'more endpoint')}.`] : []),
    ...doubted.slice(0, 2).map(({ site, target, disagreeing }) => {
      const vantages = formatList([...new Set(disagreeing.map(({ vantage }) => vantage))])
      return `${titleOf(site)} ${target} cannot be reached from ${vantages}, but still counts as up.`
    }),
    ...(doubted.length > 2
      ? [`Also unreachable from some vantages: ${formatCount(doubted.length - 2, 'more endpoint')}.`]
      : []),
  ]
  const share = problems.find(({ kind, subject }) => kind === 'requests_failing' && subject === service)?.failedShare
  if (share !== undefined && serving.length > 0) {
    const estimate = `About ${Math.round(100 * share)} % fail for the worst-hit clients, as estimated from probes.`
    return { heading: `Some requests to ${service} fail.`, lead: [estimate, ...sentences].join(' ') }
  }
  return {
    heading:
      serving.length === 0
        ? `${service} has ${isDrained ? 'only drained endpoints' : passive > 0 ? 'no active endpoint' : 'no healthy endpoint'}.`
        : `${service} is served from ${list(serving)}${flapping.length === 0 ? '' : `, and not from ${list(flapping)} because of flapping`}.`,
    lead: sentences.join(' '),
  }
}

/** Describes what a table leaves out: `ill` of it is not well, in the way that `how` says. */
export function describeRest(leftOut: string, ill: number, how: string): string {
  return `${leftOut}, ${ill > 0 ? `${formatNumber(ill)} of them ${how}` : 'all up'}.`
}
