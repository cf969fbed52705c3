import type { Fleet } from '@windrose/fleet'
import { type ClientShares, isComputed } from '@windrose/history'
import { formatOverrideTarget, isGlob } from '@windrose/text'
import { DrainPrediction, type SiteLoads } from '../overrides/obstacles/drain-prediction.ts'
import type { OverrideDraft } from '../overrides/override-maker.ts'

/** What a deploy knows of the load before its drain moves any. */
export interface ExpectedLoad {
  readonly prediction: DrainPrediction
  readonly loads: SiteLoads
}

/**
 * Dozens of pipelines would queue for the what-if thread, so it is asked only if the result depends on where each client goes. It takes
 * one site or one pool. For other targets, and if it has no answer, the deploy gets the warning that a site may lack room (ET13).
 */
export async function expectLoad(
  fleet: Fleet,
  clientShares: ClientShares,
  { override: { target }, effect }: OverrideDraft,
  signal: AbortSignal,
): Promise<ExpectedLoad> {
  const prediction = new DrainPrediction(fleet, target)
  const isSiteOrPool = target.kind === 'site' || target.kind === 'pool'
  if (!isSiteOrPool || isGlob(formatOverrideTarget(target)) || !prediction.needsLoads) return { prediction, loads: [] }
  const scope =
    target.kind === 'pool'
      ? ({ service: target.service, only: 'service' } as const)
      : { service: effect.affected.services[0]! }
  const clients = await clientShares.of({ ...scope, type: 'A', drain: target.site }, { signal })
  signal.throwIfAborted()
  return { prediction: new DrainPrediction(fleet, target), loads: isComputed(clients) ? clients.loads : [] }
}
