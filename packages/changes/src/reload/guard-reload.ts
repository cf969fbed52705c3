import type { Server } from '@windrose/core'
import { judgeChains, refuseBrokenChain } from '@windrose/monitoring'
import {
  type AddedEndpoint,
  type Compiled,
  type CompileRefusal,
  findChainRisks,
  type ReloadConsent,
  withAliases,
} from '@windrose/snapshot'
import { formatFirst, type Problem } from '@windrose/text'
import { planCheckTrial } from '@windrose/what-if'
import { refuseNewSlips } from './new-slips.ts'

/**
 * Refuses a reload that brings in a slip, a check that fails everywhere, or a broken chain of trust. Otherwise it warns of what it could
 * not find out. `added` are the endpoints of sources.
 */
export async function guardReload(
  server: Server,
  next: Compiled,
  added: readonly AddedEndpoint[],
  { allowSlips, allowFailingChecks, allowBrokenChain }: ReloadConsent,
): Promise<CompileRefusal | readonly Problem[]> {
  const before = server.served.current.compiled
  const slips = allowSlips ? undefined : refuseNewSlips(before, next, adviseOption('--allow-slips'))
  if (slips !== undefined) return slips
  const [checks, chains] = await Promise.all([
    allowFailingChecks ? {} : judgeChecks(server, next, added),
    allowBrokenChain ? [] : judgeChains(server, findChainRisks(before, next)),
  ])
  const { refusal = refuseBrokenChain(chains, adviseOption('--allow-broken-chain')), doubt }: CheckVerdict = checks
  if (refusal !== undefined) return { refusal, problems: [] }
  const position = { file: next.configuration.file, line: 1, column: 1 }
  const doubts = [doubt ?? [], ...chains.map(({ outcome, message }) => (outcome === 'unknown' ? message : []))].flat()
  return doubts.map((message) => ({ severity: 'warning', position, message }))
}

interface CheckVerdict {
  readonly refusal?: string
  readonly doubt?: string
}

/** The present results are this server's own: where it reaches nothing, a failure of the new check would show nothing. */
async function judgeChecks(
  { served, fleet, host, self }: Server,
  next: Compiled,
  added: readonly AddedEndpoint[],
): Promise<CheckVerdict> {
  const { compiled, snapshot } = served.current
  const { list, targets } = fleet.endpointIndex
  const own = fleet.prober.states(list)
  const trial = { states: new Map(targets.map(({ id }, i) => [id, own[i]!])), vantage: self.vantage }
  const task = planCheckTrial(compiled.configuration, withAliases(next, snapshot.aliases, added).configuration, trial)
  if (task === undefined) return {}
  const result = await host.whatIf.run(task, undefined, undefined, true)
  if (!('failing' in result))
    return { doubt: `the changed checks were not tried${'unavailable' in result ? `: ${result.unavailable}` : ''}` }
  const [first] = result.failing
  if (first === undefined) return {}
  const services = result.failing.flatMap(({ check, service }) => (check === first.check ? service : []))
  const fails = `the changed check ${first.check} fails on all endpoints of ${formatFirst(services, 3)} that pass now`
  return { refusal: `${fails}: ${first.reason}; correct it, or ${adviseOption('--allow-failing-checks')}` }
}

function adviseOption(option: string): string {
  return `run "windrose reload ${option}"`
}
