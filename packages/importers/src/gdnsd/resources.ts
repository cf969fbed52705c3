import type { Draft, SourceOrigin, YamlValue } from '../draft.ts'
import { joinFamilies } from '../join-families.ts'
import { readEndpointTarget } from '../names.ts'
import type { AnswerPlan, EndpointDraw, PlannedEndpoint, PlanPart } from '../plan.ts'
import { type GeoMaps, planByMap } from './geo-maps.ts'
import type { ServiceTypes } from './service-types.ts'
import { asVscfHash, asVscfTexts, GdnsdSettings, quoteEntry } from './settings.ts'
import type { Vscf, VscfEntry, VscfHash } from './vscf.ts'

/** Keys that apply to all resources of a plugin. In the simple plugins, every other key is a resource. */
const INHERITED: ReadonlySet<string> = new Set(['up_thresh', 'service_types', 'ignore_health', 'multi'])

interface Definition {
  readonly plugin: string
  readonly entry: VscfEntry
  /** Inherited settings, which the entry may override. */
  readonly inherited: VscfHash
}

/** The resources that zones refer to as `plugin!resource`. */
export class Resources {
  readonly #draft: Draft
  readonly #types: ServiceTypes
  readonly #maps: GeoMaps
  readonly #definitions = new Map<string, Definition>()
  readonly #used = new Set<string>()

  constructor(draft: Draft, plugins: VscfHash, { types, maps }: { types: ServiceTypes; maps: GeoMaps }) {
    this.#draft = draft
    this.#types = types
    this.#maps = maps
    for (const { key: plugin, value } of plugins.values()) {
      const settings = new GdnsdSettings(draft, value)
      const isMeta = plugin === 'metafo' || plugin === 'geoip'
      for (const key of ['maps', 'undefined_datacenters_ok']) settings.take(key)
      const resources = isMeta ? settings.hash('resources') : settings.rest
      const inherited = new Map(settings.rest.entries().filter(([key]) => isMeta || INHERITED.has(key)))
      for (const [name, entry] of resources) {
        if (isMeta || !INHERITED.has(name)) this.#definitions.set(`${plugin}!${name}`, { plugin, entry, inherited })
      }
    }
  }

