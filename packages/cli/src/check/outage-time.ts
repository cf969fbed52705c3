import type { Configuration } from '@windrose/config'
import { type Check, type CheckRule, checkTimeMs, leavesOf, upForMs } from '@windrose/health'
import { printSpan } from '@windrose/text'
import { findSizeDoubt } from './probe-load.ts'
import { findRenewalTime, printRenewalTime, type RenewalTime } from './renewal-time.ts'

/** How long users are sent to a site that has died without a sound, by the service and the check that take longest. */
export interface OutageTime {
  readonly service: string
  readonly check: string
  /** Seconds until it is out of the answers: if it dies just before a probe, and just after one. */
  readonly minSeconds: number
  readonly maxSeconds: number
  /** The TTL of the last answer with it. */
  readonly cachedSeconds: number
  /** Present if the times may not hold at the size of the configuration: why. */
  readonly doubt?: string
  /** Present if probes reuse connections. */
  readonly renewal?: RenewalTime
}

/** Undefined if no service has a check. */
export function findOutageTime(configuration: Configuration): OutageTime | undefined {
  const { endpoints, joinRules, services, checks } = configuration
  const byName = new Map(checks.map((check) => [check.name, check]))
  const totalOf = ({ maxSeconds, cachedSeconds }: OutageTime): number => maxSeconds + cachedSeconds
  let slowest: OutageTime | undefined
  for (const { service: index, rule } of [...endpoints, ...joinRules]) {
    const check = findDeciding(rule, byName)
    if (check === undefined) continue
    const { name: service, ttl } = services[index]!
    const [minMs, maxMs] = checkTimeMs(check)
    const time = {
      service,
      check: check.name,
      minSeconds: Math.round(minMs / 1000),
      maxSeconds: Math.ceil(maxMs / 1000),
      cachedSeconds: Math.floor(Math.max(ttl.min, Math.min(ttl.max, upForMs(check) / 1000))),
    }
    if (slowest === undefined || totalOf(time) > totalOf(slowest)) slowest = time
  }
  const doubt = findSizeDoubt(configuration)
  const renewal = findRenewalTime(configuration)
  return slowest && { ...slowest, ...(doubt !== undefined && { doubt }), ...(renewal && { renewal }) }
}

/** The check that takes an endpoint down when all of them begin to fail at once; undefined if none counts. */
function findDeciding(rule: CheckRule, checks: ReadonlyMap<string, Check>): Check | undefined {
  if (rule.kind === 'check') return rule.observe ? undefined : checks.get(rule.check)
  const inOrder = (rules: readonly CheckRule[]): Check[] =>
    rules.flatMap((one) => findDeciding(one, checks) ?? []).sort((a, b) => checkTimeMs(a)[1] - checkTimeMs(b)[1])
  const all = inOrder(rule.of)
  const last = all[rule.word === 'all' ? 0 : Math.max(0, all.length - rule.least)]
  const [critical] = inOrder(leavesOf(rule).filter((leaf) => leaf.critical))
  return last && critical && checkTimeMs(critical)[1] < checkTimeMs(last)[1] ? critical : last
}

export function printOutageTime(time: OutageTime | undefined, { endpoints, services, checks }: Configuration): string {
  if (time === undefined) return 'no service has a check, so a dead site stays in the answers until you drain it'
  const { service, check, minSeconds, maxSeconds, cachedSeconds } = time
  const [min, max, cached] = [minSeconds, maxSeconds, cachedSeconds].map((seconds) => printSpan(seconds * 1000))
  const unchecked = endpoints.find(({ rule }) => leavesOf(rule).every(({ observe }) => observe))
  const never = unchecked && `; in ${services[unchecked.service]!.name} an endpoint without checks stays for good`
  const { maxConcurrent, maxRate } = checks.find(({ name }) => name === check)!
  const renewal = time.renewal === undefined ? '' : `\n${printRenewalTime(time.renewal)}`
  const size = time.doubt === undefined ? '' : `\nthese times may not hold: ${time.doubt}`
  const longer = (maxConcurrent ?? maxRate) === undefined ? '' : ' (longer if max_concurrent or max_rate is reached)'
  return `a dead site stays in the answers for ${min === max ? max : `${min} to ${max}`}${longer}, and in caches for up to ${cached} more (service ${service}, check ${check})${never ?? ''}${renewal}${size}`
}
