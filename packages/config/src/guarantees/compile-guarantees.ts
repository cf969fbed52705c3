import { formatName } from '@windrose/dns'
import { type AreaMatcher, areaProblem, type Database, readAreaKey } from '@windrose/geo'
import type { Service } from '@windrose/steering'
import { formatPlainCount, isPoolReference, serviceOfId } from '@windrose/text'
import { type Compilation, isLeftOut, reportError, reportUnchecked } from '../compilation.ts'
import type { Configuration } from '../configuration.ts'
import { embeddingProblem } from '../geo/embedding-prefix.ts'
import { listAreaGroups, membersOfArea } from '../geo/named-areas.ts'
import { type Hint, suggest } from '../problems/hint.ts'
import type { GuaranteeSettings } from '../schema/guarantees.ts'
import { explainNoService } from '../services/draft-service.ts'
import { servicesWithin } from '../services/nest-services.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt } from '../yaml/source-document.ts'
import { steeredServices } from '../zones/compile-steer-file.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'
import type { Guarantee } from './guarantee.ts'

/** What guarantees refer to. */
interface Known extends Pick<Configuration, 'sites' | 'services' | 'templates'> {
  readonly zones: readonly ConfiguredZone[]
  readonly databases: readonly Database[] | undefined
}

/** A guarantee that is being compiled. */
interface Entry extends Known {
  readonly compilation: Compilation
  readonly written: GuaranteeSettings
  readonly path: DocumentPath
}

/** Resolves the names in `guarantees`. The package `guarantees` proves them, because that takes the client maps. */
export function compileGuarantees(compilation: Compilation, known: Known): Pick<Configuration, 'guarantees'> {
  const { guarantees = [] } = compilation.settings
  if (guarantees.length === 0) return {}
  const names = steeredServices(compilation)
  const copied = new Set(known.templates.map(({ service }) => service))
  const steered = known.services.filter(({ name, index }) => names.has(name) || copied.has(index))
  const compiled = {
    guarantees: guarantees.flatMap((written, i): Guarantee[] => {
      const entry = { ...known, compilation, written, path: ['guarantees', i] }
      const { team, index = i } = compilation.teams?.guarantees.get(i) ?? {}
      const own = new Set(compilation.teams?.all.find(({ name }) => name === team)?.services)
      const services = findServices(
        entry,
        team === undefined ? steered : steered.filter(({ name }) => own.has(serviceOfId(name))),
      )
      const clients = readClients(entry)
      const claim = readClaim(entry, services)
      if (claim === undefined) return []
      const { position, sourceLine } = problemAt(compilation.document, {
        severity: 'error',
        path: entry.path,
        message: '',
      })
      const at = { position, ...(sourceLine === undefined ? {} : { sourceLine }) }
      const lost = written.survives ?? written.lost
      const indexes = services.map(({ index }) => index)
      return [
        {
          name: `guarantees[${index}]${team === undefined ? '' : ` of team ${team}`}`,
          ...(team !== undefined && { team }),
          text: formatGuarantee(written),
          at,
          clients,
          services: indexes,
          lost,
          claim,

          copiedZones: findCopiedZones(known, new Set(indexes)),
        },
      ]
    }),
  }
  if (known.databases !== undefined || compilation.isOffServer !== true) return compiled
  reportUnchecked(compilation, ['guarantees'], 'a proof needs the geo databases')
  return {}
}

function findCopiedZones({ zones, templates }: Known, services: ReadonlySet<number>): readonly string[] {
  return zones.flatMap(({ apex, secondaries, steered }) => {
    if (secondaries === undefined) return []
    const name = formatName(apex).toLowerCase()
    const answering = [...steered, ...templates.filter(({ zone }) => zone === name)]
    return answering.some(({ service }) => services.has(service)) ? name : []
  })
}

function findServices(
  { compilation, written, path, services }: Entry,
  steered: readonly Service[],
): readonly Service[] {
  const { service: name } = written
  if (name === undefined) {
    if (steered.length === 0 && compilation.leftOut.size === 0 && compilation.teams === undefined) {
      reportError(compilation, path, 'no name is steered to a service', 'steer a name, or add "service: NAME"')
    }
    return steered
  }
  const found = services.filter((service) => service.name === name)
  if (found.length === 0 && !isLeftOut(compilation, 'services', name)) {
    const { message, hint } = isPoolReference(name)
      ? { message: `no name is steered to "${name}"`, hint: 'name the whole service' }
      : explainNoService(services, name)
    reportError(compilation, [...path, 'service'], message, hint)
  }
  return found
}

