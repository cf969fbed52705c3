import { type HttpRequestCheck, OWN_HOST, type ProbeResult } from '@windrose/health'
import type { ProbeHooks } from '../probing.ts'

/**
 * Asks for the `impliedHosts` of a check until one passes. If none does, the result is that of the first.
 *
 * Later probes ask only for the name that has passed. So they cost no more than those of any check, a second try hides no failure,
 * and a default page cannot stand in for an application that has died. The search begins again when that name is rejected.
 * A routed host is always asked first.
 */
export async function tryHosts(
  check: HttpRequestCheck,
  { earlier, reuse, onConnect, onHandshake }: ProbeHooks,
  run: (hooks: ProbeHooks, host: string) => Promise<ProbeResult>,
): Promise<ProbeResult> {
  const { impliedHosts = [], isRouted } = check
  const lasting = isRouted ? impliedHosts.slice(0, 1) : impliedHosts
  const passed = lasting.find((host) => host === earlier?.results.success?.host)
  const first = passed ?? impliedHosts[0] ?? OWN_HOST
  let isReached = reuse?.idle !== undefined
  const noteConnection = (): void => {
    isReached = true
    onConnect?.()
  }
  const result = { host: first, ...(await run({ reuse, onConnect: noteConnection, onHandshake }, first)) }
  const isSettled = passed !== undefined && !mayRejectName(earlier!.latest, check)
  if (result.outcome !== 'failure' || !isReached || isSettled) return result
  if ((passed !== undefined || isRouted) && !mayRejectName(result, check)) return result
  for (const host of impliedHosts.filter((one) => one !== first)) {
    const other = await run({ onHandshake }, host)
    if (other.outcome !== 'success') continue
    // That connection was opened for the other name.
    reuse?.left?.close()
    if (reuse !== undefined) reuse.left = undefined
    return { host, ...other }
  }
  return result
}

/** A server error, a rate limit and a timeout come from an application in trouble, and not from a server that lacks the name. */
function mayRejectName(result: ProbeResult, { timeoutMs }: HttpRequestCheck): boolean {
  return result.outcome === 'failure' && !result.isServerError && !result.isRateLimited && result.durationMs < timeoutMs
}
