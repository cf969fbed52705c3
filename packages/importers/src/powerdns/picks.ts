import type { Position } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { type Draft, section } from '../draft.ts'
import { readTarget } from '../names.ts'
import type { Draw, Plan, PlannedEndpoint, PlanPart } from '../plan.ts'
import { addProbe, addScript, type Probe } from '../probe.ts'
import { itemsOf, LuaFault, type LuaValue, tableOf, textOf } from './lua.ts'

/** The record for which answers are selected. */
export interface Picking {
  readonly draft: Draft
  readonly position: Position
  /** The name and type of the record: `www.example.com A`. */
  readonly name: string
  readonly type: string
  /** How names in an answer are served. */
  readonly as: 'cname' | 'alias'
  /** The site at the location of an address; undefined if no database has it. */
  readonly siteOf: (address: string) => string | undefined
}

/** Converts a value to a plan: the value itself, or what a function selected. Undefined for no answer. */
export function planOfValue(picking: Picking, value: LuaValue): Plan | undefined {
  if (typeof value === 'object' && ('draw' in value || 'by' in value)) return value as Plan
  const endpoints = endpointsOf(picking, value)
  return endpoints.length === 0 ? undefined : { draw: 'all', endpoints, panic: 0 }
}

function endpointsOf({ type, as }: Picking, value: LuaValue): PlannedEndpoint[] {
  return itemsOf(value).map((item) => {
    const text = textOf(item)
    const isName = type === 'CNAME'
    const target = readTarget(isName && !text.endsWith('.') ? `${text}.` : text)
    const isOfType = isName ? target?.as !== undefined : target?.target.includes(':') === (type === 'AAAA')
    if (target === undefined || !isOfType) throw new LuaFault(`"${text}" is not of the type ${type}`)
    return isName ? { ...target, as } : target
  })
}

const DRAWS: ReadonlyMap<string, Draw['draw']> = new Map([
  ['all', 'all'],
  ['pickrandom', 'weighted'],
  ['pickhashed', 'consistent'],
  ['pickwrandom', 'weighted'],
  ['pickwhashed', 'consistent'],
  ['pickchashed', 'consistent'],
  ['random', 'weighted'],
  ['hashed', 'consistent'],
])

/**
 * Converts a call of a PowerDNS function that selects answers. With a hash, clients keep their answer in windrose too, but it may
 * be another one than before.
 */
export function pick(picking: Picking, name: string, values: readonly LuaValue[]): Plan {
  const [first, second, third] = values
  const draw = DRAWS.get(name)
  if (draw !== undefined && /^pick(w|ch)/.test(name)) {
    const endpoints = itemsOf(first).flatMap((pair) => {
      const [weight, value] = itemsOf(pair)
      return endpointsOf(picking, value).map((endpoint) => ({ ...endpoint, weight: Number(weight) || 0 }))
    })
    return { draw, endpoints, panic: 0 }
  }
  if (draw !== undefined) return { draw, endpoints: endpointsOf(picking, first), panic: 0 }
  switch (name) {
    case 'pickrandomsample':
      return { draw: 'weighted', answers: Number(first) || 1, endpoints: endpointsOf(picking, second), panic: 0 }
    case 'pickclosest':
      return closest(picking, endpointsOf(picking, first))
    case 'ifportup':
      return pickUp(picking, itemsOf(second), { options: third, probe: () => ({ type: 'tcp', port: Number(first) }) })
    case 'ifurlup':
      return pickUp(picking, itemsOf(second), { options: third, probe: (options) => httpProbe(first, options) })
    case 'ifurlextup': {
      // Each address has its own URL on another server, so a command checks it.
      const urls = new Map(itemsOf(first).flatMap((group) => [...tableOf(group).fields]))
      const sets = itemsOf(first).map((group) => ({ list: [...tableOf(group).fields.keys()], fields: new Map() }))
      const script = addScript(picking.draft, 'url-is-up', URL_IS_UP, picking.position)
      const probe = ({ stringmatch, httpcode = '200' }: Options, address: string): Probe => {
        const command = [
          script,
          textOf(urls.get(address)),
          httpcode,
          ...(stringmatch === undefined ? [] : [stringmatch]),
        ]
        return { type: 'command', command }
      }
      return pickUp(picking, sets, { options: second, probe })
    }
    default:
      throw new LuaFault(REASONS.get(name) ?? `${name}() has no counterpart in windrose`)
  }
}

/**
 * Arguments: the URL, the status, and a text that the body must contain. curl writes the status behind the body. Like PowerDNS, it
 * follows redirects and does not verify certificates.
 */
const URL_IS_UP = `case $(curl -ksSL -w '%{http_code}' -- "$1") in *"$3"*"$2") ;; *) false ;; esac`

