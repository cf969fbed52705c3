import { CITY_KM, NEAREST_CITY } from '@windrose/config'
import { greatCircleKm } from '@windrose/geo'
import { fromInside, storeUrl } from '../folder/addresses.ts'
import { yamlList, yamlScalar } from '../folder/edits/edit-yaml.ts'
import { FLEET_FOLDER } from '../folder/layout.ts'
import type { DesignedServer } from '../folder/member.ts'
import { formatStore, ownValues } from '../folder/own-values.ts'
import { nameServerAddressRecords, nameServersOf } from '../folder/parent-records.ts'
import type { GivenCheck } from '../folder/read-answers.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import type { Design, DesignedSite, Leniency } from './design.ts'
import { formatPoint } from './place-site.ts'

/** windrose.yaml for a first try on this machine. */
export function formatSingleFile(design: Design): string {
  const header = '# Made by "windrose init". After a change: windrose check, then windrose reload.'
  return [header, ALONE, formatSteering(design)].join('\n\n')
}

/** The fleet settings. */
export function formatFleetFile(design: Design): string {
  const header = `# Made by "windrose init". The settings of all servers, without any secret. Edit them only in ${FLEET_FOLDER}/, and keep that in git.
# After a change: windrose check ${FLEET_FOLDER}/${FLEET_FILE}, then windrose apply ${FLEET_FOLDER}/${FLEET_FILE}.`
  // Without a store, a server would miss the votes of the others.
  return [header, ...(design.stores.length > 0 ? [formatVantages(design)] : []), formatSteering(design)].join('\n\n')
}

/** Formats the `health` section, with the vantages of all servers and agents. */
export function formatVantages({ servers, agents }: Design): string {
  const vantages = new Set([...servers.map(({ vantage }) => vantage), ...agents])
  return `health:
  # Each place with a server or an agent has one vote on what is healthy.
  vantages: { ${[...vantages].map((name) => `${yamlScalar(name)}: {}`).join(', ')} }`
}

/** Formats the `sites` section. */
export function formatSites(sites: readonly DesignedSite[]): string {
  return `sites:\n${sites.map(formatSite).join('\n')}`
}

/** Formats a check as a YAML mapping on one line. */
export function formatCheck({ redirects, ...check }: GivenCheck, leniency: Leniency = {}): string {
  const { statuses, takesAnyCertificate } = leniency
  const keys = [
    ...Object.entries(check).map(([key, value]) => `${key}: ${yamlScalar(value)}`),
    // A probe does not follow a redirect that it accepts.
    ...(statuses === undefined
      ? redirects
        ? [`redirects: ${redirects}`]
        : []
      : [`expect: { status: "${statuses}" }`]),
    ...(takesAnyCertificate ? ['tls: { verify: off }'] : []),
  ]
  return `{ ${keys.join(', ')} }`
}

/**
 * The apex often only redirects to `www`, which has a check of its own, and following would cost a second handshake. Over plain HTTP,
 * the redirect may be the proxy's to https, and hide a dead application.
 */
function formatApexCheck(check: GivenCheck): string {
  if (check.type === 'http') return `  apex: ${formatCheck(check)}`
  return `  # A redirect passes too.\n  apex: ${formatCheck(check, { statuses: '200-399' })}`
}

const EVERY_CERTIFICATE = `    acme: ["**"]   # Every name of the zone can get a certificate.\n`

function formatSteering(design: Design): string {
  const { zone, sites, servers, check, apexCheck, steered } = design
  const aliases = formatAliases(design)
  const sharesCity = sites.some(({ at }, i) =>
    sites.slice(0, i).some((other) => greatCircleKm(at, other.at) <= CITY_KM),
  )
  const policy = sharesCity ? `${NEAREST_CITY}   # The sites of one city share their clients.` : 'nearest'
  const formatService = (name: string): string => `  ${name}:
    policy: ${policy}${check === undefined ? '' : `\n    checks: [${name}]`}
    pools:
${sites.map((site) => `      ${yamlScalar(site.name)}: ${yamlList(site.addresses)}`).join('\n')}`
  const apex = apexCheck && { check: `\n${formatApexCheck(apexCheck)}`, service: `\n${formatService('apex')}` }
  return [
    formatSites(sites),
    ...(check === undefined ? [] : [`checks:\n  web: ${formatCheck(check)}${apex?.check ?? ''}`]),
    `services:\n${formatService('web')}${apex?.service ?? ''}${aliases.services}`,
    `zones:
  ${zone}:
    records: ${zone}.zone
    steer: { ${[...steered.map((host) => formatSteer(zone, host, apex && host === zone ? 'apex' : 'web')), ...aliases.steer].join(', ')} }
${servers.length > 0 ? EVERY_CERTIFICATE : ''}`,
  ].join('\n\n')
}

