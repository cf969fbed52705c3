import type { OrphanBody, PlanBody, PlannedLoadBody } from '@windrose/api'
import { WEIGHT_WORDS } from '@windrose/messages'
import { formatAlignedPercent, formatCount, formatList } from '@windrose/text'

/** The plan in one sentence, the worst first. Many people read nothing else. */
export function planHeadline(body: PlanBody): string {
  if (!body.changed) return body.comparedAll ? 'No changes.' : 'No changes in what was compared.'
  const moves = [movesText(body), ...shiftsText(body)]
  return `Plan: ${[...harms(body), ...doubts(body), ...(body.moves.length > 0 ? moves : moves.reverse())].join('; ')}.`
}

/** What users notice at once. Each part names the first of its subjects. */
function harms(body: PlanBody): readonly string[] {
  const { names, records, leftOut, chains, zonesGone } = body
  const zones = (outcome: string, change?: string): string[] =>
    chains.flatMap((chain) =>
      chain.outcome === outcome && (change ?? chain.change) === chain.change ? chain.zone : [],
    )
  const unserved = names.flatMap(({ name, change, clients }) =>
    change === 'unserved' ? `${name}${isOfIpv6(clients) ? ' over IPv6' : ''}` : [],
  )
  const gone = body.namesGone
  const isGone = new Set(gone)
  const added = new Set(names.flatMap(({ name, change }) => (change === 'added' ? name : [])))
  const isSteeredNow = (name: string, type: string): boolean => added.has(name) && /^(A|AAAA|CNAME)$/.test(type)
  const emptied = records.flatMap(({ name, type, isRemoved }) =>
    isRemoved && !isGone.has(name) && !isSteeredNow(name, type) ? `${name} ${type}` : [],
  )
  const unsteered = names.flatMap(({ name, change }) => (change === 'removed' && !isGone.has(name) ? name : []))
  return [
    ...named(zones('breaks'), 'zone', 'with a broken chain of trust'),
    ...named(zonesGone, 'zone', 'removed'),
    ...named(unserved, 'name', 'without a healthy endpoint'),
    ...named(gone, 'name', 'removed', leftOut.namesGone),
    ...withoutAddress(body),
    ...named(zones('unknown'), 'zone', 'whose chain of trust may break'),
    ...named([...zones('unknown', 'unsigned'), ...zones('harmless', 'unsigned')], 'zone', 'no longer signed'),
    ...named(emptied, 'record set', 'removed'),
    ...named(unsteered, 'name', 'no longer steered'),
  ]
}

function isOfIpv6(clients: readonly string[]): boolean {
  return clients.length > 0 && clients.every((group) => group.includes(' over IPv6'))
}

function withoutAddress({ moves }: PlanBody): readonly string[] {
  const [worst, ...others] = moves
    .map((body) => ({ ...body, lost: body.moves.reduce((sum, { to, share }) => (to === null ? sum + share : sum), 0) }))
    .filter(({ lost }) => lost > 0)
    .sort((a, b) => b.lost - a.lost)
  if (worst === undefined) return []
  const { lost, by, service, types } = worst
  const more = new Set(others.flatMap((other) => (other.service === service ? [] : other.service))).size
  const also = more === 0 ? '' : `, like clients of ${formatCount(more, 'other service')}`
  const who = `${types.includes('A') ? '' : 'IPv6 '}${WEIGHT_WORDS[by]}`
  return [`${formatAlignedPercent(lost)} of the ${who} of ${service} get no address (${types.join(' and ')})${also}`]
}

/** What may do harm, or does so at the next failure. */
function doubts({ failingChecks, checks, losses, loads, orphans, sources }: PlanBody): readonly string[] {
  const orphaned = (kind: OrphanBody['kind']): number =>
    new Set(orphans.flatMap((orphan) => (orphan.kind === kind ? orphan.name : []))).size
  const lost = losses.map(({ of }) => of)
  return [
    ...counted(failingChecks, 'probe', 'failed'),
    ...counted(checks.filter(({ notRun }) => notRun > 0).length, 'check', 'not run in full'),
    ...counted(sources.filter(({ outcome }) => outcome !== 'read').length, 'source', 'not read'),
    ...counted(orphaned('override'), 'override', 'orphaned'),
    ...counted(orphaned('list'), 'pool', 'with orphaned lists'),
    ...counted(orphaned('token'), 'token', 'orphaned'),
    ...counted(loads.filter(isOverLimit).length, 'site', 'over capacity'),
    ...(lost.length > 0 ? [`the loss of ${formatList(lost, 4, 'or')} no longer survived`] : []),
  ]
}

function shiftsText({ shifts, leftOut }: PlanBody): readonly string[] {
  const [largest] = shifts
  if (largest === undefined) return []
  const { moved, service, site, isForAll } = largest
  const share = `${isForAll ? '' : 'up to '}${formatAlignedPercent(moved)}`
  const more = new Set(shifts.map((shift) => shift.service)).size - 1
  const also = more === 0 ? '' : ` (and ${leftOut.shifts ? 'at least ' : ''}${formatCount(more, 'more service')})`
  return [`${share} of the clients of ${service} at ${site} move to another address there${also}`]
}

function movesText({ moves, names, knowsMoves }: PlanBody): string {
  // Clients that only lose their address were named before.
  const largest = moves.find((move) => move.moves.length === 0 || move.moves.some(({ to }) => to !== null))
  if (largest === undefined) {
    const hasOthers = moves.length > 0 || names.some(({ change }) => change === 'removed')
    return `no ${hasOthers ? 'other ' : ''}clients ${knowsMoves ? 'move' : 'are known to move'} between sites`
  }
  const { service, moved, by } = largest
  return moved === 0
    ? `some clients of ${service} move`
    : `${formatAlignedPercent(moved)} of the ${WEIGHT_WORDS[by]} of ${service} move`
}

function counted(count: number, word: string, rest: string): string[] {
  return count === 0 ? [] : [`${formatCount(count, word)} ${rest}`]
}

function named(subjects: readonly string[], word: string, rest: string, leftOut = 0): string[] {
  const shown =
    subjects.length > SUBJECTS_MAX ? `${subjects.slice(0, SUBJECTS_MAX).join(', ')}, ...` : subjects.join(', ')
  return counted(subjects.length + leftOut, word, `${rest} (${shown})`)
}

const SUBJECTS_MAX = 2

/** Whether a site's load is over its limit after the change. */
export function isOverLimit({ after, limit }: PlannedLoadBody): boolean {
  return after !== null && limit !== null && after > limit
}
