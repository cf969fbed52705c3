import type { NotifyTarget } from '@windrose/config'
import type { Incident } from '../incidents/incident.ts'
import { problemsOf } from '../incidents/incident-problems.ts'
import { Failbacks } from '../notifications/failbacks.ts'
import type { Notification } from '../notifications/formats/format.ts'
import type { LogEntries } from '../notifications/log-entries.ts'
import { Notifier } from '../notifications/notifier.ts'
import { Receivers } from '../notifications/receivers/receivers.ts'

export const HOOK: NotifyTarget = { kind: 'url', url: 'https://hooks.example.com/secret', format: 'json' }
export const ALERTMANAGER: NotifyTarget = { ...HOOK, format: 'alertmanager', labels: { team: 'dns' } }
export const SECOND = 1000
export const HOUR = 3_600_000

export function failed(service, at, isDown = true) {
  return { service, moved: [], outages: [{ seenAt: at, began: { latest: at }, reason: 'timeout', isDown }] }
}

/** A problem of one service, as the alarm and other detectors give it. */
export function problemOf(kind, service, more = {}) {
  const isAlarm = kind.endsWith('s_failing')
  const impact = {
    kind: kind === 'answers_failing' ? 'no_address' : 'partial',
    service,
    clients: service,
    key: service,
    family: 'ipv4 ',
  }
  const subject = isAlarm ? '' : service
  return {
    kind,
    subject,
    about: { services: [service] },
    message: `${service} fails`,
    ...(isAlarm && { impact }),
    ...more,
  }
}

/** Servers that share what they have sent, and a receiver that may be unreachable. */
export class World {
  /** Those that no incident has. */
  problems = []
  isInMinority = false
  isOnlyServer = false
  /** Whether a server can tell that an alert is over whose end it has not seen. */
  knowsEnd = false
  /** The receiver gets the notifications, but its responses are lost. */
  losesResponses = false
  /** By server: how long the receiver takes to respond, in seconds. */
  delays = {}
  /** What a mail server has got. */
  readonly mails: { id: string; subject: string; from: string; at: number }[] = []
  readonly #waiting: { until: number; respond: () => void }[] = []
  /** The servers do not hear each other. */
  isSplit = false
  /** The last change of any service. */
  change
  control = {}
  /** The monotonic clock, and the time of the receiver. */
  time = 1_000_000_000
  /** How far the clocks of the servers are ahead. */
  aheadMs = 0
  target = HOOK
  otherTargets: readonly NotifyTarget[] = []
  teams: readonly { name: string; services: readonly string[] }[] | undefined
  phase = 'connected'
  /** The kinds of problem that the servers doubt. */
  doubted: readonly string[] = []
  overrides = []
  failure = new Error('no route')
  incidents: readonly Incident[] = []
  /** The incidents of servers that see something else. */
  readonly own = new Map<string, readonly Incident[]>()
  /** The incidents in the archive. */
  recorded: readonly Incident[] = []
  readonly received: string[] = []
  readonly notifications: Notification[] = []
  readonly posted: { labels: object; startsAt?: string; endsAt?: string; from: string; at: number }[] = []
  readonly pages = []
  readonly lines: string[] = []
  /** Names of the servers that can reach the receiver. */
  readonly online = new Set(['ns1', 'ns2', 'ns3'])
  readonly alive = ['ns1', 'ns2', 'ns3']
  readonly sent = new Map<string, LogEntries>()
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
  readonly #failbacks = new Map()
  readonly notifiers = new Map(this.alive.map((name) => [name, this.start(name)]))

  start(name: string): Notifier {
    const line = (_: object, message: string) => void this.lines.push(message)
    const control = { listen: [{ address: '127.0.0.1', family: 4, port: 8053 }] }
    const configuration = () => ({
      notify: [this.target, ...this.otherTargets],
      health: { namespace: 'prod' },
      control: { ...control, ...this.control },
      sites: [],
      templates: [],
      teams: this.teams,
      services: [],
      endpoints: [],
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
    const contact = () => ({ phase: this.phase, awaitsPeers: this.phase === 'starting', lastCut: { to: 0 } })
    const senderNow = () => {
      const rank = this.isSplit ? 0 : this.alive.indexOf(name)
      return {
        now: this.time,
        contact: contact(),
        vantage: name,
        rank,
        aloneMs: 0,
        isOnlyServer: this.isOnlyServer,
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
    const sendNotification = async (_, body) => {
      if (!this.online.has(name)) throw this.failure
      if (Array.isArray(body)) {
        this.posted.push({ ...body[0], from: name, at: this.time })
        this.alerts.push(...body)
      } else if (body.event_action) this.events.push(body)
      else if (body.incident === undefined) this.mails.push({ ...body, from: name, at: this.time })
      else {
        this.notifications.push(body)
        this.received.push(`${name}: ${body.incident.site || body.kind} ${body.status}`)
      }
      const until = this.time + this.delays[name] * SECOND
      if (name in this.delays) await new Promise((respond) => this.#waiting.push({ until, respond }))
      if (this.losesResponses) throw this.failure
      return this.time
    }
    const overrides = () => this.overrides
    const log = { info: line, warn: line, error: line }
    const fleet = {
      clock,
      prober: {},
      problems: { set: () => {} },
      endpointIndex: { configuration: {} },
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
    this.#failbacks.set(name, new Failbacks(fleet))
    const server = { id: name, host: { sendNotification }, served, fleet, log }
    return new Notifier(
      server,
      {
        poll: senderNow,
        knowsEnd: () => this.knowsEnd,
        weigh: ([{ kind }]) => ({ sureAt: this.doubted.includes(kind) ? Number.POSITIVE_INFINITY : 0, seenFrom: [] }),
      },
      {
        findChange: () => this.change,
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
        const incidents = this.own.get(name) ?? this.incidents
        const failures = incidents.filter(({ upAt }) => upAt === undefined).flatMap(problemsOf)
        const atSites = this.#failbacks
          .get(name)
          .extend(failures)
          .map((problem) => (this.isInMinority ? { ...problem, isDormant: true } : problem))
        this.notifiers.get(name)!.poll([...atSites, ...this.problems], incidents)
        await new Promise(setImmediate)
      }
    }
  }
}
