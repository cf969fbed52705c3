import type { NotifyTarget } from '@windrose/config'
import type { Incident } from '../incidents/incident.ts'
import type { Notice } from '../notices/compose-notice.ts'
import { Notifier } from '../notices/notifier.ts'
import { Receivers } from '../notices/receivers/receivers.ts'
import type { SentNotices } from '../notices/sent-notices.ts'

export const HOOK: NotifyTarget = { kind: 'url', url: 'https://hooks.example.com/secret', format: 'json' }
export const ALERTMANAGER: NotifyTarget = { ...HOOK, format: 'alertmanager', labels: { team: 'dns' } }
export const SECOND = 1000
export const HOUR = 3_600_000

export function failed(service, at, isDown = true) {
  return { service, moved: [], outages: [{ seenAt: at, began: { latest: at }, reason: 'timeout', isDown }] }
}

/** Servers that share what they have sent, and a receiver that may be unreachable. */
export class World {
  /** By topic. Servers in `ownFindings` have others. */
  findings = new Map()
  readonly ownFindings = new Map()
  isInMinority = false
  /** Whether a server can tell that an alert is over whose end it has not seen. */
  knowsEnd = false
  /** The receiver gets the notices, but its responses are lost. */
  losesResponses = false
  /** By server: how long the receiver takes to respond, in seconds. */
  delays = {}
  /** What a mail server has got. */
  readonly mails: { id: string; subject: string; from: string; at: number }[] = []
  readonly #waiting: { until: number; respond: () => void }[] = []
  /** The servers do not hear each other. */
  isSplit = false
  /** The headline about a team. */
  teamHeadline = {}
  /** The monotonic clock, and the time of the receiver. */
  time = 1_000_000_000
  /** How far the clocks of the servers are ahead. */
  aheadMs = 0
  target = HOOK
  otherTargets: readonly NotifyTarget[] = []
  teams: readonly { name: string; services: readonly string[] }[] | undefined
  phase = 'connected'
  grounds = { kind: 'agreed', seenFrom: [] }
  groundsByKind = {}
  overrides = []
  /** The pools that fail a share of their probes. */
  suspects: readonly string[] = []
  failure = new Error('no route')
  incidents: readonly Incident[] = []
  /** The incidents of servers that see something else. */
  readonly own = new Map<string, readonly Incident[]>()
  /** The incidents in the archive. */
  recorded: readonly Incident[] = []
  readonly received: string[] = []
  readonly notices: Notice[] = []
  readonly posted: { labels: object; startsAt?: string; endsAt?: string; from: string; at: number }[] = []
  readonly pages = []
  readonly lines: string[] = []
  /** Names of the servers that can reach the receiver. */
  readonly online = new Set(['ns1', 'ns2', 'ns3'])
  readonly alive = ['ns1', 'ns2', 'ns3']
  readonly sent = new Map<string, SentNotices>()
  /** By server: the keys that fire there, and all that it has published about them. */
  readonly firing = new Map()
  readonly firingParts = new Map()
  /** What PagerDuty has got. */
  readonly events = []
  /** All alerts that Alertmanager has got. `posted` has only the first of each request. */
  readonly alerts = []
  readonly #heardAt = new Map(this.alive.map((name) => [name, this.time]))
  /** By server: when its checks will have caught up with its start. */
  readonly settledAt = new Map()
  readonly notifiers = new Map(this.alive.map((name) => [name, this.start(name)]))

