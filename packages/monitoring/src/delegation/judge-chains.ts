import type { PlannedChainBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import { type Name, readName } from '@windrose/dns'
import { resolverAddresses } from '@windrose/dns-client'
import type { ChainRisk } from '@windrose/snapshot'
import { formatSpan } from '@windrose/text'
import { type ChainFinding, describeChain } from '@windrose/what-if'
import { askParent } from './check-delegation.ts'
import { trustedUntil } from './check-ds.ts'

/** Asks the parents whether these changes break a chain of trust. It takes at most `WAIT_MS`, and never rejects. */
export async function judgeChains(
  { host, served }: Pick<Server, 'host' | 'served'>,
  risks: readonly ChainRisk[],
): Promise<readonly PlannedChainBody[]> {
  if (risks.length === 0) return []
  const resolvers = resolverAddresses(host.dns, served.current.compiled.configuration.server.resolvers)
  const findings = new Map<ChainRisk, ChainFinding>()
  const waiting = [...risks]
  async function judgeInTurn(): Promise<void> {
    for (let risk = waiting.shift(); risk !== undefined; risk = waiting.shift()) {
      const apex = readName(risk.zone) as Name
      try {
        const ds = risk.before.ds ?? (await askParent(apex, { host, resolvers })).ds
        findings.set(risk, isBroken(risk, apex, ds) ? 'breaks' : 'harmless')
      } catch (error) {
        findings.set(risk, { unknown: (error as Error).message })
      }
    }
  }
  await new Promise<void>((resolve) => {
    const cancel = host.clock.after(WAIT_MS, resolve)
    void Promise.all(Array.from({ length: AT_ONCE }, judgeInTurn)).then(() => {
      cancel()
      resolve()
    })
  })
  waiting.length = 0
  const late = { unknown: `no answer within ${formatSpan(WAIT_MS)}` }
  return risks.map((risk) => describeChain(risk, findings.get(risk) ?? late))
}

/** A rollback waits for this, so it is short. */
const WAIT_MS = 8000
const AT_ONCE = 32

/**
 * Whether a change breaks the chain of trust. Resolvers have cached the present DS records, so these must go on matching, also where the
 * change replaces them.
 */
function isBroken({ before, after }: ChainRisk, apex: Name, ds: readonly Uint8Array[]): boolean {
  const now = trustedUntil(ds, apex, before.keys)
  if (trustedUntil(ds, apex, after.keys) < now) return true
  return now > 0 && after.ds !== undefined && after.ds.length > 0 && trustedUntil(after.ds, apex, after.keys) === 0
}

/** Returns why a change that breaks a DNSSEC chain is refused, with the option that allows it; undefined if it breaks none. */
export function refuseBrokenChain(chains: readonly PlannedChainBody[], option: string): string | undefined {
  const [first, ...others] = chains.filter(({ outcome }) => outcome === 'breaks')
  if (first === undefined) return undefined
  const more = others.length === 0 ? '' : ` The same holds for ${others.length} more of your zones.`
  return `${first.message}.${more} To go on all the same, ${option}`
}