function readClients({ compilation, written: { clients }, path, databases }: Entry): Guarantee['clients'] {
  const keys = [clients].flat()
  const matchers = keys.flatMap((key, i): readonly AreaMatcher[] => {
    if (key === 'all') return []
    const refuse = (message: string, hint: Hint): [] => {
      reportError(compilation, [...path, 'clients', ...(typeof clients === 'string' ? [] : [i])], message, hint)
      return []
    }
    let members = membersOfArea(compilation.settings, key)
    if (members === undefined) {
      const read = readAreaKey(key)
      if (read.kind === 'default') return refuse('"default" is an area of geo steps only', 'write all')
      const areas = (): string[] => ['all', ...Object.keys(listAreaGroups(compilation.settings))]
      if (read.kind === 'wrong') return refuse(read.message, suggest(key, areas, read.hint))
      members = [read.of]
    }
    return members.flatMap((of) => {
      const problem = of.kind === 'prefix' ? embeddingProblem(of.prefix) : databases && areaProblem(of, databases)
      return problem === undefined ? [of] : refuse(problem.message, problem.hint)
    })
  })
  return keys.includes('all') ? undefined : matchers
}

function readClaim(entry: Entry, services: readonly Service[]): Guarantee['claim'] | undefined {
  const { compilation, written, path, sites } = entry
  const { served_by: servedBy, within, survives, lost, load } = written
  if ([servedBy, within, survives].filter((form) => form !== undefined).length !== 1) {
    const message = 'expected exactly one of "served_by", "within" and "survives"'
    reportError(compilation, path, message, 'write one guarantee for each')
    return undefined
  }
  if (survives !== undefined && lost !== undefined) {
    reportError(compilation, [...path, 'lost'], '"survives" is already the number of lost sites', 'remove "lost"')
  }
  if (survives === undefined && load !== undefined) {
    reportError(compilation, [...path, 'load'], '"load" belongs to "survives"', 'remove it')
  }
  if (servedBy !== undefined) return { kind: 'served_by', sites: findSites(entry, servedBy) }
  const pools = services.flatMap((service) => servicesWithin(service)).flatMap((service) => service.pools)
  const used = new Set(pools.flatMap(({ site, nested }) => (nested === undefined ? (sites[site] ?? []) : [])))
  if (within === undefined) {
    if (load !== undefined && used.size > 0 && used.values().every(({ capacity }) => capacity === undefined)) {
      reportError(compilation, [...path, 'load'], 'no site has a capacity to compare it with', 'give the sites one')
    }
    return { kind: 'survives', load }
  }
  for (const { name, latitude } of used) {
    if (latitude !== undefined) continue
    reportError(compilation, [...path, 'within'], `the site "${name}" has no location`, 'add at: [LATITUDE, LONGITUDE]')
  }
  return { kind: 'within', km: within }
}

function findSites({ compilation, path, sites }: Entry, names: readonly string[]): readonly number[] {
  const known = sites.map(({ name }) => name)
  return names.flatMap((name, i) => {
    if (known.includes(name)) return known.indexOf(name)
    if (!isLeftOut(compilation, 'sites', name)) {
      const hint = suggest(name, () => known, 'give it an entry in "sites"')
      reportError(compilation, [...path, 'served_by', i], `there is no site "${name}"`, hint)
    }
    return []
  })
}

function formatGuarantee({
  clients,
  service,
  served_by: sites,
  within,
  survives,
  lost,
  load,
}: GuaranteeSettings): string {
  const who = clients === 'all' ? 'all clients' : [clients].flat().join(', ')
  const how = sites === undefined ? (within === undefined ? '' : ` within ${within} km`) : ` by ${sites.join(', ')}`
  const under = load === undefined ? '' : ` at a load of ${load}`
  const subject = service === undefined ? who : `${who} of ${service}`
  return `${subject} served${how}${under}${formatLoss(survives ?? lost)}`
}

function formatLoss(sites: number | undefined): string {
  if (sites === undefined) return ', whatever fails'
  return sites === 0 ? ' with all sites up' : ` with up to ${formatPlainCount(sites, 'site')} down`
}