const FROM_NAME = 'the answer depends on the queried name'
const REASONS: ReadonlyMap<string, string> = new Map([
  ['closestMagic', FROM_NAME],
  ['createForward', FROM_NAME],
  ['createForward6', FROM_NAME],
  ['createReverse', FROM_NAME],
  ['createReverse6', FROM_NAME],
  ['filterForward', FROM_NAME],
  ['picknamehashed', 'windrose chooses by the client, not by the queried name'],
  ['latlon', 'steer a name to "whoami" to see where a client is'],
  ['latlonloc', 'steer a name to "whoami" to see where a client is'],
])

type Options = Readonly<Record<string, string | undefined>>

interface Checked {
  readonly options: LuaValue
  readonly probe: (options: Options, address: string) => Probe
}

/** In seconds. A larger timeout was meant in milliseconds. */
const TIMEOUT_MAX = 10

/** Selects among healthy endpoints, from the first set that has any. */
function pickUp(picking: Picking, values: readonly LuaValue[], checked: Checked): Plan {
  const { draft, position } = picking
  const fields = checked.options === undefined ? [] : [...tableOf(checked.options).fields]
  const options: Options = Object.fromEntries(fields.map(([key, value]) => [key, String(value)]))
  const number = (key: string, usual: number): number => Number(options[key]) || usual
  const [timeout, source] = [Math.min(number('timeout', 2), TIMEOUT_MAX), options['source']]
  if (number('timeout', 2) > TIMEOUT_MAX) {
    draft.change(
      position,
      `${picking.name}: checks wait ${TIMEOUT_MAX} s, not ${options['timeout']} s`,
      'set "timeout"',
    )
  }
  const backup = options['backupSelector']
  if (backup !== undefined && backup !== (options['selector'] ?? 'random')) {
    const hint = backup === 'empty' ? 'set "on_all_down: nodata" in the service' : undefined
    const what = `backupSelector='${backup}': when all are down, windrose chooses as if all were up`
    draft.change(position, `${picking.name}: ${what}`, hint)
  }
  const times = {
    interval: Math.max(number('interval', 5), timeout + 1),
    timeout,
    rise: 1,
    fall: number('minimumFailures', 1),
    source: source === undefined || readAddress(source) === undefined ? undefined : source,
  }
  const sets = values.every((value) => typeof value === 'string') ? [{ list: values, fields: new Map() }] : values
  if (sets.length > 1) {
    draft.change(position, `${picking.name}: when all sets are down, windrose answers from the first one, not from all`)
  }
  const plans = sets.map((set): Plan => {
    const endpoints = endpointsOf(picking, set).map((endpoint) => {
      const probe = checked.probe(options, endpoint.target)
      return { ...endpoint, checks: [addProbe(draft, { ...times, ...probe }, { position })] }
    })
    if (options['selector'] === 'pickclosest') return closest(picking, endpoints)
    const draw = DRAWS.get(options['selector'] ?? 'random')
    if (draw === undefined) throw new LuaFault(`the selector ${options['selector']} has no counterpart in windrose`)
    return { draw, endpoints, panic: 0 }
  })
  const names = ['main', 'backup']
  return { by: 'order', sites: new Map(plans.map((plan, i) => [names[i] ?? `backup-${i}`, { plan }])) }
}

function httpProbe(value: LuaValue, options: Options): Probe {
  const text = textOf(value)
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url === undefined || !/^https?:$/.test(url.protocol)) throw new LuaFault(`${text} is not an http or https URL`)
  const { useragent, stringmatch, byteslimit, httpcode = 200 } = options
  return {
    type: url.protocol.slice(0, -1),
    port: url.port === '' ? undefined : Number(url.port),
    path: `${url.pathname}${url.search}`,
    host: url.hostname.replace(/^\[|\]$/g, ''),
    // PowerDNS does not verify the certificate, and follows redirects.
    tls: url.protocol === 'https:' ? section({ verify: 'off' }) : undefined,
    redirects: 10,
    headers: useragent === undefined ? undefined : section({ 'User-Agent': useragent }),
    status: [Number(httpcode)],
    body: stringmatch,
    bodyLimit: Number(byteslimit) || undefined,
  }
}

/** PowerDNS looks up the location of each address; here each location becomes a site with coordinates. */
function closest({ siteOf }: Picking, endpoints: readonly PlannedEndpoint[]): Plan {
  const sites = new Map<string, PlanPart & { readonly plan: Draw }>()
  for (const endpoint of endpoints) {
    const site = siteOf(endpoint.target)
    if (site === undefined) throw new LuaFault(`no database knows where ${endpoint.target} is`)
    const known = sites.get(site)?.plan.endpoints ?? []
    sites.set(site, { plan: { draw: 'weighted', endpoints: [...known, endpoint], panic: 0 } })
  }
  return { by: 'distance', sites }
}
