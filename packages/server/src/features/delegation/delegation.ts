import { type Name, readName } from '@windrose/dns'
import { realDnsClient, resolverAddresses } from '@windrose/dns-client'
import type { FoundProblem, Problems } from '@windrose/fleet'
import type { Served } from '@windrose/snapshot'
import type { Server } from '../../core/server.ts'
import { checkDelegation, type DelegationSurroundings } from './check-delegation.ts'

export function startDelegation({ lifecycle, served, fleet }: Server): void {
  lifecycle.onStop(watchDelegations(served, fleet.problems))
}

/**
 * Checks the delegations of the zones at the interval `server.check_delegation`; without it no query is sent. Findings are listed
 * as problems while they last. Returns a function that stops the checks.
 */
export function watchDelegations(
  served: Pick<Served, 'current' | 'followFiles'>,
  problems: Pick<Problems, 'set'>,
  { firstMs = FIRST_MS, ...surroundings }: Partial<DelegationSurroundings> & { readonly firstMs?: number } = {},
): () => void {
  let timer: NodeJS.Timeout | undefined
  let everyMs: number | undefined
  /** The findings of each zone at its last check that was possible. */
  let known: ReadonlyMap<string, readonly FoundProblem[]> = new Map()
  const check = async (): Promise<void> => {
    const { zones, keys, configuration } = served.current.compiled
    const servers = resolverAddresses(realDnsClient, configuration.server.resolvers)
    const found = new Map<string, readonly FoundProblem[]>()
    const failures: FoundProblem[] = []
    for (const [i, { apex }] of configuration.zones.entries()) {
      const zone = { apex: readName(apex) as Name, zones, signer: keys?.signers[i] }
      try {
        const { findings } = await checkDelegation(zone, { resolvers: servers, ...surroundings })
        found.set(
          apex,
          findings.map(({ level, message, hint }) => ({ level, subject: message, message: `${message}: ${hint}` })),
        )
      } catch (error) {
        found.set(apex, known.get(apex) ?? [])
        const message = `cannot check the delegation of ${apex}: ${(error as Error).message}`
        failures.push({ level: 'warn', subject: apex, message })
      }
    }
    if (timer === undefined) return
    known = found
    problems.set('delegation', [...[...found.values()].flat(), ...failures])
    wait(everyMs!)
  }
  const wait = (ms: number): void => {
    clearTimeout(timer)
    timer = setTimeout(() => void check(), ms)
    timer.unref()
  }
  const applyConfiguration = (): void => {
    const { checkDelegationMs } = served.current.compiled.configuration.server
    if (checkDelegationMs === everyMs) return
    everyMs = checkDelegationMs
    if (everyMs !== undefined) wait(firstMs)
    else {
      stop()
      problems.set('delegation', [])
    }
  }
  const stop = (): void => {
    clearTimeout(timer)
    timer = undefined
  }
  served.followFiles(applyConfiguration)
  applyConfiguration()
  return stop
}

/** By then, all servers of a fleet that starts together answer. */
const FIRST_MS = 60_000
