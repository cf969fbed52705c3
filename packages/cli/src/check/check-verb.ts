import { withPlace } from '@windrose/compat'
import { readConfiguration } from '@windrose/config'
import { warnOfLostNames } from '@windrose/snapshot'
import { count } from '../count.ts'
import { ExitCode } from '../exit-code.ts'
import { print, printJson } from '../output.ts'
import { sayProblems } from './say-problems.ts'

/** `windrose check FILE`: reports exactly what `serve` would refuse, with the same code. Returns the exit code. */
export async function check(file: string, json: boolean): Promise<ExitCode> {
  const { configuration, zones, problems: ofFiles } = await readConfiguration(file)
  const problems =
    configuration === undefined ? ofFiles : [...ofFiles, ...warnOfLostNames(zones, configuration.services)]
  const errors = problems.filter(({ severity }) => severity === 'error').length
  const warnings = problems.length - errors
  if (json) printJson({ ok: configuration !== undefined, errors, warnings, problems: problems.map(withPlace) })
  else {
    sayProblems(problems)
    const warned = count(warnings, 'warning')
    print(`${file}: ${configuration === undefined ? `refused, ${count(errors, 'error')}` : 'valid'}, ${warned}`)
  }
  return configuration === undefined ? ExitCode.refused : ExitCode.done
}
