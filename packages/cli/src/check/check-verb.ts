import { withPlace } from '@windrose/compat'
import { readConfiguration } from '@windrose/config'
import { warnOfLostNames } from '@windrose/snapshot'
import { printPlainCount } from '@windrose/text'
import { ExitCode } from '../exit-code.ts'
import { print, printJson } from '../output.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { CHECK } from '../verbs/start.ts'
import { checkGuarantees, printProven, proofAsJson } from './check-guarantees.ts'
import { reportProblems } from './report-problems.ts'

/** `windrose check FILE`: reports exactly what a reload would refuse, with the same code. Returns the exit code. */
export async function check({ file = 'windrose.yaml', json }: InputOf<typeof CHECK>): Promise<ExitCode> {
  const { configuration, zones, problems: ofFiles } = await readConfiguration(file)
  const { proofs, problems: ofGuarantees } = checkGuarantees(configuration)
  const problems =
    configuration === undefined
      ? ofFiles
      : [...ofFiles, ...warnOfLostNames(zones, configuration.services), ...ofGuarantees]
  const errors = problems.filter(({ severity }) => severity === 'error').length
  const warnings = problems.length - errors
  const ok = configuration !== undefined && errors === 0
  const guarantees = proofs.length === 0 ? {} : { guarantees: proofs.map(proofAsJson) }
  if (json) printJson({ ok, errors, warnings, problems: problems.map(withPlace), ...guarantees })
  else {
    reportProblems(problems)
    for (const line of printProven(proofs)) print(line)
    const warned = printPlainCount(warnings, 'warning')
    print(`${file}: ${ok ? 'valid' : `refused, ${printPlainCount(errors, 'error')}`}, ${warned}`)
  }
  return ok ? ExitCode.done : ExitCode.refused
}
