import { type Name, readName } from '@windrose/dns'
import { resolverAddresses } from '@windrose/dns-client'
import type { FoundProblem } from '@windrose/fleet'
import type { Cancel } from '@windrose/system'
import type { Server } from '../../core/server.ts'
import { checkDelegation } from './check-delegation.ts'

/**
 * Compares each zone with what its parent has, at the interval `server.check_delegation`; without it no query is sent. The findings of
 * `checkDelegation` are listed as problems while they last.
 */
export function startDelegation(server: Server): void {
  const { host, served, fleet } = server
  let cancel: Cancel | undefined
  let everyMs: number | undefined
  let known: Findings = new Map()

  async function check(): Promise<void> {
    const { findings, failures } = await checkZones(server, known)
    // A reload has ended the checks meanwhile.
    if (everyMs === undefined) return
    known = findings
    fleet.problems.set('delegation', [...[...findings.values()].flat(), ...failures])
    checkAfter(everyMs)
  }

  function checkAfter(ms: number): void {
    cancel?.()
    cancel = host.clock.after(ms, check)
  }

  function applyConfiguration(): void {
    const { checkDelegationMs } = served.current.compiled.configuration.server
    if (checkDelegationMs === everyMs) return
    everyMs = checkDelegationMs
    if (everyMs !== undefined) checkAfter(FIRST_MS)
    else {
      cancel?.()
      fleet.problems.set('delegation', [])
    }
  }

  served.followFiles(applyConfiguration)
  applyConfiguration()
}

/** By then, all servers of a fleet that starts together answer. */
const FIRST_MS = 60_000

/** By apex: the findings of the last check that was possible. */
type Findings = ReadonlyMap<string, readonly FoundProblem[]>

async function checkZones(
  { host, served }: Server,
  known: Findings,
): Promise<{ readonly findings: Findings; readonly failures: readonly FoundProblem[] }> {
  const { zones, keys, copies, configuration } = served.current.compiled
  const resolvers = resolverAddresses(host.dns, configuration.server.resolvers)
  const found = new Map<string, readonly FoundProblem[]>()
  const failures: FoundProblem[] = []
  for (const [i, { apex }] of configuration.zones.entries()) {
    const hasOwnSerials =
      configuration.health.stores.length === 0 && copies.some((copy) => copy.apex === apex.toLowerCase())
    const zone = { apex: readName(apex) as Name, zones, signer: keys?.signers[i], hasOwnSerials }
    try {
      const { findings } = await checkDelegation(zone, { host, resolvers })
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
  return { findings: found, failures }
}
