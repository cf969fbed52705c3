import { type DetailLookup, TargetState } from '@windrose/health'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'

/** The number of probed targets, and of those without any result. Targets that push are left out. */
export function countTargets({ targets }: EndpointIndex, states: Uint8Array, details: DetailLookup): TargetCounts {
  const probed = [...targets.keys()].filter((i) => targets[i]!.check.type !== 'push')
  const unseen = probed.filter((i) => states[i] === TargetState.none && details(i) === undefined)
  return { probed: probed.length, unseen: unseen.length }
}

interface TargetCounts {
  readonly probed: number
  readonly unseen: number
}
