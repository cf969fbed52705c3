import { actionWords } from '@windrose/api'
import type { Fleet } from '@windrose/fleet'
import { printableText } from '@windrose/text'
import { listActions, printSourceChange } from '../../history/history.ts'
import type { ConfigurationLine, History } from '../../history/recorder.ts'
import type { SourceLine } from '../../history/source-history.ts'
import type { Incident } from '../incident.ts'
import { type Action, EVENTS_MAX } from './record.ts'

/** What people and programs have changed lately. The audit forgets that after a week, so the record of an incident has a copy. */
export class RecentActions {
  readonly #fleet: Pick<Fleet, 'overrides' | 'clock'>
  readonly #configurations: ConfigurationLine[] = []
  readonly #lists: SourceLine[] = []

  constructor(fleet: Pick<Fleet, 'overrides' | 'clock'>, history: History) {
    this.#fleet = fleet
    const keepIn =
      <Line extends { readonly by: string }>(lines: Line[]) =>
      (line: Line): void => {
        if (line.by !== '' && lines.push(line) > EVENTS_MAX) lines.shift()
      }
    history.files.follow<ConfigurationLine>('configuration', keepIn(this.#configurations))
    history.lists.files.follow<SourceLine>('source', keepIn(this.#lists))
  }

  /** Adds the actions during an incident, and those shortly before it, which may be its cause. */
  addTo(known: readonly Action[], { downAt, upAt, services }: Incident): readonly Action[] {
    const { overrides, clock } = this.#fleet
    const isWithin = ({ at }: { at: number }): boolean => at >= downAt - BEFORE_MS && at <= (upAt ?? at)
    const hurt = new Set(services.map(({ service }) => service))
    const forced = listActions(overrides.set, clock.timeMs())
      .filter(isWithin)
      .map(({ at, by, action, override }) => {
        return { at, by, text: `${actionWords(override)} of ${override.target} ${action}: ${override.reason}` }
      })
    const listed = this.#lists
      .filter((line) => isWithin(line) && hurt.has(line.service))
      .map((line) => ({ at: line.at, by: line.by, text: printSourceChange(line).message }))
    const byPeople = [...this.#configurations.filter(isWithin).map(describeConfiguration), ...forced]
    // Deploys and alerts must leave room for what people do.
    return joinActions([joinActions([known, byPeople.map(shorten)], EVENTS_MAX), listed.map(shorten)], EVENTS_MAX / 2)
  }
}

const BEFORE_MS = 600_000

function describeConfiguration({ at, by, server, revision, reason, changes, error }: ConfigurationLine): Action {
  if (by === 'start') return { at, by: '', text: `server ${server} started` }
  if (error !== null) return { at, by, text: `configuration rejected: ${error}` }
  return { at, by, text: [`configuration ${revision} loaded`, ...(reason ? [reason] : []), ...changes].join('; ') }
}

function shorten(action: Action): Action {
  return { ...action, text: printableText(action.text, 500) }
}

/** Adds the actions of the other lists to the first, until it has `max`. Servers see the same action at slightly different times. */
export function joinActions([first = [], ...others]: readonly (readonly Action[])[], max: number): readonly Action[] {
  const joined = [...first]
  for (const list of others) {
    const known = [...joined]
    const isNew = (one: Action): boolean =>
      !known.some(({ at, by, text }) => text === one.text && by === one.by && Math.abs(at - one.at) < SAME_MS)
    for (const action of list) if (joined.length < max && isNew(action)) joined.push(action)
  }
  return joined.sort((a, b) => a.at - b.at)
}

const SAME_MS = 30_000
