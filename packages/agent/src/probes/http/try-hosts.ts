import { type HttpRequestCheck, isGatewayError, OWN_HOST, type ProbeResult } from '@windrose/health'
import type { ProbeHooks } from '../probing.ts'

/**
 * The probes between two searches for a host name. A search costs a handshake for each name, and some endpoints only ever pass by their
 * address.
 */
const PROBES_PER_SEARCH = 10

/**
 * Asks for the `impliedHosts` of a check until one passes. If none does, the result is that of the first.
 *
 * Later probes ask only for the name that has passed. So they cost no more than those of any check, a second try hides no failure,
 * and a default page cannot stand in for an application that has died. The search begins again when that name is rejected.
 * Nothing stands in for a name of its one service that gets status 502 or 504.
 * A routed host is always asked first. A name that has passed at another address counts as routed until one has settled here.
 *
 * A host is only a stopgap if it passed while the application of a name before it was in trouble, or if it has left the list.
 * Then the better names are asked again from time to time. The names of other services are always stopgaps, and never stand in for
 * an application whose own name has passed.
 */
export async function tryHosts(
  check: HttpRequestCheck,
  { earlier, recalled, hasPassedElsewhere, reuse, onConnect, onHandshake }: ProbeHooks,
  run: (hooks: ProbeHooks, host: string) => Promise<ProbeResult>,
): Promise<ProbeResult> {
  const { impliedHosts: listed = [], application } = check
  const own = application === undefined ? listed : listed.slice(0, listed.indexOf(OWN_HOST) + 1)
  const success = earlier?.results.success ?? recalled
  const impliedHosts = success?.host && own.includes(success.host) ? own : [...new Set(listed)]
  const isUnsettled = success === undefined || success.searchIn !== undefined
  const isRouted = check.isRouted === true || (isUnsettled && hasPassedElsewhere?.(listed[0]!) === true)
  const passed = isRouted && success?.host !== impliedHosts[0] ? undefined : success?.host
  const first = passed ?? impliedHosts[0] ?? OWN_HOST
  const hasLeft = !impliedHosts.includes(first)
  const names = impliedHosts.filter((host) => host !== OWN_HOST)
  let isReached = reuse?.idle !== undefined
  const noteConnection = (): void => {
    isReached = true
    onConnect?.()
  }
  const result = { host: first, ...(await run({ reuse, onConnect: noteConnection, onHandshake }, first)) }

  const search = async (hosts: readonly string[]): Promise<ProbeResult | undefined> => {
    let isStopgap = false
    for (const host of hosts) {
      const other = host === first ? result : await run({ onHandshake }, host)
      if (other.outcome === 'success') {
        // That connection was opened for the other name.
        reuse?.left?.close()
        if (reuse !== undefined) reuse.left = undefined
        return { host, ...other, ...((isStopgap || !own.includes(host)) && { searchIn: PROBES_PER_SEARCH }) }
      }
      // The proxy knows this name, so its application is dead.
      if (isGatewayError(other) && host !== OWN_HOST && own.includes(host) && listed[0] !== OWN_HOST)
        return { host, ...other }
      isStopgap ||= !mayRejectName(other, check)
    }
    return undefined
  }

  if (result.outcome === 'success') {
    const searchIn = passed === undefined ? undefined : (success?.searchIn ?? (hasLeft ? 1 : undefined))
    if (searchIn === undefined) return result
    // The search waits for a new connection, because the scheduler paces only those.
    if (searchIn > 1 || reuse?.idle !== undefined) return { searchIn: Math.max(1, searchIn - 1), ...result }
    const better = hasLeft ? names : impliedHosts.slice(0, impliedHosts.indexOf(first))
    return (await search(better)) ?? { searchIn: PROBES_PER_SEARCH, ...result }
  }
  if (result.outcome !== 'failure' || !isReached) return result
  const isSettled = passed !== undefined && (earlier === undefined || !mayRejectName(earlier.latest, check))
  const mayGiveWay = !isSettled && ((passed === undefined && !isRouted) || mayRejectName(result, check))
  if (mayGiveWay) return (await search(impliedHosts)) ?? result
  // The application of a name that has left may be gone for good. The address could not tell that from an outage.
  return (hasLeft ? await search(names) : undefined) ?? result
}

/**
 * Whether a failure may mean that the server does not know the name. A server error, a rate limit and a timeout come from an application in
 * trouble, and not from a server that lacks the name.
 */
function mayRejectName(result: ProbeResult, { timeoutMs }: HttpRequestCheck): boolean {
  return result.outcome === 'failure' && !result.serverError && !result.isRateLimited && result.durationMs < timeoutMs
}
