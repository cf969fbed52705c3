import { type Check, type HttpCheck, type HttpsCheck, OWN_HOST } from '../checks/check.ts'
import { makeProbeTarget, type ProbeTarget } from './probe-target.ts'

/** Whether a check asks one of several applications behind a proxy. */
export function asksApplication(check: Check): check is HttpCheck | HttpsCheck {
  return 'application' in check
}

/**
 * The target of the proxy that an application is behind; undefined for any other target. A prober probes only this front, and asks its
 * applications in turns. See docs/decisions/applications-take-turns.md.
 */
export function findFront(target: ProbeTarget): ProbeTarget | undefined {
  const { address, family, check, connectTo } = target
  if (!asksApplication(check)) return undefined
  return FRONTS.getOrInsertComputed(target, () =>
    makeProbeTarget(address, family, CHECKS.getOrInsertComputed(check, makeFrontCheck), connectTo),
  )
}

/** Lists the targets that are really probed. Applications behind one shared proxy are replaced by its target, the front. */
export function listProbedTargets(targets: readonly ProbeTarget[]): readonly ProbeTarget[] {
  const probed = targets.map((target) => findFront(target) ?? target)
  return [...new Map(probed.map((target) => [target.id, target])).values()]
}

function makeFrontCheck({ application: _, isRouted: __, impliedHosts, ...check }: HttpCheck | HttpsCheck): Check {
  // An agent gets its checks unvalidated.
  const hosts: readonly string[] = Array.isArray(impliedHosts) ? impliedHosts.slice(impliedHosts.indexOf(OWN_HOST)) : []
  return hosts.length > 1 ? { ...check, impliedHosts: hosts } : check
}

const FRONTS = new WeakMap<ProbeTarget, ProbeTarget>()
const CHECKS = new WeakMap<HttpCheck | HttpsCheck, Check>()
