import type { PlannedChainBody } from '@windrose/api'
import type { ChainRisk } from '@windrose/snapshot'

/** Whether the parent's DS records depend on what a change removes, or why that is not known. */
export type ChainFinding = 'breaks' | 'harmless' | { readonly unknown: string }

/** A risk to a chain of trust in words, with what to do. */
export function describeChain({ zone, change }: ChainRisk, finding: ChainFinding): PlannedChainBody {
  const [what, remedy] = WORDS[change]
  const about = { zone, change }
  if (finding === 'harmless') {
    return { ...about, outcome: finding, message: `${zone} ${what}; no DS record of its parent depends on that` }
  }
  if (finding === 'breaks') {
    const harm = "its parent's DS record would no longer match, and validating resolvers would refuse its answers"
    return { ...about, outcome: finding, message: `${zone} ${what}: ${harm}. ${remedy}` }
  }
  const doubt = `the DS records of its parent are unknown (${finding.unknown}). If one depends on that, validating resolvers will refuse its answers`
  return { ...about, outcome: 'unknown', message: `${zone} ${what}, and ${doubt}` }
}

const REMOVE_DS = 'Remove the DS record first, and wait for its TTL'

const WORDS: Readonly<Record<ChainRisk['change'], readonly [what: string, remedy: string]>> = {
  unsigned: ['is no longer signed', REMOVE_DS],
  removed: ['is signed, and is removed', REMOVE_DS],
  keys: ['gives up a key', 'Give the parent the DS record of a key that stays, and wait for its TTL'],
  ds: ['loses a DS record', 'Use the DS record that "windrose keys dnssec ds" prints'],
}
