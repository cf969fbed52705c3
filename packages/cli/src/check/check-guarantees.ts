import type { Configuration } from '@windrose/config'
import type { Problem } from '@windrose/dns'
import { type GuaranteeProof, problemsOf, proveGuarantees } from '@windrose/guarantees'
import { Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'

/** Proves the guarantees of a configuration. Client maps are compiled only if it has some. */
export function checkGuarantees(configuration: Configuration | undefined): {
  readonly proofs: readonly GuaranteeProof[]
  readonly problems: readonly Problem[]
} {
  const first = configuration?.guarantees?.[0]
  if (configuration === undefined || first === undefined) return { proofs: [], problems: [] }
  const geography = new Geographies(realMachine).compile(configuration.geo)
  if ('refusal' in geography)
    return { proofs: [], problems: [{ severity: 'error', message: geography.refusal, ...first.at }] }
  const proofs = proveGuarantees(configuration, geography.maps)
  return { proofs, problems: problemsOf(proofs) }
}

/** What was proven, and then each assumption once. */
export function printProven(proofs: readonly GuaranteeProof[]): readonly string[] {
  const proven = proofs.filter(({ result }) => result === 'proven')
  const assumed = new Set(proven.flatMap(({ assumes }) => assumes))
  return [...proven.map(({ text }) => `proven: ${text}`), ...[...assumed].map((text) => `  assuming that ${text}`)]
}

/** A proof as `--json` has it. */
export function proofAsJson({ name, text, result, message, counterexample, assumes }: GuaranteeProof): object {
  return { name, text, result, message: message ?? null, counterexample: counterexample ?? null, assumes }
}
