import { KINDS, NOTE_KINDS } from '@windrose/api'
import {
  type Fleet,
  isInMinority,
  type Problem,
  problemKey,
  SELF,
  THIS_SERVER,
  unreliableKey,
  votingMs,
} from '@windrose/fleet'
import { minOf, SILENCE_MS } from '@windrose/system'
import { parsePoolId } from '@windrose/text'
import type { Incident } from '../incidents/incident.ts'
import { problemsOf } from '../incidents/incident-problems.ts'
import { TOGETHER_MS } from '../status/find-causes.ts'
import { Failbacks } from './failbacks.ts'
import { isAlarm } from './groups.ts'
import { findPlannedWork, type Listener } from './planned-work.ts'

/** Collects the problems of all detectors, as this server may send them. */
export class PresentProblems {
  /** Those of the kind `site_down`, at the last call of `list`. */
  atSites: readonly Problem[] = []
  readonly #fleet: Fleet
  readonly #server: string
  readonly #listeners: () => readonly Listener[]
  readonly #failbacks: Failbacks
  /** By unreliable pool: when its clients first had to stay, in epoch milliseconds. */
  #stuckAt: ReadonlyMap<string, number | undefined> = new Map()

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string, listeners: () => readonly Listener[] = () => []) {
    this.#listeners = listeners
    this.#fleet = fleet
    this.#server = server
    this.#failbacks = new Failbacks(fleet)
  }

  /** `incidents` are the open ones. */
  list(alarms: readonly Problem[], incidents: readonly Incident[]): readonly Problem[] {
    const announced = this.#fleet.outages.all
    const isAnnounced = ({ about }: Problem): boolean =>
      about.services?.every((service) => announced.has(service)) === true
    const failures = incidents.flatMap(problemsOf)
    this.atSites = this.#failbacks.extend(failures)
    // An announced outage ends its pages. Its tickets stay open, but there are no new ones.
    const reported = this.#listReported().flatMap((problem) =>
      !isAnnounced(problem) ? problem : KINDS[problem.kind].severity === 'ticket' ? dormant(problem) : [],
    )
    return [...this.#asMinority(incidents, [...this.atSites, ...reported]), ...this.#bySender(alarms)]
  }

  /** The problems of the alarm are left out: its own list names the clients. */
  #listReported(): readonly Problem[] {
    const { problems, contact } = this.#fleet
    const planned: ReadonlySet<Problem> = findPlannedWork(this.#fleet, this.#listeners())
    const keyOfPool = this.#keysOfUnreliable()
    const isSent = ({ kind }: Problem): boolean => KINDS[kind].sentTo !== 'none' && !isAlarm({ kind })
    const found: Problem[] = [...problems.all.filter(isSent), ...problems.listNotes('sent', SENT_NOTES)]
    // One endpoint that answers again ends a cut, and the control servers may still contradict that.
    if (votingMs(contact, SELF) < SILENCE_MS)
      found.push({ kind: 'cut_off', subject: '', about: THIS_SERVER, message: '', isDormant: true })
    return found.map((problem) => ({
      ...(planned.has(problem) ? dormant(problem) : problem),
      subject: problem.subject || this.#server,
      // A ticket has the word "here", and a receiver does not know where that is.
      ...(KINDS[problem.kind].severity === 'ticket' && { message: `${problem.message} (from ${this.#server})` }),
      ...(problem.kind === 'pool_unreliable' && {
        impact: {
          kind: 'partial',
          service: problem.about.services![0]!,
          clients: problem.subject,
          key: keyOfPool(problem),
        },
      }),
    }))
  }

  #keysOfUnreliable(): (problem: Problem & { readonly level?: string }) => string {
    const { problems, clock } = this.#fleet
    const all = problems.all.filter(({ kind }) => kind === 'pool_unreliable')
    this.#stuckAt = new Map(
      all.map(({ subject, level }) => [
        subject,
        this.#stuckAt.get(subject) ?? (level === 'error' ? clock.timeMs() : undefined),
      ]),
    )
    const bySite = Map.groupBy(all, ({ subject }) => parsePoolId(subject).site)
    const firstAt = new Map(bySite.entries().map(([site, some]) => [site, minOf(some.map(({ since }) => since))]))
    return ({ subject, since, level, isDormant }) => {
      const { site } = parsePoolId(subject)
      // A lasting overload is only a warning, because its pools share. No page about errors at its site tells of it (C11).
      const part = level === 'warn' && !isDormant ? `${site} overload` : site
      return unreliableKey(subject, part, (this.#stuckAt.get(subject) ?? since!) - firstAt.get(site)!)
    }
  }

  /**
   * A minority cannot tell a dead site from a broken link, so it reports `isolated` in place of the sites (A6). A server without any store
   * hears nobody in any case. If only one site has failed since, that site has probably taken the stores with it.
   */
  #asMinority(incidents: readonly Incident[], problems: readonly Problem[]): readonly Problem[] {
    const { contact, vantage, clock } = this.#fleet
    if (!isInMinority(contact)) return problems
    const lostAt = this.#fleet.problems.all.findLast(
      ({ kind, level }) => kind === 'stores_lost' && level === 'error',
    )?.since
    const isOneSite =
      lostAt !== undefined &&
      incidents.filter(({ site, worseAt }) => site !== vantage && worseAt > lostAt - TOGETHER_MS).length <= 1
    const late = new Set(
      incidents.flatMap(({ site, services }) =>
        services.flatMap(({ service, joinedAt }) => (joinedAt === undefined ? [] : `${service}/${site}`)),
      ),
    )
    return problems.flatMap((problem) => {
      const { kind, subject: site, impact, since = 0 } = problem
      if (kind !== 'site_down' && kind !== 'endpoints_unconfirmed') return problem
      // The pools of a site that fail together are one problem. Later ones, and clients without an address, are more.
      const service = impact?.service ?? ''
      const key =
        impact?.kind === 'no_address'
          ? impact.key
          : problemKey(site, 'down', late.has(`${service}/${site}`) ? service : '')
      const isolated: Problem = {
        ...problem,
        kind: 'isolated',
        subject: vantage,
        about: { ...problem.about, site },
        impact: { kind: 'down', service, clients: site, ...impact, key },
        isDormant: isOneSite || problem.isDormant === true,
      }
      // Other sites may still follow.
      const isBlamed = isOneSite && clock.timeMs() - since >= KINDS.isolated.delayMs
      return [isBlamed ? problem : dormant(problem), ...(impact?.awaitsFailback ? [] : [isolated])]
    })
  }

  /**
   * A server that is not heard cannot keep another from resolving a page. So if it hears no other server, it sends the alarms under its own
   * vantage. All servers keep such a page open while they see the alarm.
   */
  #bySender(alarms: readonly Problem[]): readonly Problem[] {
    const { roster, vantage } = this.#fleet
    const others = roster.members.filter(({ kind }) => kind === 'server')
    const isAlone = others.length > 0 && !others.some(({ isAlive }) => isAlive)
    return [...new Set(['', vantage, ...others.map((other) => other.vantage)])].flatMap((subject) =>
      alarms.map((alarm) => ({ ...(subject === (isAlone ? vantage : '') ? alarm : dormant(alarm)), subject })),
    )
  }
}

function dormant(problem: Problem): Problem {
  return { ...problem, isDormant: true }
}

/** A page may name an `unreliable` pool. */
const SENT_NOTES = NOTE_KINDS.filter((kind) => KINDS[kind].sentTo !== 'none' || kind === 'unreliable')
