import type { Configuration } from '@windrose/config'
import {
  awaitedRiseMs,
  type Check,
  type CheckRule,
  checkTimeMs,
  hasRoles,
  leavesOf,
  probeRoundMs,
  upForMs,
  whileAwaited,
} from '@windrose/health'
import { BEAT_MS, maxOf, minOf } from '@windrose/system'
import { formatSpan } from '@windrose/text'
import { findSizeDoubt } from './probe-load.ts'
import { findRenewalTime, formatRenewalTime, type RenewalTime } from './renewal-time.ts'
import { findTurnTime, formatTurnTime, type TurnTime } from './turn-time.ts'

/** How long users are sent to a site that has died without a sound, by the service and the check that take longest. */
export interface OutageTime {
  readonly service: string
  readonly check: string
  /** Seconds until it is out of the answers: if it dies just before a probe, and just after one. */
  readonly minSeconds: number
  readonly maxSeconds: number
  /** Present if these times include the wait of a manual failover. */
  readonly isManual?: true
  /** The TTL of the last answer with it. */
  readonly cachedSeconds: number
  /** Present if the times may not hold at the size of the configuration: why. */
  readonly doubt?: string
  /** Present if probes reuse connections. */
  readonly renewal?: RenewalTime
  /** Present if services share an address and a check. */
  readonly turns?: TurnTime
}

/** Finds how long a dead site stays in the answers; undefined if no service has a check. */
export function findOutageTime(configuration: Configuration): OutageTime | undefined {
  const { endpoints, joinRules, services, checks } = configuration
  const byName = new Map(checks.map((check) => [check.name, check]))
  const totalOf = ({ maxSeconds, cachedSeconds }: OutageTime): number => maxSeconds + cachedSeconds
  let slowest: OutageTime | undefined
  const all = [...endpoints, ...joinRules]
  const rounds = findFailoverRounds(all, byName)
  for (const { service: index, rule, manualFailback } of all) {
    const check = findDeciding(rule, byName)
    if (check === undefined) continue
    const { name: service, ttl } = services[index]!
    const [minMs, maxMs] = checkTimeMs(check)
    const waitMs = manualFailback && failoverWaitMs(probedIn(rule, byName), rounds.get(index)!)
    const time = {
      service,
      check: check.name,
      minSeconds: Math.round((minMs + (waitMs?.[0] ?? 0)) / 1000),
      maxSeconds: Math.ceil((maxMs + (waitMs?.[1] ?? 0)) / 1000),
      ...(waitMs && { isManual: true as const }),
      cachedSeconds: Math.floor(Math.max(ttl.min, Math.min(ttl.max, upForMs(check) / 1000))),
    }
    if (slowest === undefined || totalOf(time) > totalOf(slowest)) slowest = time
  }
  const doubt = findSizeDoubt(configuration)
  const renewal = findRenewalTime(configuration)
  const turns = findTurnTime(configuration, renewal)
  return (
    slowest && {
      ...slowest,
      ...(doubt !== undefined && { doubt }),
      ...(renewal && { renewal }),
      ...(turns && { turns }),
    }
  )
}

/** For each service with manual failback: the longest round of probes that its failover may wait for, in milliseconds. */
function findFailoverRounds(
  all: readonly Pick<Configuration['joinRules'][number], 'service' | 'rule' | 'manualFailback'>[],
  checks: ReadonlyMap<string, Check>,
): ReadonlyMap<number, number> {
  const manual = Map.groupBy(
    all.filter(({ manualFailback }) => manualFailback),
    ({ service }) => service,
  )
  return new Map(
    manual
      .entries()
      .map(([service, own]) => [
        service,
        maxOf([0, ...own.flatMap(({ rule }) => probedIn(rule, checks)).map(roundMs)]),
      ]),
  )
}

/**
 * For how long an endpoint with these checks keeps its clients after its verdict (EC14); undefined if it does not. The longer time is
 * that of a server that has the verdict only from other vantages.
 */
function failoverWaitMs(
  probed: readonly Check[],
  longestRoundMs: number,
): readonly [min: number, max: number] | undefined {
  if (probed.length === 0 || probed.some(hasRoles)) return undefined
  const [quickest] = probed.toSorted((a, b) => probeRoundMs(a) - probeRoundMs(b))
  return [minOf(probed.map(roundMs)), longestRoundMs + awaitedRiseMs(quickest!) + BEAT_MS]
}

function roundMs(check: Check): number {
  return probeRoundMs(whileAwaited(check))
}

function probedIn(rule: CheckRule, checks: ReadonlyMap<string, Check>): readonly Check[] {
  return leavesOf(rule)
    .flatMap(({ check, observe }) => (observe ? [] : (checks.get(check) ?? [])))
    .filter(({ type }) => type !== 'push')
}

/** The check that takes an endpoint down when all of them begin to fail at once; undefined if none counts. */
function findDeciding(rule: CheckRule, checks: ReadonlyMap<string, Check>): Check | undefined {
  if (rule.kind === 'check') return rule.observe ? undefined : checks.get(rule.check)
  const inOrder = (rules: readonly CheckRule[]): Check[] =>
    rules.flatMap((inner) => findDeciding(inner, checks) ?? []).sort((a, b) => checkTimeMs(a)[1] - checkTimeMs(b)[1])
  const all = inOrder(rule.of)
  const last = all[rule.word === 'all' ? 0 : Math.max(0, all.length - rule.least)]
  const [critical] = inOrder(leavesOf(rule).filter((leaf) => leaf.critical))
  return last && critical && checkTimeMs(critical)[1] < checkTimeMs(last)[1] ? critical : last
}

/** Says how long a dead site stays in the answers. */
export function formatOutageTime(time: OutageTime | undefined, { endpoints, services, checks }: Configuration): string {
  if (time === undefined) return 'no service has a check, so a dead site stays in the answers until you drain it'
  const { service, check, minSeconds, maxSeconds, cachedSeconds } = time
  const [min, max, cached] = [minSeconds, maxSeconds, cachedSeconds].map((seconds) => formatSpan(seconds * 1000))
  const unchecked = endpoints.find(({ rule }) => leavesOf(rule).every(({ observe }) => observe))
  const never = unchecked && `; in ${services[unchecked.service]!.name} an endpoint without checks stays for good`
  const { maxConcurrent, maxRate } = checks.find(({ name }) => name === check)!
  const renewal = time.renewal === undefined ? '' : `\n${formatRenewalTime(time.renewal)}`
  const turns = time.turns === undefined ? '' : `\n${formatTurnTime(time.turns)}`
  const size = time.doubt === undefined ? '' : `\nthese times may not hold: ${time.doubt}`
  const longer = (maxConcurrent ?? maxRate) === undefined ? '' : ' (longer if max_concurrent or max_rate is reached)'
  return `a dead site stays in the answers for ${min === max ? max : `${min} to ${max}`}${longer}, and in caches for up to ${cached} more (service ${service}, check ${check}${time.isManual ? ', with the wait of manual failback' : ''})${never ?? ''}${renewal}${turns}${size}`
}
