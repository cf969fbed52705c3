import { formatName, readName } from '@windrose/dns'
import { type Check, type CheckLeaf, leavesOf, makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { formatAddress, readAddress } from '@windrose/ip'
import type { Endpoint, Pool } from '@windrose/steering'
import { formatEndpointId, formatFirst } from '@windrose/text'
import { checkForAddress } from '../checks/inherit-defaults.ts'
import { compileCheckRules, refuseBadChecks } from '../checks/rules.ts'
import { type Compilation, isKnownEntry, reportAtKey, reportError } from '../compilation.ts'
import type { Configuration, ConfiguredEndpoint, Site, SiteCapacity } from '../configuration.ts'
import { suggest } from '../problems/hint.ts'
import type { CheckRuleSettings } from '../schema/check-rule.ts'
import type { EndpointSettings, NestedSettings, ServiceSettings } from '../schema/service.ts'
import { asciiName } from '../values/ascii-host.ts'
import { refuseHostSlip } from '../values/name-slips.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder } from '../yaml/source-document.ts'
import { groupSites } from './group-sites.ts'

/** What all services share: the rows of the health table and the targets that are probed. */
export interface Inventory extends Pick<Configuration, 'inheritingVantages'> {
  readonly sites: readonly Site[]
  readonly checks: readonly Check[]
  readonly endpoints: ConfiguredEndpoint[]
  /** By id. */
  readonly probeTargets: Map<string, ProbeTarget>
}

/** A service whose pools are being compiled. */
export interface PoolSource {
  readonly name: string
  readonly index: number
  readonly settings: ServiceSettings
}

/** A pool, or a reference to the service that it stands for. */
export type DraftPool = Omit<Pool, 'nested'> & { readonly standsFor?: NestedSettings }

/** The pools in the order of the file; every endpoint takes the next row of the inventory. */
export function compilePools(compilation: Compilation, service: PoolSource, inventory: Inventory): DraftPool[] {
  const path: DocumentPath = ['services', service.name, 'pools']
  const entries = entriesInOrder(compilation.document, path, service.settings.pools)
  if (entries.length === 0) {
    const message = 'needs at least one pool'
    reportAtKey(compilation, {
      severity: 'error',
      path: path.slice(0, -1),
      message,
      hint: 'pools: { SITE: [ADDRESS] }',
    })
  }
  refuseBadChecks(compilation, [...path.slice(0, -1), 'checks'], service.settings.checks)
  const seen = new Map<string, string>()
  const groupOf = groupSites(service.settings.distinct_by, inventory.sites)
  return entries.flatMap(([siteName, list]): DraftPool[] => {
    const site = inventory.sites.findIndex(({ name }) => name === siteName)
    const poolPath = [...path, siteName]
    // A service can stand for several sites, so its pool may have a name that is not a site.
    if ('service' in list) return [{ site, siteName, endpoints: [], standsFor: list }]
    const [own, ownPath] = 'length' in list ? [list, poolPath] : [list.endpoints, [...poolPath, 'endpoints']]
    if (site === -1 && !isKnownEntry(compilation, 'sites', siteName)) {
      const sites = inventory.sites.map(({ name }) => name)
      // A team cannot add a site.
      const remedy =
        compilation.teams === undefined ? 'give it an entry in "sites"' : `the sites are ${formatFirst(sites, 10)}`
      const hint = suggest(siteName, () => sites, remedy)
      reportAtKey(compilation, { severity: 'error', path: poolPath, message: `there is no site "${siteName}"`, hint })
    }
    const endpoints = own.flatMap((settings, i) => {
      const endpointPath = [...ownPath, i]
      const endpoint = compileEndpoint(compilation, settings, endpointPath)
      if (endpoint === undefined) return []
      const before = seen.get(endpoint.text)
      // An alias can have other addresses at each site.
      if (before !== undefined && (before === siteName || !endpoint.isAlias)) {
        const hint = `it is already in the pool of "${before}"; a larger share is a larger weight`
        reportError(compilation, endpointPath, `${endpoint.text} is listed twice`, hint)
      }
      seen.set(endpoint.text, siteName)
      const checks = settings.checks ?? service.settings.checks
      if (settings.checks !== undefined) refuseBadChecks(compilation, [...endpointPath, 'checks'], checks)
      const checkAddress = compileCheckAddress(compilation, settings.check_address, [...endpointPath, 'check_address'])
      return [
        addEndpoint(inventory, {
          service,
          site,
          siteName,
          checks,
          checkAddress,
          settings,
          group: groupOf(site),
          ...endpoint,
        }),
      ]
    })
    if ('length' in list) return [{ site, siteName, endpoints }]
    const { all_while_any_up: isWhole, min_healthy: minHealthy } = list
    return [{ site, siteName, endpoints, ...(isWhole && { allWhileAnyUp: true }), ...(minHealthy && { minHealthy }) }]
  })
}

interface EndpointTarget {
  readonly kind: Endpoint['kind']
  readonly target: Uint8Array
  /** The canonical text. */
  readonly text: string
  readonly isAlias: boolean
}

interface NewEndpoint extends EndpointTarget {
  readonly service: PoolSource
  readonly site: number
  readonly siteName: string
  readonly checks: readonly CheckRuleSettings[]
  readonly checkAddress: string | undefined
  readonly settings: EndpointSettings
  readonly group: number | undefined
}

function addEndpoint(inventory: Inventory, added: NewEndpoint): Endpoint {
  const { service, site, siteName, kind, target, text, group, checkAddress } = added
  const index = inventory.endpoints.length
  const endpoint: Endpoint = {
    index,
    id: formatEndpointId({ service: service.name, site: siteName, endpoint: text }),
    kind,
    target,
    label: text,
    weight: added.settings.weight,
    ...(added.isAlias ? { isAlias: true } : {}),
    ...(added.settings.standby === true ? { standby: true } : {}),
    ...(group === undefined ? {} : { group }),
  }
  const checkOf = (name: string): CheckLeaf | undefined => {
    const known = inventory.checks.find((candidate) => candidate.name === name)
    if (known === undefined) return undefined
    const check = withLoadField(
      checkForAddress(inventory, known, checkAddress ?? text),
      inventory.sites[site]?.capacity,
    )
    const probe = makeProbeTarget(text.replace(/\.$/, ''), kind, check, checkAddress)
    // Checks that differ only in `keep_connection` share their probes, and the shorter time holds.
    const shared = inventory.probeTargets.get(probe.id) ?? probe
    if ((check.keepConnectionMs ?? 0) <= (shared.check.keepConnectionMs ?? 0))
      inventory.probeTargets.set(probe.id, probe)
    return { kind: 'check', check: name, target: probe.id, critical: false, observe: false }
  }
  const rule = compileCheckRules(added.checks, checkOf)
  const targets = [...new Set(leavesOf(rule).map(({ target }) => target))]
  const { index: serviceIndex } = service
  inventory.endpoints.push({
    endpoint,
    service: serviceIndex,
    servedBy: [serviceIndex],
    site,
    targets,
    rule,
    ...(checkAddress === undefined ? {} : { checkAddress }),
  })
  return endpoint
}

function compileEndpoint(
  compilation: Compilation,
  settings: EndpointSettings,
  path: DocumentPath,
): EndpointTarget | undefined {
  const named = settings.cname ?? settings.alias
  if (named !== undefined) {
    const isAlias = settings.alias !== undefined
    const name = readName(asciiName(named.endsWith('.') ? named : `${named}.`))
    refuseHostSlip(compilation, [...path, isAlias ? 'alias' : 'cname'], named)
    if (!('problem' in name)) return { kind: 'name', target: name, text: formatName(name), isAlias }
    reportError(compilation, [...path, isAlias ? 'alias' : 'cname'], `"${named}" is not a name: ${name.problem}`)
    return undefined
  }
  const address = readAddress(settings.address ?? '')
  if (address !== undefined) {
    return {
      kind: address.length === 16 ? 'ipv6' : 'ipv4',
      target: address,
      text: formatAddress(address),
      isAlias: false,
    }
  }
  const isName =
    /^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*\.?$/.test(settings.address ?? '') && /[A-Za-z]/.test(settings.address ?? '')
  const hint = isName ? `for a name write { cname: ${settings.address} } or { alias: ${settings.address} }` : undefined
  reportError(compilation, path, `"${settings.address}" is not an address`, hint)
  return undefined
}

function compileCheckAddress(
  compilation: Compilation,
  text: string | undefined,
  path: DocumentPath,
): string | undefined {
  if (text === undefined) return undefined
  const address = readAddress(text)
  if (address !== undefined) return formatAddress(address)
  reportError(
    compilation,
    path,
    `"${text}" is not an address`,
    'expected an IP address without a port, such as 10.0.0.5',
  )
  return undefined
}

/** Adds the load field to a check, if the site's capacity reads its load from this check. */
export function withLoadField(check: Check, capacity: SiteCapacity | undefined): Check {
  const reported = capacity?.reported
  if (reported?.check !== check.name || (check.type !== 'http' && check.type !== 'https')) return check
  return { ...check, load: reported.field }
}
