import type { LoadFigure } from '@windrose/health'
import type { SiteFlow } from '../../replication/entries/server-body.ts'
import { answerRateFor, learnLoad, NOTHING_REPORTED, type ReportedLoad } from './reported-load.ts'

/** A site as measured since the last step. */
export interface MeasuredSite {
  readonly name: string
  readonly flow: SiteFlow
  readonly isUp: boolean
  /**
   * The limit, capacity times `max_utilization`, in answers a second or in the site's own unit. Infinity if the site has no
   * capacity.
   */
  readonly most: number
  /** The load that the site reports; absent if answers are counted. */
  readonly reported?: LoadFigure
}

/** The share of clients that a site gets, 0 to 1: see `SiteShares` of steering. */
export interface SiteShare {
  readonly keeps: number
  readonly takes: number
}

/** The shares of a site, with the flows that led to them. */
export interface SiteState extends SiteShare {
  readonly isUp: boolean
  /** Flow and shares, smoothed in the same way so that one can be divided by the other. */
  readonly mean: SiteFlow & SiteShare
  readonly reported: ReportedLoad
  /** The limit in answers a second: Infinity without a capacity, undefined if unknown. */
  readonly most: number | undefined
}

/** The shares of all sites, as plain data that servers exchange. */
export interface CapacityState {
  readonly sites: Readonly<Record<string, SiteState>>
  /** Answers a second that need another site than the preferred one, smoothed like the flows. */
  readonly sought: number
}

/** The state in which every site keeps all its clients. */
export const NOBODY_MOVED: CapacityState = { sites: {}, sought: 0 }

/**
 * Moves load above a site's limit to the next site that has room. Call it every CAPACITY_STEP_MS, and at once when a site with a
 * capacity goes down or comes up.
 *
 * - A site keeps as many of its own clients as it has room for. Their demand is counted wherever they are sent, so this share is
 *   computed directly.
 * - Clients of other sites (guests) get the room that is left, so they leave before a site's own clients. The number of guests to
 *   expect is computed from those who came and from the share that was accepted. Clients that are sent away for the first time
 *   are expected at every other site.
 * - Clients leave only above the mark `full`, and return only up to the mark `back`. The gap between them prevents moves back and
 *   forth.
 * - No share changes by more than MOVED_MAX in a step. Exception: when a site goes down, guests are refused at once.
 * - A site whose load is unknown keeps its shares.
 */
export function stepCapacity(
  state: CapacityState,
  measured: readonly MeasuredSite[],
  elapsedMs: number,
): CapacityState {
  const weight = 1 - 2 ** (-elapsedMs / HALF_LIFE_MS)
  const step = MOVED_MAX * Math.min(1, elapsedMs / CAPACITY_STEP_MS)
  const compared = measured.map((site) => {
    const was = state.sites[site.name] ?? firstState(site)
    const mean = blend(was.mean, { ...site.flow, keeps: was.keeps, takes: was.takes }, weight)
    const { reported, most } = compareWithLimit(site, was, elapsedMs)
    const keeps = most === undefined ? was.keeps : nextKeeps(was.keeps, { most, mean, isUp: site.isUp, step })
    return { was, next: { isUp: site.isUp, mean, reported, most, keeps }, name: site.name }
  })
  const isLost = compared.some(({ was, next }) => was.isUp && !next.isUp)
  const sought = compared.reduce((sum, { next }) => sum + soughtBy(next), 0)
  const soughtMean = state.sought + (sought - state.sought) * weight
  const sites = compared.map(({ name, was, next }): [string, SiteState] => {
    const { most, mean, keeps } = next
    const came = mean.takes > SHARE_MIN ? mean.taken / mean.takes : sought
    const offered = Math.min(sought, came + Math.max(0, sought - soughtMean))
    const room = (part: number): number => most! * part - mean.fixed - demandOf(mean) * keeps
    const takes = most === undefined ? was.takes : nextTakes(was.takes, { room, offered, step: isLost ? 1 : step })
    return [name, { ...next, takes }]
  })
  return { sites: Object.fromEntries(sites), sought: soughtMean }
}

