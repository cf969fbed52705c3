import type { Check } from '../checks/check.ts'
import type { ProbeTarget } from './probe-target.ts'

/**
 * A target as servers publish it to agents. Agents of b7b9a8c8 send the PROXY protocol only for tcp checks. They would run other
 * checks without it and vote "down", so these get a type that they do not know, and abstain from. This file can go
 * when such agents can no longer join a fleet.
 */
export function toPublishedTarget(target: ProbeTarget): ProbeTarget {
  const { check } = target
  const isNew = check.type !== 'tcp' && 'proxyProtocol' in check
  return isNew ? withType(target, `${check.type}${WITH_PROXY}`) : target
}

/** Undoes `toPublishedTarget`. */
export function fromPublishedTarget(target: ProbeTarget): ProbeTarget {
  const { type } = target.check
  return type.endsWith(WITH_PROXY) ? withType(target, type.slice(0, -WITH_PROXY.length)) : target
}

const WITH_PROXY = ' with proxy_protocol'

function withType(target: ProbeTarget, type: string): ProbeTarget {
  return { ...target, check: { ...target.check, type } as Check }
}