  /** Resources that nothing has used yet, by `plugin!resource`. */
  get unused(): ReadonlyMap<string, { readonly entry: VscfEntry }> {
    return new Map(this.#definitions.entries().filter(([key]) => !this.#used.has(key)))
  }

  /** The position and comments of a resource in the source. */
  origin(key: string): SourceOrigin {
    return this.#definitions.get(key)?.entry ?? {}
  }

  /** The plan of `plugin!resource`, or of `plugin!resource/datacenter`. If there is none, reports that and returns undefined. */
  plan(key: string, from: VscfEntry['position'], open: readonly string[] = []): AnswerPlan | undefined {
    const definition = this.#definitions.get(key)
    this.#used.add(key)
    if (key === 'null') return fixed('0.0.0.0', '::')
    if (open.includes(key)) return this.#draft.leaveOut(from, `${key} leads back to itself`, 'correct it in the source')
    if (definition !== undefined) {
      const plan = this.#planOf(definition, [...open, key])
      return plan && { ...plan, own: key }
    }
    const [, whole = '', datacenter = ''] = /^(.*)\/([^/]+)$/.exec(key) ?? []
    const resource = this.#definitions.get(whole)
    const part = resource && this.#datacenters(resource, [...open, whole]).sites.get(datacenter)
    if (part !== undefined) return { by: 'order', sites: new Map([[datacenter, part]]) }
    return this.#draft.leaveOut(from, `there is no resource ${key}`, 'correct it in the source')
  }

  #planOf(definition: Definition, open: readonly string[]): AnswerPlan | undefined {
    const { plugin, entry, inherited } = definition
    const { position } = entry
    switch (plugin) {
      case 'static': {
        const target = readEndpointTarget(asVscfTexts(entry.value)[0] ?? '')
        return target && { draw: 'all', endpoints: [target], panic: 0.5 }
      }
      case 'multifo':
      case 'weighted':
      case 'simplefo': {
        const read = { multifo: this.#multifo, weighted: this.#weighted, simplefo: this.#simplefo }[plugin]
        return familiesOf(entry)
          .map((family) => read.call(this, new GdnsdSettings(this.#draft, inherited, family), entry))
          .reduce(joinFamilies)
      }
      case 'metafo': {
        const { sites, order, skipsFirst } = this.#datacenters(definition, open)
        const known = order.filter((name) => sites.has(name))
        const served = skipsFirst && known.length > 1 ? known.slice(1) : known
        return { by: 'order', sites: new Map(served.map((name) => [name, sites.get(name)!])), keepsSite: true }
      }
      case 'geoip': {
        const { sites, map = '', skipsFirst } = this.#datacenters(definition, open)
        const found = this.#maps.get(map)
        if (found !== undefined) return planByMap(this.#draft, found, { name: entry.key, sites, skipsFirst, position })
        return this.#draft.leaveOut(position, `${entry.key}: there is no map "${map}"`, 'correct it in the source')
      }
      default:
        return this.#draft.leaveOut(position, `${plugin}!${entry.key}: windrose has no equivalent of this plugin`)
    }
  }

  /** Reads the datacenters of metafo and geoip resources, which gdnsd allows in six forms. */
  #datacenters({ entry, inherited }: Definition, open: readonly string[]) {
    const settings = new GdnsdSettings(this.#draft, inherited, entry.value)
    const order = settings.list('datacenters') ?? []
    const skipsFirst = settings.flag('skip_first')
    const map = settings.text('map')
    const dcmap = settings.hash('dcmap')
    const plugin = settings.text('plugin') ?? 'multifo'
    const sites = new Map<string, PlanPart>()
    for (const [name, datacenter] of dcmap) {
      const plan = this.#datacenter(
        { plugin, entry: { ...datacenter, key: `${entry.key}/${name}` }, inherited: settings.rest },
        open,
      )
      if (plan !== undefined) sites.set(name, { plan })
    }
    return { order, skipsFirst, map, sites }
  }

  #datacenter({ plugin, entry, inherited }: Definition, open: readonly string[]): AnswerPlan | undefined {
    const { value, position } = entry
    const [, named, resource] = typeof value === 'string' ? (/^%?([^!]*)!(.*)$/.exec(value) ?? []) : []
    if (named === 'reflect') {
      const hint = 'steer a name of its own to "whoami"'
      return this.#draft.leaveOut(
        position,
        `${quoteEntry(entry)}: a site cannot answer with the client's address`,
        hint,
      )
    }
    if (resource !== undefined) return this.plan(`${named || plugin}!${resource}`, position, open)
    if (value === '%null') return this.plan('null', position)
    if (typeof value === 'string' && value.endsWith('.'))
      return this.#planOf({ plugin: 'static', entry, inherited }, open)
    const own = new Map(asVscfHash(value))
    const [inner = plugin] = asVscfTexts(own.get('plugin')?.value ?? [])
    own.delete('plugin')
    return this.#planOf({ plugin: inner, entry: own.size === 0 ? entry : { ...entry, value: own }, inherited }, open)
  }
  /**
   * Converts a `multifo` resource, which answers all addresses that are up. If less than `up_thresh` of them are up, the next datacenter is
   * used.
   */
  #multifo(settings: GdnsdSettings, entry: VscfEntry): AnswerPlan {
    const panic = settings.number('up_thresh') ?? 0.5
    const checks = this.#checks(settings)
    if (settings.flag('ignore_health')) {
      const hint = 'remove the checks of the service to answer with all addresses in any state'
      this.#draft.change(
        entry.position,
        `${entry.key}: windrose does not answer with what is down, as ignore_health did`,
        hint,
      )
    }
    settings.take('multi')
    const endpoints = [...settings.rest.values()].flatMap((address) =>
      this.#endpoint(address, asVscfTexts(address.value)[0], checks),
    )
    return { draw: 'all', endpoints, panic }
  }

