import { teamsIn, templateOf } from '@windrose/config'
import { compileTarget, type TeamOf } from '@windrose/overrides'
import {
  type EndpointId,
  formatPoolId,
  isGlob,
  listedId,
  type OverrideTarget,
  parseEndpointId,
  parseEndpointLabel,
} from '@windrose/text'
import type { IndexedConfiguration } from '../../../table/endpoint-index.ts'
import { digestHas, type SetDigest, setDigest } from './digest.ts'

/** An address, an alias or a CNAME in a pool. The addresses of an alias count as the alias. */
export interface PoolMember extends EndpointId {
  /** `service/site/endpoint` */
  readonly id: string
  readonly isOfSource: boolean
}

/** The names in a target that a rename can change. A pattern names nothing. */
export interface RenamableNames {
  readonly service?: string | undefined
  readonly site?: string | undefined
}

/** The names in a target that a rename can change. */
export function renamableNames(target: OverrideTarget): RenamableNames {
  return {
    service: 'service' in target && !isGlob(target.service) ? target.service : undefined,
    site: 'site' in target && !isGlob(target.site) ? target.site : undefined,
  }
}

/** Returns the site, the service or the pool of an endpoint, whichever of these `names` stand for. */
export function unitOf({ service, site }: RenamableNames, names: RenamableNames): string {
  return `${names.service === undefined ? '' : service}/${names.site === undefined ? '' : site}`
}

/** The part of a configuration that says where its addresses are. */
export type AddressedConfiguration = Pick<
  IndexedConfiguration,
  'endpoints' | 'services' | 'sites' | 'teams' | 'templates' | 'hosts' | 'steeredNames'
>

/**
 * Indexes of one configuration that tell under which services and sites an address is listed. Each index is made when it is first needed.
 */
export class AddressLayout {
  readonly teamOf: TeamOf
  readonly #configuration: AddressedConfiguration
  readonly #ids: readonly string[] | undefined
  readonly #indexes = new Map<keyof typeof KEYS, ReadonlyMap<string, readonly PoolMember[]>>()
  readonly #added = new Map<SetDigest, SetDigest>()
  #members: readonly PoolMember[] | undefined
  #digest: SetDigest | undefined
  #used: readonly string[] | undefined
  #names: ReturnType<typeof readNames> | undefined

  /** With `ids`, it has these endpoints in place of those of the configuration. */
  constructor(configuration: AddressedConfiguration, ids?: readonly string[]) {
    this.#configuration = configuration
    this.#ids = ids
    this.teamOf = teamsIn(configuration)
  }

  /** The members that have this address, in all services or in one. */
  holders(endpoint: string, service?: string): readonly PoolMember[] {
    return service === undefined ? this.#find('endpoint', endpoint) : this.#find('held', `${service}/${endpoint}`)
  }

  /** The members that a target with a name applies to. */
  within(target: OverrideTarget): readonly PoolMember[] {
    const { service, site } = renamableNames(target)
    const matches = this.matcher(target)
    if (service === undefined) return this.#find('site', site ?? '').filter(matches)
    if (target.kind === 'endpoint' && !isGlob(target.endpoint))
      return this.holders(parseEndpointLabel(target.endpoint).listed, service).filter(matches)
    if (site === undefined) return this.#find('service', service).filter(matches)
    return this.#find('pool', formatPoolId({ service, site })).filter(matches)
  }

  matcher(target: OverrideTarget): (member: PoolMember) => boolean {
    const whole =
      target.kind === 'endpoint' ? { ...target, endpoint: parseEndpointLabel(target.endpoint).listed } : target
    return compileTarget(whole, this.teamOf)
  }

  /** Whether the configuration has this site, service or pool, with or without addresses. */
  has({ service, site }: RenamableNames): boolean {
    const { sites, services, pools } = this.#known
    if (service === undefined) return sites.has(site ?? '')
    return site === undefined ? services.has(service) : pools.has(formatPoolId({ service, site }))
  }