  start(name: string): Notifier {
    const line = (_: object, message: string) => void this.lines.push(message)
    const control = { url: '', listen: [{ address: '127.0.0.1', family: 4, port: 8053 }] }
    const configuration = () => ({
      notify: [this.target, ...this.otherTargets],
      health: { namespace: 'prod' },
      control,
      sites: [],
      templates: [],
      teams: this.teams,
      services: [],
      hosts: [],
    })
    const served = {
      get current() {
        return { compiled: { configuration: configuration() } }
      },
    }
    const part = {
      publish: (sent) => void this.sent.set(name, sent),
      all: () => [...this.sent].flatMap(([other, body]) => (other === name || this.isSplit ? [] : [{ body }])),
    }
    const clock = { now: () => this.time, timeMs: () => this.time + this.aheadMs }
    const firing = (read) => ({
      publish: (body) => {
        this.firing.set(name, new Set(body.filter((key) => typeof key === 'string')))
        this.firingParts.set(name, body)
      },
      of: (key) => read(this.firingParts.get(key)),
    })
    const poll = (incidents) =>
      new Map(incidents.map((incident) => [incident.site, { kind: 'site_down', subject: incident.site, incident }]))
    const contact = () => ({ phase: this.phase, lastCut: { to: 0 } })
    const senderNow = () => {
      const rank = this.isSplit ? 0 : this.alive.indexOf(name)
      return {
        now: this.time,
        contact: contact(),
        vantage: name,
        rank,
        recoveryMs: this.settledAt.get(name) ?? 0,
        isInMinority: this.isInMinority,
      }
    }
    const peers = () =>
      [...this.#heardAt].map(([key, at]) => ({
        key,
        kind: 'server',
        isAlive: key !== name && !this.isSplit && this.alive.includes(key),
        ageMs: key === name || this.isSplit ? HOUR : this.time - at,
        body: {},
      }))
    const sendNotice = async (_, body) => {
      if (!this.online.has(name)) throw this.failure
      if (Array.isArray(body)) {
        this.posted.push({ ...body[0], from: name, at: this.time })
        this.alerts.push(...body)
      } else if (body.event_action) this.events.push(body)
      else if (body.incident === undefined) this.mails.push({ ...body, from: name, at: this.time })
      else {
        const notice = body as Notice
        this.notices.push(notice)
        this.received.push(`${name}: ${notice.incident.site || notice.kind} ${notice.status}`)
      }
      const until = this.time + this.delays[name] * SECOND
      if (name in this.delays) await new Promise((respond) => this.#waiting.push({ until, respond }))
      if (this.losesResponses) throw this.failure
      return this.time
    }
    const overrides = () => this.overrides
    const suspects = () => this.suspects
    const log = { info: line, warn: line, error: line }
    const fleet = {
      clock,
      prober: {},
      get overrides() {
        return { inForce: overrides() }
      },
      parts: { share: (which, { read }) => (which === 'told' ? part : firing(read)) },
      get peers() {
        return peers()
      },
      get contact() {
        return contact()
      },
    }
    const server = { host: { sendNotice }, served, fleet, log }
    return new Notifier(
      server,
      {
        poll,
        describeSender: senderNow,
        knowsEnd: () => this.knowsEnd,
        seenFrom: () => [],
        groundsOf: ({ kind }) => this.groundsByKind[kind] ?? this.grounds,
        listSuspects: suspects,
      },
      {
        headline: (team) => (team === undefined ? {} : this.teamHeadline),
        respondsWithErrors: () => false,
        findIncident: (id) => this.recorded.find((incident) => incident.id === id),
        onPage: (_, page) => this.pages.push(page),
      },
      new Receivers(server),
    )
  }

  down(site = 'fra'): void {
    const at = this.time + this.aheadMs
    const times = { firstFailureAt: at, downAt: at, worseAt: at, cachesExpireAt: at, upAt: undefined }
    const rest = {
      services: [failed('web', at)],
      reason: 'timeout',
      servers: [],
      full: [],
      isRemoved: false,
    }
    this.incidents = [{ id: `${site}-${at}`, site, ...rest, ...times }]
  }

  /** Adds a service to the open incident, or lets it fail again. */
  worsen(service = 'api', more = {}): void {
    this.incidents = this.incidents.map((incident) => {
      const others = incident.services.filter((affected) => affected.service !== service)
      return { ...incident, services: [...others, { ...failed(service, this.time), ...more }] }
    })
  }

  /** Without a service, the incident ends. */
  up(service?: string): void {
    const at = this.time + this.aheadMs
    const end = (affected) => ({
      ...affected,
      now: 'over',
      unserved: [],
      outages: [{ ...affected.outages[0], ended: { latest: at } }],
    })
    this.incidents = this.incidents.map((incident) => ({
      ...incident,
      services: incident.services.map((affected) =>
        affected.service === (service ?? affected.service) ? end(affected) : affected,
      ),
      upAt: service === undefined ? at : undefined,
    }))
  }

  async pass(seconds: number): Promise<void> {
    for (const end = this.time + seconds * SECOND; this.time < end; this.time += 2 * SECOND) {
      for (const { until, respond } of this.#waiting) if (until <= this.time) respond()
      for (const name of this.alive) {
        this.#heardAt.set(name, this.time)
        this.notifiers.get(name)!.poll(this.own.get(name) ?? this.incidents)
        this.notifiers.get(name)!.pollFindings(this.ownFindings.get(name) ?? this.findings)
        await new Promise(setImmediate)
      }
    }
  }
}