  /** Converts a `simplefo` resource, which answers the primary while it is up, otherwise the secondary. */
  #simplefo(settings: GdnsdSettings): AnswerPlan {
    const checks = this.#checks(settings)
    const sites = ['primary', 'secondary'].flatMap((name): [string, PlanPart][] => {
      const entry = settings.take(name)
      const endpoints = entry === undefined ? [] : this.#endpoint(entry, asVscfTexts(entry.value)[0], checks)
      return [
        [
          name,
          { plan: { draw: 'all', endpoints: endpoints.map(({ comment: _, ...endpoint }) => endpoint), panic: 0.5 } },
        ],
      ]
    })
    return { by: 'order', sites: new Map(sites) }
  }

  /**
   * Reads `[ADDRESS, WEIGHT]` entries, or groups of them. Without `multi` one address (or group) is selected by weight. With
   * `multi` each address is included with the probability weight / largest weight, so all are included if the weights are equal;
   * from groups, one address of each is included.
   */
  #weighted(settings: GdnsdSettings, { key, position }: VscfEntry): AnswerPlan {
    const panic = settings.number('up_thresh') ?? 0.5
    const checks = this.#checks(settings)
    const isMulti = settings.flag('multi')
    const read = (entries: Iterable<VscfEntry>): PlannedEndpoint[] =>
      [...entries].flatMap((entry) => {
        const [target, weight] = asVscfTexts(entry.value)
        return this.#endpoint(entry, target, checks).map((endpoint) => ({ ...endpoint, weight: Number(weight) || 1 }))
      })
    const isEven = (weights: readonly number[]): boolean => new Set(weights).size < 2
    const weightsOf = (endpoints: readonly PlannedEndpoint[]): number[] => endpoints.map(({ weight = 1 }) => weight)
    /** Addresses that gdnsd includes with separate probabilities. windrose has no exact equivalent. */
    const several = (endpoints: readonly PlannedEndpoint[]): EndpointDraw => {
      if (!isEven(weightsOf(endpoints))) {
        const hint = 'every answer has all of them now; use policy: weighted for one by weight'
        this.#draft.change(position, `${key}: windrose cannot include each address with a probability of its own`, hint)
      }
      return { draw: 'all', endpoints: endpoints.map(({ weight: _, ...endpoint }) => endpoint), panic }
    }
    const groups = settings.rest
      .values()
      .filter(({ value }) => value instanceof Map)
      .toArray()
    if (groups.length === 0) {
      const endpoints = read(settings.rest.values())
      const isName = endpoints.some(({ as }) => as !== undefined)
      return isMulti && !isName ? several(endpoints) : { draw: 'weighted', endpoints, panic }
    }
    if (checks.length > 0)
      this.#draft.change(position, `${key}: a group gets its full share even while some of its addresses are down`)
    const parts = groups.map((group) => [group.key, read(asVscfHash(group.value).values())] as const)
    const sums = parts.map(([, endpoints]) => weightsOf(endpoints).reduce((sum, weight) => sum + weight, 0))
    if (!isMulti) {
      const sites = parts.map(([name, endpoints], i): [string, PlanPart] => [
        name,
        { plan: several(endpoints), weight: sums[i]! },
      ])
      return { by: 'weight', sites: new Map(sites) }
    }
    if (!isEven(sums)) {
      this.#draft.change(position, `${key}: every answer has one address of each group, whatever its weight`)
    }
    return {
      by: 'each',
      sites: new Map(parts.map(([name, endpoints]) => [name, { plan: { draw: 'weighted', endpoints, panic } }])),
    }
  }

  #checks(settings: GdnsdSettings): readonly YamlValue[] {
    const entry = settings.take('service_types')
    return asVscfTexts(entry?.value ?? []).flatMap((name) => {
      const checks = this.#types(name)
      return (
        checks ??
        this.#draft.leaveOut(entry!.position, `there is no service type "${name}"`, 'correct it in the source') ??
        []
      )
    })
  }

  #endpoint(entry: VscfEntry, text: string | undefined, checks: readonly YamlValue[]): PlannedEndpoint[] {
    const target = readEndpointTarget(text ?? '')
    if (target === undefined) {
      return (
        this.#draft.leaveOut(entry.position, `${quoteEntry(entry)}: not an address`, 'correct it in the source') ?? []
      )
    }
    const comment = [/^\d+$/.test(entry.key) ? [] : entry.key, entry.beside ?? []].flat().join(': ')
    return [{ ...target, checks, comment: comment || undefined }]
  }
}

function fixed(...targets: readonly string[]): AnswerPlan {
  return { draw: 'all', endpoints: targets.map((target) => ({ target })), panic: 0.5 }
}

/**
 * Returns the settings of each address family of a resource, or of its `cnames`, including the common ones; without these the
 * resource itself. Entries of a list get the labels 1, 2 and so on.
 */
function familiesOf({ value, position }: VscfEntry): VscfHash[] {
  const labelled = (items: readonly Vscf[]): VscfHash =>
    new Map(items.map((item, i) => [String(i + 1), { key: String(i + 1), value: item, position }]))
  const whole = value instanceof Map ? (value as VscfHash) : labelled(Array.isArray(value) ? value : [value])
  // In multifo, cnames can be the label of an address.
  const families = ['addrs_v4', 'addrs_v6', 'cnames']
    .flatMap((key) => whole.get(key) ?? [])
    .filter(({ key, value: own }) => key !== 'cnames' || own instanceof Map)
  if (families.length === 0) return [whole]
  const common = [...whole].filter(([, entry]) => !families.includes(entry))
  return families.map((family) => new Map([...common, ...familiesOf(family)[0]!]))
}
