import type { Check } from '../checks/check.ts'
import { hasRoles, probesToCover } from '../checks/check-time.ts'
import type { ProbeTarget } from './probe-target.ts'

/**
 * A target as servers publish it to agents. This file can go when agents of these releases can no longer join a fleet:
 *
 *   b7b9a8c8   sends the PROXY protocol only for tcp checks. It would run other checks without it and vote "down", so these get a
 *              type that it does not know, and abstains from
 *   3ca5e60c   does not know `down_after`. It gets a timing that takes about as long for refusals and for silence, and others
 *              read `ownTiming`
 *   937e9205   does not know `passive_when`. It would take a passive target for dead or for active, so it gets an unknown type too
 *   749c1a34   knows `passive_when` only for HTTP. It would remove the suffix from a tcp check and take a passive target for dead, so
 *              that check gets a suffix which it does not remove
 */
export function toPublishedTarget(target: ProbeTarget): ProbeTarget {
  const { check } = target
  const { type, fall, downAfterMs = 0, intervalMs, timeoutMs, fastIntervalMs } = check
  const isTooQuick = probesToCover(downAfterMs, fastIntervalMs ?? intervalMs) > fall
  const stepMs = Math.max(fastIntervalMs ?? intervalMs, timeoutMs)
  const suffix = suffixOf(check)
  const changes = {
    ...(suffix !== '' && { type: `${type}${suffix}` }),
    ...(isTooQuick && {
      fall: Math.max(fall, probesToCover(downAfterMs, stepMs)),
      ...(fastIntervalMs !== undefined && { fastIntervalMs: stepMs }),
      ownTiming: { fall, ...(fastIntervalMs !== undefined && { fastIntervalMs }) },
    }),
  }
  return Object.keys(changes).length === 0 ? target : { ...target, check: { ...check, ...changes } as Check }
}

function suffixOf(check: Check): string {
  if (check.type === 'tcp') return hasRoles(check) ? WITH_TCP_ROLES : ''
  return `${'proxyProtocol' in check ? WITH_PROXY : ''}${hasRoles(check) ? WITH_ROLES : ''}`
}

/** Undoes `toPublishedTarget`. */
export function fromPublishedTarget(target: ProbeTarget): ProbeTarget {
  if (!target.check.type.endsWith(WITH_PROXY) && !hasRoles(target.check) && !('ownTiming' in target.check))
    return target
  const { type, ownTiming, ...rest } = target.check as Check & { readonly ownTiming?: object }
  const plain = type.replace(WITH_PROXY, '').replace(WITH_ROLES, '').replace(WITH_TCP_ROLES, '')
  return { ...target, check: { type: plain, ...rest, ...ownTiming } as Check }
}

const WITH_PROXY = ' with proxy_protocol'
const WITH_ROLES = ' with passive_when'
const WITH_TCP_ROLES = ' using passive_when'