  /** Its addresses, sites, services and pools. Undefined if they are too many to note. */
  get digest(): SetDigest | undefined {
    const addresses = this.#index('endpoint')
    const units = this.#ids === undefined ? this.#known.units : this.#usedUnits
    if (addresses.size + units.length <= DIGESTED_MAX) this.#digest ??= setDigest([...addresses.keys(), ...units])
    return this.#digest
  }

  /** Its sites, services and pools that an earlier layout did not have. */
  unitsSince(earlier: SetDigest): SetDigest {
    const isNew = (unit: string): boolean => !digestHas(earlier, unit)
    return this.#added.getOrInsertComputed(earlier, () => setDigest(this.#known.units.filter(isNew)))
  }

  steeredName(service: string): string | undefined {
    return this.#configuration.steeredNames?.[this.#known.services.get(service) ?? -1]
  }

  /** The hosts of a template come and go, and often share their addresses. None of them is another one renamed. */
  isHost(service: string): boolean {
    return templateOf(this.#configuration.templates ?? [], service) !== undefined
  }

  /** The names in `ids`, which may be those of an earlier configuration. */
  get #usedUnits(): readonly string[] {
    const keysOf = (index: keyof typeof KEYS): readonly string[] => [...this.#index(index).keys()]
    this.#used ??= [
      ...keysOf('site').map((name) => `/${name}`),
      ...keysOf('service').map((name) => `${name}/`),
      ...keysOf('pool'),
    ]
    return this.#used
  }

  get #known(): ReturnType<typeof readNames> {
    this.#names ??= readNames(this.#configuration)
    return this.#names
  }

  #find(index: keyof typeof KEYS, key: string): readonly PoolMember[] {
    return this.#index(index).get(key) ?? []
  }

  #index(index: keyof typeof KEYS): ReadonlyMap<string, readonly PoolMember[]> {
    this.#members ??= readMembers(
      this.#ids?.map((id) => ({ id })) ?? this.#configuration.endpoints.map(({ endpoint }) => endpoint),
    )
    return this.#indexes.getOrInsertComputed(index, () => Map.groupBy(this.#members!, KEYS[index]))
  }
}

const DIGESTED_MAX = 32_768

const KEYS = {
  endpoint: ({ endpoint }: PoolMember): string => endpoint,
  held: ({ service, endpoint }: PoolMember): string => `${service}/${endpoint}`,
  service: ({ service }: PoolMember): string => service,
  site: ({ site }: PoolMember): string => site,
  pool: formatPoolId,
}

function readMembers(endpoints: readonly { readonly id: string; readonly source?: string }[]): readonly PoolMember[] {
  const members = new Map<string, PoolMember>()
  for (const { id: whole, source } of endpoints) {
    const id = listedId(whole)
    if (!members.has(id)) members.set(id, { id, ...parseEndpointId(id), isOfSource: source !== undefined })
  }
  return [...members.values()]
}

function readNames({ sites, services, hosts }: AddressedConfiguration): {
  readonly sites: ReadonlySet<string>
  readonly services: ReadonlyMap<string, number>
  readonly pools: ReadonlySet<string>
  /** As `unitOf` prints them, without the hosts of templates. */
  readonly units: readonly string[]
} {
  const poolsOf = (some: AddressedConfiguration['services']): readonly string[] =>
    some.flatMap(({ name, pools }) => pools.flatMap(({ nested, siteName }) => (nested ? [] : `${name}/${siteName}`)))
  const declared = services.slice(0, services.length - (hosts?.length ?? 0))
  return {
    sites: new Set(sites.map(({ name }) => name)),
    services: new Map(services.map(({ name, index }) => [name, index])),
    pools: new Set(poolsOf(services)),
    units: [...sites.map(({ name }) => `/${name}`), ...declared.map(({ name }) => `${name}/`), ...poolsOf(declared)],
  }
}
