import { formatName, type Name } from '@windrose/dns'
import { formatPrefix, readPrefix } from '@windrose/ip'
import type { Position } from '@windrose/text'
import { areaFromCodes } from '../areas.ts'
import { type Draft, type SourceOrigin, section, type YamlValue } from '../draft.ts'
import { freeName, readEndpointTarget } from '../names.ts'
import type { AnswerPlan, Area, EndpointDraw, PlannedEndpoint, PlanPart } from '../plan.ts'
import { addProbe } from '../probe.ts'
import type { ServedAs } from '../route53/aliases.ts'
import type { SourceValue } from '../source-value.ts'

/** One record of octoDNS: an RRset, perhaps a dynamic one. */
export interface OctodnsRecord {
  readonly owner: Name
  readonly type: string
  /** The TTL in seconds. */
  readonly ttl: number
  /** Whether the record has no TTL, and the default of its provider is not known. */
  readonly isTtlAssumed: boolean
  readonly view: SourceValue
  readonly origin: SourceOrigin
  /** A value of `Route53Provider/ALIAS` or of `PowerDnsProvider/LUA`. The record then has the type of this value. */
  readonly alias?: SourceValue
  readonly lua?: SourceValue
}

/** The values of a record: `values`, or `value` alone. */
export function recordValues(view: SourceValue): readonly SourceValue[] {
  return (view.at('values') ?? view.at('value'))?.items ?? []
}

/**
 * Converts a record. From a pool one value is selected by weight; then come the pools of its fallbacks, and finally the values of
 * the record itself, which have no checks.
 */
export function planOfOctodnsRecord(draft: Draft, written: OctodnsRecord, as: ServedAs): AnswerPlan {
  const record = { ...written, as }
  const { view } = record
  const dynamic = view.at('dynamic')
  const older = view.at('geo')?.entries ?? []
  if (dynamic === undefined && older.length === 0)
    return { draw: 'all', endpoints: endpointsOf(draft, record, recordValues(view), []), panic: 0 }
  const checks = [checkOf(draft, record)].flatMap((check) => check ?? [])
  const read = (values: readonly SourceValue[]): EndpointDraw => ({
    draw: 'weighted',
    endpoints: endpointsOf(draft, record, values, checks),
    panic: 0,
  })
  if (dynamic === undefined) {
    const codes = older.filter(([code, { position }]) => areaOfCode(draft, code, position) !== undefined)
    const areas = codes.map(
      ([code, { position }]) => [areaOfCode(draft, code, position)!, { sites: [code.toLowerCase(), LAST] }] as const,
    )
    const sites = codes.map(([code, { items }]): [string, PlanPart] => [code.toLowerCase(), { plan: read(items) }])
    return {
      by: new Map<string, Area>([...areas, ['default', { sites: [LAST] }]]),
      sites: new Map([...sites, [LAST, { plan: read(recordValues(view)) }]]),
    }
  }
  const pools = new Map(
    (dynamic.at('pools')?.entries ?? []).map(([name, pool]) => [name, { plan: read(recordValues(pool)) }] as const),
  )
  const lastSite = freeName(LAST, (name) => pools.has(name))
  const by = areasOf(draft, record, dynamic, { pools: [...pools.keys()], lastSite })
  const last = endpointsOf(draft, record, recordValues(view), [])
  const isInAll = by.values().every(({ sites }) => {
    const served = new Set(sites.flatMap((site) => pools.get(site)?.plan.endpoints.map(({ target }) => target) ?? []))
    return last.every(({ target }) => served.has(target))
  })
  const plan: EndpointDraw = { draw: 'weighted', endpoints: isInAll ? [] : last, panic: 0 }
  return { by, sites: new Map<string, PlanPart>([...pools, [lastSite, { plan }]]) }
}

/** The site for the values of the record itself. It gets a number if a pool has this name. */
const LAST = 'default'

/** The pool of the first rule for each area, followed by its fallbacks. */
function areasOf(
  draft: Draft,
  record: OctodnsRecord,
  dynamic: SourceValue,
  { pools, lastSite }: { readonly pools: readonly string[]; readonly lastSite: string },
): Map<string, Area> {
  const areas = new Map<string, Area>()
  const fallbacks = fallbacksOf(draft, record, dynamic, pools)
  for (const rule of dynamic.at('rules')?.items ?? []) {
    const { position } = rule
    const pool = rule.textAt('pool') ?? ''
    if (!pools.includes(pool))
      draft.leaveOut(position, `${octodnsRecordTitle(record)}: there is no pool "${pool}"`, 'correct it in the source')
    const sites = [pool]
    for (let next = pool; ; sites.push(next)) {
      next = fallbacks.get(next) ?? lastSite
      if (sites.includes(next)) break
    }
    const codes = (rule.at('geos')?.items ?? []).map((geo) => areaOfCode(draft, geo.text ?? '', geo.position))
    const subnets = (rule.at('subnets')?.items ?? []).map((subnet) => prefixOf(draft, subnet))
    const isLast = codes.length + subnets.length === 0
    for (const area of isLast ? ['default'] : [...codes, ...subnets]) {
      if (area !== undefined && !areas.has(area)) areas.set(area, { sites })
    }
  }
  if (!areas.has('default')) {
    draft.noAnswer(record.view.position, octodnsRecordTitle(record), 'default')
  }
  const last = areas.get('default') ?? { sites: [...pools, lastSite] }
  areas.delete('default')
  return areas.set('default', last)
}

