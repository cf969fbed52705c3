import { KINDS, NOTE_KINDS, type NoteKind } from '@windrose/api'
import type { Note } from '@windrose/core'
import { type Fleet, isInMinority, Problems, SELF, THIS_SERVER, votingMs } from '@windrose/fleet'
import { minOf, SILENCE_MS } from '@windrose/system'
import { parsePoolId } from '@windrose/text'
import type { Alarm } from '../alarm/describe-alarms.ts'
import type { Incident } from '../incidents/incident.ts'
import { AlarmFindings, type KindedFinding } from './alarm-findings.ts'
import { type Finding, topicOf } from './alert.ts'
import { harmKey, harmsOf, unreliableKey } from './harms.ts'
import { findPlannedWork, type Listener } from './planned-work.ts'

type Problem = Fleet['problems']['all'][number]

/** Turns alarms, problems and notes into the findings of alerts. */
export class Findings {
  readonly #fleet: Fleet
  readonly #server: string
  readonly #listeners: () => readonly Listener[]
  readonly #alarms = new AlarmFindings()
  /** These wait as problems do, but are neither logged nor listed. */
  readonly #notes: Problems<NoteKind>
  readonly #isolation: Problems<'isolated'>
  /** By unreliable pool: when its clients first had to stay, in epoch milliseconds. */
  #stuckAt: ReadonlyMap<string, number | undefined> = new Map()

  /** `server` is the name of this one: `vantage/name`. */
  constructor(fleet: Fleet, server: string, listeners: () => readonly Listener[] = () => []) {
    this.#listeners = listeners
    this.#fleet = fleet
    this.#server = server
    this.#notes = new Problems(undefined, fleet.clock)
    this.#isolation = new Problems(undefined, fleet.clock)
  }