function firstState({ flow, isUp }: MeasuredSite): SiteState {
  const share = { keeps: 1, takes: 1 }
  return { ...share, isUp, mean: { ...flow, ...share }, reported: NOTHING_REPORTED, most: undefined }
}

function compareWithLimit(
  { flow, most, reported: reading }: MeasuredSite,
  was: SiteState,
  elapsedMs: number,
): Pick<SiteState, 'reported' | 'most'> {
  if (reading === undefined) return { reported: NOTHING_REPORTED, most }
  const answers = flow.fixed + flow.own + flow.taken
  const reported = learnLoad(was.reported, reading, { answers, most, elapsedMs })
  return { reported, most: answerRateFor(most, reported) }
}

/** The demand of clients that prefer a site, wherever they are sent. */
function demandOf({ own, gone }: SiteFlow): number {
  return own + gone
}

/** The demand of a site's clients that needs another site. Some may have left a pool that is down at a site that is up. */
function soughtBy({ isUp, keeps, mean }: Pick<SiteState, 'isUp' | 'keeps' | 'mean'>): number {
  const demand = demandOf(mean)
  if (!isUp) return demand
  const withoutPool = Math.max(0, mean.gone - demand * (1 - mean.keeps))
  return Math.min(demand, demand * (1 - keeps) + withoutPool)
}

interface Own {
  readonly most: number
  readonly mean: SiteState['mean']
  readonly isUp: boolean
  readonly step: number
}

function nextKeeps(keeps: number, { most, mean, isUp, step }: Own): number {
  const demand = demandOf(mean)
  const upTo = (part: number): number => (demand === 0 ? 1 : clamp((most * part - mean.fixed) / demand))
  // The clients of a site that is down return all at once, with the share that it has room for.
  if (!isUp) return upTo(OWN.aim)
  // Clients that no other site accepted are still here, and some services may be down. So clients leave only if both the expected
  // and the measured load are above the limit.
  const expected = mean.fixed + demand * keeps
  const here = mean.fixed + mean.taken + mean.own * (mean.keeps > SHARE_MIN ? keeps / mean.keeps : 1)
  if (Math.min(expected, here) > most * OWN.full) return Math.max(keeps - step, Math.min(keeps, upTo(OWN.aim)))
  return Math.max(keeps, Math.min(keeps + step * HOMEWARD, upTo(OWN.back)))
}

interface Guests {
  /** Free answers a second, up to this part of the limit. */
  readonly room: (part: number) => number
  readonly offered: number
  readonly step: number
}

function nextTakes(takes: number, { room, offered, step }: Guests): number {
  const upTo = (part: number): number => (room(part) <= 0 ? 0 : offered === 0 ? 1 : clamp(room(part) / offered))
  if (upTo(GUESTS.full) < takes) return Math.max(takes - step, Math.min(takes, upTo(GUESTS.aim)))
  return Math.max(takes, Math.min(takes + step * WELCOME, upTo(GUESTS.back)))
}

function clamp(share: number): number {
  return Math.max(0, Math.min(1, share))
}

function blend(before: SiteState['mean'], now: SiteState['mean'], weight: number): SiteState['mean'] {
  const mix = (key: keyof SiteState['mean']): number => before[key] + (now[key] - before[key]) * weight
  return {
    fixed: mix('fixed'),
    own: mix('own'),
    taken: mix('taken'),
    gone: mix('gone'),
    keeps: mix('keeps'),
    takes: mix('takes'),
  }
}

/** Milliseconds between two steps. */
export const CAPACITY_STEP_MS = 5000
/** The largest change of a share in one interval. */
export const MOVED_MAX = 0.1
/** Shares grow more slowly, by this part of MOVED_MAX: for a site's own clients, and for guests. */
const HOMEWARD = 0.2
const WELCOME = 0.5
/** Smooths the noise in counts per second, and still shows moved load soon. */
const HALF_LIFE_MS = 8000
/** Parts of the limit: above `full` clients leave until `aim` is reached; they return up to `back`. */
const OWN = { full: 1, aim: 0.97, back: 0.92 }
const GUESTS = { full: 0.97, aim: 0.94, back: 0.9 }
/** Smaller shares are too noisy to estimate how many clients would come. */
const SHARE_MIN = 0.02
