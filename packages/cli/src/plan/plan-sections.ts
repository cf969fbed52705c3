import type {
  PlanBody,
  PlannedChainBody,
  PlannedCheckBody,
  PlannedLoadBody,
  PlannedLossBody,
  PlannedMoveBody,
  PlannedNameBody,
  PlannedRecordsBody,
  PlannedShiftBody,
  PlannedSourceBody,
} from '@windrose/api'
import { WEIGHT_WORDS } from '@windrose/messages'
import { formatAlignedPercent, formatCount, formatLargeNumber, formatList } from '@windrose/text'
import { formatRolloutTitle } from '../rollouts/rollout-lines.ts'
import { formatShareAt, formatSiteLabel } from '../what-if/format-shares.ts'
import { isOverLimit } from './plan-headline.ts'

/** One difference. `!` marks danger, `-` what goes, `+` what comes, `~` what changes, `?` what is unknown. */
export interface PlanLine {
  readonly mark: '!' | '-' | '+' | '~' | '?'
  readonly text: string
  readonly details?: readonly string[]
}

/** The differences of one kind. The title is ours; all other texts may be a user's. */
export interface PlanSection {
  readonly title: string
  readonly lines: readonly PlanLine[]
  /** The number of differences that are not in `lines`. */
  readonly leftOut: number
}

/** The differences of a plan in words, the most dangerous first, with at most `max` lines of each kind. */
export function planSections(body: PlanBody, max: number): readonly PlanSection[] {
  const section = (title: string, lines: readonly PlanLine[], more = 0): PlanSection[] =>
    lines.length === 0 ? [] : [{ title, lines: lines.slice(0, max), leftOut: Math.max(0, lines.length - max) + more }]
  const failing = body.checks.filter(({ failed }) => failed > 0)
  const others = body.checks.filter(({ failed }) => !failed)
  const settings = body.settings.map((text): PlanLine => ({ mark: markOf(text), text }))
  const isEstimate = body.moves.some(({ by }) => by !== 'queries')
  const orphans = body.orphans.map(({ message }): PlanLine => ({ mark: '!', text: message }))
  return [
    ...section('Chain of trust', body.chains.map(chainLine)),
    ...section('Undone', body.undoes === undefined ? [] : [undoneLine(body.undoes)]),
    ...section('Names', body.names.map(nameLine), body.leftOut.names),
    ...section('Failing checks', failing.map(checkLine)),
    ...section('Sources', body.sources.map(sourceLine)),
    ...section('Orphans', orphans, body.leftOut.orphans),
    ...section('Moves', body.moves.map(moveLine)),
    ...section('Moves within sites', body.shifts.map(shiftLine), body.leftOut.shifts),
    ...section(
      'Load',
      body.loads.map((load) => loadLine(load, isEstimate)),
    ),
    ...section('Losses that are no longer survived', body.losses.map(lossLine)),
    ...section('Records', body.records.map(recordsLine), body.leftOut.records),
    ...section('Checks', others.map(checkLine)),
    ...section('Settings', settings, body.leftOut.settings),
  ]
}

function markOf(setting: string): PlanLine['mark'] {
  if (setting.endsWith('no longer signed')) return '!'
  return setting.endsWith(' added') ? '+' : setting.endsWith(' removed') ? '-' : '~'
}

function undoneLine({ rollout, changes }: NonNullable<PlanBody['undoes']>): PlanLine {
  const from = rollout.origin === undefined ? '' : ` (from ${rollout.origin})`
  const details = [...changes.slice(0, UNDONE_MAX), ...(changes.length > UNDONE_MAX ? ['and more: see --json'] : [])]
  return { mark: '!', text: `this undoes changes of ${formatRolloutTitle(rollout)}${from}`, details }
}

const UNDONE_MAX = 5

function chainLine({ outcome, message }: PlannedChainBody): PlanLine {
  return { mark: outcome === 'breaks' ? '!' : outcome === 'unknown' ? '?' : '~', text: message }
}

function nameLine({ name, change, service, serviceAfter, clients }: PlannedNameBody): PlanLine {
  switch (change) {
    case 'unserved': {
      const what = service === null ? 'is new, and has no healthy endpoint' : 'loses its last healthy endpoint'
      return { mark: '!', text: `${name} ${what} (${clients.length === 0 ? serviceAfter : formatList(clients)})` }
    }
    case 'removed':
      return { mark: '-', text: `${name} is no longer steered (was ${service})` }
    case 'resteered':
      return { mark: '~', text: `${name} is steered by ${serviceAfter}, was ${service}` }
    case 'added':
      return { mark: '+', text: `${name} is steered by ${serviceAfter}` }
  }
}

