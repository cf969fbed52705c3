import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import type { ConfigurationLine, History, SourceLine } from '@windrose/history'
import { listOverrideActions, toSourceChangeBody } from '@windrose/history'
import { formatAction } from '@windrose/messages'
import { findUnmatched, type Override } from '@windrose/overrides'
import type { TwoPhaseSet } from '@windrose/store'
import { HOLD_AUTHOR, printableText } from '@windrose/text'
import type { Incident } from '../incident.ts'
import { EVENTS_MAX, type RecordedAction } from './record.ts'

/**
 * Remembers the latest overrides, reloads and changes of sources. The audit forgets them after a week, so the record of an incident has a
 * copy.
 */
export class RecentActions {
  readonly #fleet: Pick<Fleet, 'overrides' | 'clock' | 'endpointIndex'>
  readonly #configurations: ConfigurationLine[] = []
  readonly #lists: SourceLine[] = []

  constructor(fleet: Pick<Fleet, 'overrides' | 'clock' | 'endpointIndex'>, history: History) {
    this.#fleet = fleet
    const keepIn =
      <Line extends { readonly by: string }>(lines: Line[]) =>
      (line: Line): void => {
        if (line.by !== '' && lines.push(line) > EVENTS_MAX) lines.shift()
      }
    history.files.follow<ConfigurationLine>('configuration', keepIn(this.#configurations))
    history.lists.files.follow<SourceLine>('source', keepIn(this.#lists))
  }

  /** The last change that has touched one of these services, in the ten minutes before a time. The servers' own holds are no changes. */
  findLast(services: readonly string[], at: number): RecordedAction | undefined {
    const actions = this.addTo([], { downAt: at, upAt: at, services: services.map((service) => ({ service })) })
    const last = actions.findLast(({ by, text }) => by !== '' && by !== HOLD_AUTHOR && !text.startsWith(REJECTED))
    // The reason of an override tells why it was made, and would mislead beside its end.
    return last && { ...last, text: last.text.replace(/^(.+? of \S+ (?:cleared|expired)): .*/s, '$1') }
  }

  /** Adds the actions that concern an incident's services: those during it, and those shortly before it, which may be its cause. */
  addTo(
    known: readonly RecordedAction[],
    {
      downAt,
      upAt,
      services,
    }: Pick<Incident, 'downAt' | 'upAt'> & { readonly services: readonly { service: string }[] },
  ): readonly RecordedAction[] {
    const { clock } = this.#fleet
    const isWithin = ({ at }: { at: number }): boolean => at >= downAt - BEFORE_MS && at <= (upAt ?? at)
    const hurt = new Set(services.map(({ service }) => service))
    const forced = listOverrideActions(this.#overridesOf(hurt), clock.timeMs())
      .filter(isWithin)
      .map(({ at, by, action, override }) => {
        return { at, by, text: `${formatAction(override)} of ${override.target} ${action}: ${override.reason}` }
      })
    const listed = this.#lists
      .filter((line) => isWithin(line) && hurt.has(line.service))
      .map((line) => ({ at: line.at, by: line.by, text: toSourceChangeBody(line).message }))
    const changed = this.#configurations.filter((line) => isWithin(line) && this.#concerns(line, hurt))
    const byPeople = [...changed.map(describeConfiguration), ...forced]
    // Deploys and alerts must leave room for what people do.
    return joinActions([joinActions([known, byPeople.map(shorten)], EVENTS_MAX), listed.map(shorten)], EVENTS_MAX / 2)
  }

  #concerns({ rollout, services, team }: ConfigurationLine, hurt: ReadonlySet<string>): boolean {
    if (rollout?.step === 'catch-up') return false
    if (services !== undefined) return services.some((service) => hurt.has(service))
    const teamOf = teamsIn(this.#fleet.endpointIndex.configuration)
    return team === undefined || hurt.values().some((service) => teamOf(service) === team)
  }

  /** Those at other sites count too, because they decide where the clients can go. */
  #overridesOf(hurt: ReadonlySet<string>): TwoPhaseSet<Override> {
    const { overrides } = this.#fleet
    const made = new Map(overrides.set.made.entries().map(([id, override]) => [id, overrides.show(override)[0]!]))
    const set = { ...overrides.set, made }
    // An override that names the service counts even if its endpoint has gone.
    const others = set.made
      .values()
      .filter(({ target }) => !('service' in target && hurt.has(target.service)))
      .toArray()
    if (others.length === 0) return set
    const { configuration } = this.#fleet.endpointIndex
    const ids = configuration.endpoints.flatMap(({ endpoint, servedBy }) =>
      servedBy.some((service) => hurt.has(configuration.services[service]!.name)) ? endpoint.id : [],
    )
    const unrelated = new Set(findUnmatched(others, ids, teamsIn(configuration)))
    return { ...set, made: new Map(set.made.entries().filter(([, override]) => !unrelated.has(override))) }
  }
}

const BEFORE_MS = 600_000

function describeConfiguration({
  at,
  by,
  server,
  revision,
  rollout,
  reason,
  changes,
  error,
}: ConfigurationLine): RecordedAction {
  if (by === 'start') return { at, by: '', text: `server ${server} started` }
  if (error !== null) return { at, by, text: `${REJECTED}${error}` }
  const what = rollout === undefined ? `configuration ${revision} loaded` : `${ROLLOUT}${rollout.id}`
  return { at, by, text: [what, ...(reason ? [reason] : []), ...changes].join('; ') }
}

function shorten(action: RecordedAction): RecordedAction {
  return { ...action, text: printableText(action.text, 500) }
}

/** Adds the actions of the other lists to the first, until it has `max`. Servers see the same action at slightly different times. */
export function joinActions(
  [first = [], ...others]: readonly (readonly RecordedAction[])[],
  max: number,
): readonly RecordedAction[] {
  const joined = [...first]
  for (const list of others) {
    const known = [...joined]
    const isNew = (action: RecordedAction): boolean =>
      !known.some(
        ({ at, by, text }) =>
          text === action.text && by === action.by && (text.startsWith(ROLLOUT) || Math.abs(at - action.at) < SAME_MS),
      )
    for (const action of list) if (joined.length < max && isNew(action)) joined.push(action)
  }
  return joined.sort((a, b) => a.at - b.at)
}

const REJECTED = 'configuration rejected: '
const SAME_MS = 30_000
/** A text that begins so has an id. It is one action, however long the servers took to follow each other. */
const ROLLOUT = 'rollout '
