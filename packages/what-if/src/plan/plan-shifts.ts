import { isDeepStrictEqual } from 'node:util'
import type { PlannedShiftBody } from '@windrose/api'
import { decideFor } from '@windrose/nameserver'
import { allSteps, type Family, type Service, shuffledShares, type Variant } from '@windrose/steering'
import type { Side } from '../side.ts'
import type { Census } from '../simulate/census.ts'
import { answerableFamilies, distinctPairs, poolFingerprint } from './compared-pairs.ts'
import type { SteeredPair } from './plan-names.ts'

/**
 * Computes how clients move between the endpoints of each site that serves them in both states, largest shift first. The shares are
 * those behind a resolver that shuffles answers, so a weight that only orders an answer moves nobody.
 */
export function planShifts(
  before: Side,
  after: Side,
  pairs: readonly SteeredPair[],
  census: Census,
): readonly PlannedShiftBody[] {
  const all = distinctPairs(pairs).flatMap(({ was, is }) => {
    if (!canShift(before, was, after, is)) return []
    const classes = census.of({ side: before, service: was }, { side: after, service: is }).classPairs()
    const bodies: PlannedShiftBody[] = []
    for (const [type, family] of answerableFamilies(was, is)) {
      const old = splitReader(before, was, family)
      const now = splitReader(after, is, family)
      const shifts = shiftsOf(classes.map((pair) => [old(pair.before), now(pair.after)]))
      for (const shift of shifts) bodies.push({ service: was.name, serviceAfter: is.name, type, ...shift })
    }
    return bodies
  })
  return all.sort((a, b) => b.moved - a.moved)
}

/** The share of a site's clients that each address gets: by site, then by address. */
type Splits = ReadonlyMap<string, ReadonlyMap<string, number>>

type Shift = Pick<PlannedShiftBody, 'site' | 'moved' | 'endpoints' | 'endpointsLeftOut' | 'isForAll'>

/** Returns a function that gives the splits of a class of clients. */
function splitReader({ snapshot, configuration }: Side, service: Service, family: Family): (of: number) => Splits {
  const byVariants = new WeakMap<readonly Variant[], Splits>()
  const byClass = new Map<number, Splits>()
  const split = (variants: readonly Variant[]): Splits => {
    const sites = new Map<string, Map<string, number>>()
    for (const [{ index, label, addressOf }, share] of shuffledShares(variants)) {
      const site = configuration.sites[configuration.endpoints[index]!.site]!.name
      const shares = sites.get(site) ?? new Map<string, number>()
      const address = addressOf?.label ?? label
      sites.set(site, shares.set(address, (shares.get(address) ?? 0) + share))
    }
    for (const shares of sites.values()) {
      const sum = shares.values().reduce((total, share) => total + share, 0)
      for (const [address, share] of shares) shares.set(address, Math.round((share / sum) * STEPS) / STEPS)
    }
    return sites
  }
  return (clientClass) => {
    if (!byClass.has(clientClass)) {
      const { variants } = decideFor(snapshot, { service: service.index, isIpv6: family === 'ipv6', clientClass })
      byClass.set(
        clientClass,
        byVariants.getOrInsertComputed(variants, () => split(variants)),
      )
    }
    return byClass.get(clientClass)!
  }
}

/** The resolution of shares. They are rounded to millionths, so that errors of rounding are no shift. */
const STEPS = 1e6

/** For each site, the largest shift of any class. */
function shiftsOf(classes: readonly (readonly [before: Splits, after: Splits])[]): readonly Shift[] {
  const largest = new Map<string, Shift>()
  const compared = new Map<Splits, Set<Splits>>()
  for (const [before, after] of classes) {
    if (compared.get(before)?.has(after)) continue
    compared.getOrInsertComputed(before, () => new Set<Splits>()).add(after)
    for (const [site, was] of before) {
      const is = after.get(site)
      if (is === undefined) continue
      const shift = shiftBetween(site, was, is)
      const known = largest.get(site) ?? shift
      const isForAll = known.isForAll && isDeepStrictEqual(known.endpoints, shift.endpoints)
      largest.set(site, { ...(shift.moved > known.moved ? shift : known), isForAll })
    }
  }
  return largest
    .values()
    .filter(({ moved }) => moved > 0)
    .toArray()
}

function shiftBetween(site: string, was: ReadonlyMap<string, number>, is: ReadonlyMap<string, number>): Shift {
  const change = ({ before, after }: Shift['endpoints'][number]): number => after - before
  const changed = [...new Set([...was.keys(), ...is.keys()])]
    .map((address) => ({ address, before: was.get(address) ?? 0, after: is.get(address) ?? 0 }))
    .filter((address) => change(address) !== 0)
    .sort((a, b) => Math.round(STEPS * (Math.abs(change(b)) - Math.abs(change(a)))) || (a.address < b.address ? -1 : 1))
  const gained = changed.reduce((sum, address) => sum + Math.max(0, change(address)), 0)
  return {
    site,
    moved: Math.min(1, Math.round(gained * STEPS) / STEPS),
    endpoints: changed.slice(0, ENDPOINTS_MAX),
    endpointsLeftOut: Math.max(0, changed.length - ENDPOINTS_MAX),
    isForAll: true,
  }
}

const ENDPOINTS_MAX = 20

/**
 * Whether clients may shift within a site. A change that only orders the sites differently, or adds one, needs no decisions: it may concern
 * a thousand services.
 */
function canShift(before: Side, was: Service, after: Side, is: Service): boolean {
  const drawOf = ({ steps, answers, minAnswers }: Service): string =>
    [answers, minAnswers, allSteps(steps).flatMap(({ kind }) => (DRAWS.has(kind) ? kind : []))].join()
  if (was.name !== is.name || drawOf(was) !== drawOf(is)) return true
  const earlier = new Map(was.pools.map((pool) => [pool.siteName, pool]))
  const isNested = [...was.pools, ...is.pools].some(({ nested }) => nested !== undefined)
  return is.pools.some((pool) => {
    const old = earlier.get(pool.siteName)
    return old === undefined ? isNested : poolFingerprint(before, old) !== poolFingerprint(after, pool)
  })
}

const DRAWS: ReadonlySet<string> = new Set(['weighted', 'consistent', 'round_robin', 'all'])