function checkLine({ check, passed, failed, notRun, whyNotRun, failures }: PlannedCheckBody): PlanLine {
  const results = [
    ...(failed > 0 ? [`${formatLargeNumber(failed)} failed`] : []),
    ...(passed > 0 ? [`${formatLargeNumber(passed)} passed`] : []),
    ...(notRun > 0 ? [`${formatLargeNumber(notRun)} not run (${formatList(whyNotRun)})`] : []),
  ]
  const details = failures.map(
    ({ endpoint, reason, isDownNow }) => `${endpoint}: ${reason}${isDownNow ? ' (down already)' : ''}`,
  )
  return {
    mark: failed > 0 ? '!' : notRun > 0 ? '?' : '~',
    text: `check ${check}, ${formatCount(passed + failed + notRun, 'target')}: ${results.join(', ')}`,
    details: firstOf(details),
  }
}

function sourceLine({ source, outcome, reason, endpoints, added, removed }: PlannedSourceBody): PlanLine {
  if (outcome === 'failed') return { mark: '!', text: `${source} cannot be read: ${reason}` }
  if (outcome === 'not read') return { mark: '?', text: `${source} changes, and was not read (${reason})` }
  const text = `${source}: ${formatCount(endpoints, 'endpoint')}, ${added} added, ${removed} removed`
  return { mark: endpoints === 0 ? '!' : '~', text }
}

function moveLine({
  service,
  serviceAfter,
  types,
  by,
  moved,
  moves,
  before,
  after,
  countries,
}: PlannedMoveBody): PlanLine {
  const title = `${service}${service === serviceAfter ? '' : `, then ${serviceAfter}`} ${types.join(' and ')}`
  if (moved === 0) return { mark: '~', text: `${title}: 0 % of ${WEIGHT_WORDS[by]} move, but some other networks do` }
  const sites = [...new Set(moves.flatMap(({ from, to }) => [from, to]))]
  const shares = sites.map(
    (site) => `${formatSiteLabel(site)} ${formatShareAt(before, site)} -> ${formatShareAt(after, site)}`,
  )
  const from = countries.map(({ country, share }) => `${country} ${formatAlignedPercent(share)}`)
  return {
    mark: moves.some(({ to }) => to === null) ? '!' : '~',
    text: `${title}: ${formatAlignedPercent(moved)} of ${WEIGHT_WORDS[by]} move`,
    details: [
      ...firstOf(
        moves.map(
          (move) => `${formatSiteLabel(move.from)} -> ${formatSiteLabel(move.to)}: ${formatAlignedPercent(move.share)}`,
        ),
      ),
      ...(from.length > 0 ? [`most in ${from.join(', ')}${by === 'queries' ? ESTIMATE : ''}`] : []),
      `shares: ${formatList(shares, 8)}`,
    ],
  }
}

function shiftLine({ service, site, type, moved, isForAll, endpoints, endpointsLeftOut }: PlannedShiftBody): PlanLine {
  const shares = endpoints.map(
    ({ address, before, after }) => `${address}: ${formatAlignedPercent(before)} -> ${formatAlignedPercent(after)}`,
  )
  const share = `${isForAll ? '' : 'up to '}${formatAlignedPercent(moved)}`
  return {
    mark: '~',
    text: `${service}/${site} ${type}: ${share} of its clients move to another address`,
    details: firstOf(shares, endpointsLeftOut),
  }
}

function loadLine(load: PlannedLoadBody, isEstimate: boolean): PlanLine {
  const { site, unit, before, after, limit } = load
  const format = (value: number | null): string =>
    value === null ? 'unknown' : unit === 'share' ? formatAlignedPercent(value) : formatLargeNumber(value)
  const words = unit === 'share' ? 'of all answers' : unit === 'queries' ? 'QPS' : unit
  const basis = isEstimate && after !== null && after !== before ? ESTIMATE : ''
  const bound =
    limit === null ? '' : `, ${isOverLimit(load) ? 'over the limit of' : 'limit'} ${formatLargeNumber(limit)}`
  return {
    mark: isOverLimit(load) ? '!' : '~',
    text: `${site}: ${format(before)} -> ${format(after)} ${words}${bound}${basis}`,
  }
}

function lossLine({ of, unserved, isOverCapacity }: PlannedLossBody): PlanLine {
  const effects = [
    ...(unserved.length > 0 ? [`no healthy endpoint for ${formatList(unserved)}`] : []),
    ...(isOverCapacity ? ['the other sites have too little capacity for the present load'] : []),
  ]
  return { mark: '!', text: `without ${of}: ${effects.join('; ')}` }
}

function recordsLine({ name, type, before, after }: PlannedRecordsBody): PlanLine {
  if (after.length === 0) return { mark: '-', text: `${name} ${type} ${formatList(before)}` }
  if (before.length === 0) return { mark: '+', text: `${name} ${type} ${formatList(after)}` }
  return { mark: '~', text: `${name} ${type} ${formatList(before)} -> ${formatList(after)}` }
}

function firstOf(details: readonly string[], leftOut = 0): readonly string[] {
  const more = details.length + leftOut - DETAILS_MAX
  return more > 0 ? [...details.slice(0, DETAILS_MAX), `and ${more} more`] : details
}

const ESTIMATE = ' (estimated by population)'
const DETAILS_MAX = 5
