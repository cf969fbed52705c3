import { type Check, probesToCover } from '../checks/check.ts'
import type { ProbeTarget } from './probe-target.ts'

/**
 * A target as servers publish it to agents. This file can go when agents of these releases can no longer join a fleet:
 *
 *   b7b9a8c8   sends the PROXY protocol only for tcp checks. It would run other checks without it and vote "down", so these get a
 *              type that it does not know, and abstains from
 *   3ca5e60c   does not know `down_after`. It gets a `fall` that takes at least as long, and others read `ownFall`
 */
export function toPublishedTarget(target: ProbeTarget): ProbeTarget {
  const { check } = target
  const { type, fall, downAfterMs = 0, intervalMs, fastIntervalMs = intervalMs } = check
  const slowFall = probesToCover(downAfterMs, fastIntervalMs)
  const changes = {
    ...(type !== 'tcp' && 'proxyProtocol' in check && { type: `${type}${WITH_PROXY}` }),
    ...(slowFall > fall && { fall: slowFall, ownFall: fall }),
  }
  return Object.keys(changes).length === 0 ? target : { ...target, check: { ...check, ...changes } as Check }
}

/** Undoes `toPublishedTarget`. */
export function fromPublishedTarget(target: ProbeTarget): ProbeTarget {
  if (!target.check.type.endsWith(WITH_PROXY) && !('ownFall' in target.check)) return target
  const { type, fall, ownFall = fall, ...rest } = target.check as Check & { readonly ownFall?: number }
  return { ...target, check: { ...rest, type: type.replace(WITH_PROXY, ''), fall: ownFall } as Check }
}

const WITH_PROXY = ' with proxy_protocol'
