import { quietMs } from '../../evidence/truth.ts'
import type { SimulatedHistory } from '../../history.ts'
import { OUTSIDE } from '../../layout.ts'
import { broken, brokenBy, KEPT } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { endedMs } from './judge-notices.ts'

/** One event for PagerDuty, or one alert for Alertmanager. */
interface Change {
  readonly receiver: (typeof RECEIVERS)[number]
  readonly key: string
  /** Undefined for an end. */
  readonly text: string | undefined
}

interface Alert {
  readonly receiver: Change['receiver']
  /** The services that its news has named. */
  readonly services: Set<string>
  isFlapping: boolean
  openUntil: number
}

/**
 * Judges promise A7 for each update: an alert is open as long as its own pools fail, and speaks only of these. PagerDuty and Alertmanager
 * take the place of the usual receiver. `pools` has the only address of each service at the site.
 */
export function judgeAlerts(
  { settings, judges }: SimulatedHistory,
  site: string,
  pools: ReadonlyMap<string, string>,
): void {
  settings.files['routing.key'] = '0'.repeat(32)
  settings.more['notify'] = [
    // The path is part of a receiver's name, so all servers read one file.
    {
      url: 'http://pager.invalid/',
      format: 'pagerduty',
      routing_key_file: '../ns1/routing.key',
      page_after: '0s',
      problems: 'off',
    },
    { url: 'http://alerts.invalid/', format: 'alertmanager', problems: 'off' },
  ]
  judges.push(new AlertJudge(site, pools).judge)
}

class AlertJudge {
  readonly #site: string
  readonly #pools: ReadonlyMap<string, string>
  readonly #alerts = new Map<string, Alert>()
  /** By service: when its pool last failed, and when it last worked. */
  readonly #failedAt = new Map<string, number>()
  readonly #workedAt = new Map<string, number>()
  #read = 0

  constructor(site: string, pools: ReadonlyMap<string, string>) {
    this.#site = site
    this.#pools = pools
  }

  readonly judge = (world: World): void => {
    const { outside, network, timeline } = world
    for (const { body } of outside.notices.slice(this.#read))
      for (const change of changesIn(body, this.#site)) this.#receive(world, change)
    this.#read = outside.notices.length
    for (const [service, address] of this.#pools) {
      const times = network.probe(OUTSIDE, address) === 'success' ? this.#workedAt : this.#failedAt
      times.set(service, timeline.now)
    }
    if (network.faults.length > 0 || quietMs(world) < endedMs(world.layout) + LATE_MS) return
    for (const [key, alert] of this.#alerts) this.#judgeEnd(world, key, alert)
    for (const service of this.#pools.keys()) this.#judgeLasting(world, service)
  }

  #receive(world: World, { receiver, key, text }: Change): void {
    const known = this.#alerts.get(key)
    if (text === undefined) {
      if (known !== undefined) known.openUntil = 0
      return
    }
    const { now } = world.timeline
    const [, label, what = ''] = /\b(New|Ongoing)[,:](.*)/.exec(text) ?? []
    const named = this.#pools
      .keys()
      .filter((service) => what.includes(service))
      .toArray()
    const isNew = known === undefined || (label === 'New' && known.openUntil < now)
    const alert = isNew ? { receiver, services: new Set(named), isFlapping: false, openUntil: 0 } : known
    if (label === 'New') for (const service of named) alert.services.add(service)
    const foreign = named.find((service) => !alert.services.has(service))
    world.rule('A7 own text', brokenBy(foreign && `${key} was not about ${foreign}, but now says "${text}"`))
    alert.isFlapping ||= text.includes('flapping')
    alert.openUntil = receiver === 'Alertmanager' ? now + RESOLVE_TIMEOUT_MS : Number.POSITIVE_INFINITY
    this.#alerts.set(key, alert)
  }

  #judgeEnd(world: World, key: string, { services, openUntil, isFlapping }: Alert): void {
    const { timeline, layout } = world
    const since = timeline.now - endedMs(layout) - LATE_MS
    if (services.values().some((service) => (this.#failedAt.get(service) ?? 0) > since)) return
    if (openUntil < timeline.now) world.rule('A7 own end', KEPT)
    else if (isFlapping) world.rule('A7 own end', 'EA3')
    else world.rule('A7 own end', broken(`${key} is open, although all works again for ${[...services].join(', ')}`))
  }

  #judgeLasting(world: World, service: string): void {
    const { now } = world.timeline
    if (now - (this.#workedAt.get(service) ?? 0) < endedMs(world.layout)) return
    const open = this.#alerts
      .values()
      .filter((alert) => alert.openUntil >= now && alert.services.has(service))
      .toArray()
    const lacking = RECEIVERS.find((receiver) => !open.some((alert) => alert.receiver === receiver))
    world.rule('A7 lasting', brokenBy(lacking && `${service} still fails, but has no open alert at ${lacking}`))
  }
}

interface PagerDutyEvent {
  readonly dedup_key: string
  readonly payload?: Readonly<Record<'summary' | 'class' | 'source', string>>
}

interface PostedAlert {
  readonly labels: Readonly<Partial<Record<'alertname' | 'site' | 'update', string>>>
  readonly annotations: { readonly summary: string }
  readonly endsAt?: string
}

/** Leaves out what is not about the failure of this site. An end for PagerDuty does not say what it is about. */
function changesIn(body: object, site: string): readonly Change[] {
  if (Array.isArray(body))
    return (body as readonly PostedAlert[])
      .filter(({ labels }) => labels.alertname === 'WindroseIncident' && labels.site === site)
      .map(({ labels, annotations, endsAt }) => ({
        receiver: 'Alertmanager',
        key: `update ${labels.update ?? 0} at Alertmanager`,
        text: endsAt === undefined ? annotations.summary : undefined,
      }))
  const { dedup_key: key, payload } = body as PagerDutyEvent
  const isOther = payload !== undefined && (payload.class !== 'site_down' || payload.source !== site)
  return isOther ? [] : [{ receiver: 'PagerDuty', key, text: payload?.summary }]
}

const RECEIVERS = ['PagerDuty', 'Alertmanager'] as const
/** The least that the manual allows. */
const RESOLVE_TIMEOUT_MS = 60_000
/** A server may wait so long before it tries a receiver again, or tells a harm again that has lost its alert. */
const LATE_MS = 60_000