  /** By topic. Call it at every beat. `incidents` are the open ones. */
  list(
    alarms: readonly Alarm[],
    incidents: readonly Incident[],
    notes: readonly Note[],
  ): ReadonlyMap<string, readonly Finding[]> {
    const fleet = this.#fleet
    const server = this.#server
    const isMinority = isInMinority(fleet.contact)
    const unreached = isMinority ? incidents.flatMap(ofIsolation) : []
    const topics = new Map<string, Finding[]>()
    for (const { kind, finding } of this.#alarms.join(alarms, this.#ofProblems(notes))) {
      const { clients } = finding
      const isUnreached = isMinority && kind === 'endpoints_unconfirmed'
      if (isUnreached) unreached.push({ ...finding, key: harmKey(clients, 'down'), site: clients })
      const topic = topicOf({ kind, subject: KINDS[kind].groupBy === 'subject' ? clients : '' })
      topics.getOrInsert(topic, []).push(isUnreached ? { ...finding, isDue: false } : finding)
    }
    // One endpoint that answers again ends a cut, and the control servers may still contradict that.
    const cut = topicOf({ kind: 'cut_off', subject: server })
    if (!topics.has(cut) && votingMs(fleet.contact, SELF) < SILENCE_MS) topics.set(cut, [{ ...WHOLE, isDue: false }])
    const isolated = { kind: 'isolated', subject: fleet.vantage } as const
    this.#isolation.set(
      'isolated',
      unreached.slice(0, 1).map((finding) => ({ ...finding, ...isolated, level: 'error' })),
    )
    this.#isolation.passDelays(() => true)
    const isDue = this.#isolation.isDue('isolated', isolated.subject)
    if (unreached.length > 0)
      topics.set(
        topicOf(isolated),
        unreached.map((finding) => ({ ...finding, isDue })),
      )
    return topics
  }

  /** The problems of the alarm are left out: its own list names the clients. */
  #ofProblems(notes: readonly Note[]): readonly KindedFinding[] {
    const { problems, outages } = this.#fleet
    const announced = outages.all
    const isAnnounced = ({ about }: Problem | Note): boolean =>
      about.services?.every((service) => announced.has(service)) === true
    // An announced outage ends its pages. Its tickets stay open, but there are no new ones.
    const isSent = (problem: Problem | Note): boolean => {
      const { severity, sentTo } = KINDS[problem.kind]
      const isAlarm = problem.kind === 'answers_failing' || problem.kind === 'requests_failing'
      return sentTo !== 'none' && (severity === 'ticket' || (!isAlarm && !isAnnounced(problem)))
    }
    const planned: ReadonlySet<Problem | Note> = findPlannedWork(this.#fleet, this.#listeners())
    const isReason = (problem: Problem | Note): boolean =>
      isSent(problem) && !problem.isSymptom && !planned.has(problem)
    const byKind = Map.groupBy(notes.filter(isReason), ({ kind }) => kind)
    for (const kind of NOTE_KINDS)
      this.#notes.set(kind, byKind.get(kind)?.map((problem) => ({ ...problem, level: 'warn' })) ?? [])
    for (const list of [problems, this.#notes]) list.passDelays(isReason)
    const keyOfPool = this.#keysOfUnreliable()
    return [...problems.all, ...notes].filter(isSent).map((problem) => {
      const isDue =
        'since' in problem
          ? problems.isDue(problem.kind, problem.subject)
          : this.#notes.isDue(problem.kind, problem.subject)
      const finding = ofProblem(problem, this.#server, isDue && isReason(problem) && !isAnnounced(problem))
      return {
        kind: problem.kind,
        finding: problem.kind === 'pool_unreliable' ? { ...finding, key: keyOfPool(problem) } : finding,
      }
    })
  }

  #keysOfUnreliable(): (problem: Problem) => string {
    const { problems, clock } = this.#fleet
    const all = problems.all.filter(({ kind }) => kind === 'pool_unreliable')
    const stuckAt = ({ subject, level }: Problem): number | undefined =>
      this.#stuckAt.get(subject) ?? (level === 'error' ? clock.timeMs() : undefined)
    this.#stuckAt = new Map(all.map((problem) => [problem.subject, stuckAt(problem)]))
    const siteOf = ({ subject }: Problem): string => parsePoolId(subject).site
    const firstAt = new Map(
      [...Map.groupBy(all, siteOf)].map(([site, some]) => [site, minOf(some.map(({ since }) => since))]),
    )
    return (problem) =>
      unreliableKey(
        problem.subject,
        siteOf(problem),
        (stuckAt(problem) ?? problem.since) - firstAt.get(siteOf(problem))!,
      )
  }
}

/** The only finding of a separate alert. */
const WHOLE: Finding = {
  key: 'problem',
  kind: 'down',
  service: '',
  clients: '',
  message: '',
  about: THIS_SERVER,
  isOver: false,
  isDue: true,
}

function ofProblem(problem: Problem | Note, server: string, isDue: boolean): Finding {
  const { kind, subject, about, message } = problem
  const clients = subject || server
  return {
    ...WHOLE,
    ...(KINDS[kind].groupBy === 'kind' && { key: harmKey(clients, 'down') }),
    ...('since' in problem && { since: problem.since }),
    service: about.services?.[0] ?? '',
    clients,
    about,
    isDue,
    // A message has the word "here", and a receiver does not know where that is.
    message: `${message} (from ${server})`,
  }
}

/** The pools of a site that fail together are one finding of a minority. Later ones, and clients without an address, are more. */
function ofIsolation(incident: Incident): readonly Finding[] {
  const { site, reason } = incident
  const late = new Set(incident.services.flatMap(({ service, joinedAt }) => (joinedAt === undefined ? [] : service)))
  return harmsOf(incident).flatMap((harm) => {
    const key =
      harm.kind === 'no_address' ? harm.key : harmKey(site, 'down', late.has(harm.service) ? harm.service : '')
    return harm.isOver
      ? []
      : {
          ...WHOLE,
          ...harm,
          key,
          sameAs: [harm.key],
          site,
          about: { services: [harm.service] },
          message: `${harm.service}/${site}: ${reason}`,
        }
  })
}