/** The lines for `services`, and the entries for `steer`, that stand for the aliases of the former provider. */
export function formatAliases({ zone, sites, steered, taken }: Design): { services: string; steer: string[] } {
  const aliases = [...(taken?.aliases ?? [])]
  const isWeb = (target: string): boolean => steered.includes(target)
  const targets = [...new Set(aliases.map(([, target]) => target))].filter((target) => !isWeb(target))
  const names = new Map(targets.map((target, i) => [target, `alias-${i + 1}`]))
  const serviceOf = (target: string): string => names.get(target) ?? 'web'
  const services = targets.map(
    (target) => `
  # An alias of the former zone file. It is in every pool, so that no drain takes it away.
  ${serviceOf(target)}:
    policy: failover
    pools:${sites.map(({ name }) => `\n      ${yamlScalar(name)}: [{ alias: ${yamlScalar(target)} }]`).join('')}`,
  )
  return {
    services: services.join(''),
    steer: aliases.map(([host, target]) => formatSteer(zone, host, serviceOf(target))),
  }
}

function formatSteer(zone: string, host: string, service: string): string {
  return `${host === zone ? "'@'" : yamlScalar(host.slice(0, -zone.length - 1))}: ${service}`
}

const ALONE = `# For a first try on this machine. In production: the server's own addresses with port 53, and /var/lib/windrose.
listen: [127.0.0.1:5300]
state_dir: state`

/** A server's own file, with its machine settings. */
export function formatOwnFile({ stores, isTrial }: Design, server: DesignedServer): string {
  const tls = isTrial ? '' : `\n  cert_file: ${server.name}.crt\n  key_file: ${server.name}.key`
  const own = ownValues(server, isTrial)
  const sharing = `  keys: fleet.yaml
  signing_key: fleet.key
  stores:
${stores.map((store) => `    - ${formatStore(storeUrl(store === server ? fromInside(store) : store), server.name)}\n`).join('')}`
  return `# Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
# For sites, checks, services and zones, edit and apply ${FLEET_FOLDER}/${FLEET_FILE}. "windrose fleet sync" keeps this copy of it for the first start:
include: ${FLEET_FILE}

listen: ${own.listen}
state_dir: ${isTrial ? 'state' : '/var/lib/windrose'}
# "windrose apply FILE" changes ${stores.length > 0 ? 'all servers at once' : 'this server'}. Turn it off if other tools deploy these files.
revisions: on

control:
  listen: ${own['control.listen']}${tls}
  tokens: tokens.yaml
  # /metrics, /livez and /readyz, without a token. Keep them off public addresses.
  metrics: ${own['control.metrics']}

health:
  name: ${own['health.name']}
  vantage: ${own['health.vantage']}
${stores.length > 0 ? sharing : ''}`
}

/** Formats one line of the `sites` section. */
export function formatSite({ name, title, at, country }: DesignedSite): string {
  const titled = title === undefined ? '' : `title: ${yamlScalar(title)}, `
  return `  ${yamlScalar(name)}: { ${titled}at: ${formatPoint(at)}, country: ${yamlScalar(country)} }`
}

/** Formats the zone file of a new installation. */
export function formatZoneFile(design: Design): string {
  const servers = nameServersOf(design)
  const formatPart = (comment: string, records: readonly string[] = []): string =>
    records.length === 0 ? '' : `\n; ${comment}\n${records.join('\n')}\n`
  const note = design.servers.length > 0 ? '' : '; Examples: put in the addresses of your name servers.\n'
  return `; The static records of ${design.zone}. The steered names are in ${design.servers.length > 0 ? FLEET_FILE : 'windrose.yaml'}.
$TTL 1h
@ IN SOA ${servers[0]!.name} hostmaster ( 1 1h 15m 1w 30s )
${servers.map(({ name }) => `@ IN NS ${name}`).join('\n')}
${note}${nameServerAddressRecords(design, (name) => name).join('\n')}\n${formatPart('From the former zone file.', design.taken?.kept)}${formatPart('These keep the former addresses of the steered names.', design.taken?.added)}`
}