/** The fallback of each pool that has one. octoDNS refuses a fallback that is unknown or leads back, so these are reported. */
function fallbacksOf(
  draft: Draft,
  record: OctodnsRecord,
  dynamic: SourceValue,
  pools: readonly string[],
): Map<string, string> {
  const fallbacks = new Map<string, string>()
  for (const pool of pools) {
    const written = dynamic.at('pools', pool, 'fallback')
    if (written?.text === undefined) continue
    const { text, position } = written
    let end: string | undefined = text
    while (end !== undefined && end !== pool) end = fallbacks.get(end)
    const fault = !pools.includes(text) ? 'is not a pool' : end === pool ? 'leads back to it' : undefined
    if (fault === undefined) fallbacks.set(pool, text)
    else
      draft.leaveOut(
        position,
        `${octodnsRecordTitle(record)}: the fallback "${text}" of pool "${pool}" ${fault}`,
        'correct it in the source',
      )
  }
  return fallbacks
}

/** The area of a geo code of octoDNS: `NA`, `NA-US` or `NA-US-KY`. */
function areaOfCode(draft: Draft, code: string, position: Position): string | undefined {
  const [continent, country, subdivision] = code.split('-')
  const area = areaFromCodes({ continent, country, subdivision })
  return area ?? draft.leaveOut(position, `${code}: not an area`, 'correct it in the source')
}

function prefixOf(draft: Draft, subnet: SourceValue): string | undefined {
  const prefix = readPrefix(subnet.text ?? '')?.prefix
  return prefix === undefined ? draft.leaveOut(subnet.position, `${subnet.text}: not a subnet`) : formatPrefix(prefix)
}

function endpointsOf(
  draft: Draft,
  record: OctodnsRecord & { readonly as: ServedAs },
  values: readonly SourceValue[],
  checks: readonly YamlValue[],
): PlannedEndpoint[] {
  const { type } = record
  return values.flatMap((value): PlannedEndpoint[] => {
    const text = value.textAt('value') ?? value.text ?? ''
    const isName = type === 'CNAME' || type === 'ALIAS'
    const target = readEndpointTarget(isName && !text.endsWith('.') ? `${text}.` : text)
    if (target === undefined || (target.as === 'cname') !== isName) {
      return (
        draft.leaveOut(
          value.position,
          `${octodnsRecordTitle(record)}: "${text}" is not of the type ${type}`,
          'correct it in the source',
        ) ?? []
      )
    }
    const as = isName ? { as: type === 'CNAME' ? record.as : ('alias' as const) } : {}
    const status = value.textAt('status')
    const weight = status === 'down' ? 0 : value.numberAt('weight')
    const comment = status === 'down' ? 'status: down' : value.origin.beside
    return [{ ...target, ...as, weight, checks: status === 'up' ? [] : checks, comment }]
  })
}

/** The check of a record, from `octodns.healthcheck`. By default it is `https://ADDRESS/_dns` with the name of the record. */
function checkOf(draft: Draft, record: OctodnsRecord): YamlValue | undefined {
  const check = record.view.at('octodns', 'healthcheck')
  const { position } = check ?? record.view
  const protocol = (check?.textAt('protocol') ?? 'HTTPS').toUpperCase()
  if (!/^(HTTPS?|TCP|ICMP)$/.test(protocol)) {
    return draft.leaveOut(
      position,
      `${octodnsRecordTitle(record)}: windrose has no check for ${protocol}`,
      'write a check by hand',
    )
  }
  const isTls = protocol === 'HTTPS'
  const port = check?.numberAt('port') ?? 443
  // `host: null` stands for the address that is probed.
  const named = check?.at('host')
  const host = named === undefined ? formatName(record.owner).slice(0, -1).replace(/^\*\./, '') : named.text
  const path = check?.textAt('path') ?? '/_dns'
  // octoDNS providers do not verify the certificate.
  const tls = isTls ? section({ verify: 'off' }) : undefined
  const route53 = record.view.at('octodns', 'route53', 'healthcheck')
  const [interval, threshold] = ['request_interval', 'failure_threshold'].map((key) => route53?.numberAt(key))
  const times = { interval, rise: threshold, fall: threshold }
  const type = protocol.toLowerCase()
  return addProbe(
    draft,
    { type, port: type === 'icmp' ? undefined : port, host, path, tls, status: [200], ...times },
    { position },
  )
}

/** Names a record in findings, such as `www.example.com A`. */
export function octodnsRecordTitle({ owner, type }: OctodnsRecord): string {
  return `${formatName(owner).slice(0, -1)} ${type}`
}
