import { basename } from 'node:path'
import type { Configuration } from '@windrose/config'
import { MAIN_FILE, readConfiguration, SERVER_NEEDS_FILE } from '@windrose/config'
import { mayBeTooLarge } from '@windrose/geo'
import { type GuaranteeProof, proofProblems, proveGuarantees } from '@windrose/guarantees'
import { findStateRefusal } from '@windrose/server'
import { Geographies, warnOfLostNames } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { ExitCode, print, printJson, printNote, reportProblems } from '@windrose/terminal'
import type { Problem } from '@windrose/text'
import { formatPlainCount } from '@windrose/text'
import { findServerOf } from '../config/find-own-file.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { CHECK } from '../verbs/start.ts'
import { findOutageTime, formatOutageTime } from './outage-time.ts'

const OFF_SERVER =
  "this was checked as a server's local configuration; away from the servers, check a file that has only fleet settings, such as gslb.yaml"

/**
 * `windrose check FILE`: reports exactly what a reload would refuse, with the same code. A file of fleet settings may lack what only
 * servers have. Returns the exit code.
 */
export async function check({ file = 'windrose.yaml', json }: InputOf<typeof CHECK>): Promise<ExitCode> {
  const { configuration, zones, problems: ofFiles } = await readAsItIsUsed(file)
  const { proofs, problems: ofGuarantees } = checkGuarantees(configuration)
  const problems =
    configuration === undefined
      ? ofFiles
      : [
          ...ofFiles,
          ...warnOfLostNames(zones, configuration.services),
          ...ofGuarantees,
          ...(await checkState(configuration)),
        ]
  const errors = problems.filter(({ severity }) => severity === 'error').length
  const warnings = problems.length - errors
  const ok = configuration !== undefined && errors === 0
  const guarantees = proofs.length === 0 ? {} : { guarantees: proofs.map(proofAsJson) }
  const outage = ok ? findOutageTime(configuration) : undefined
  const placed = configuration?.sites.flatMap(({ name, airport }) => (airport ? { site: name, ...airport } : [])) ?? []
  if (json) printJson({ ok, errors, warnings, problems, ...guarantees, outage, placed })
  else {
    reportProblems(problems)
    const lacksOnlyFiles = problems.every(({ severity, hint }) => severity !== 'error' || hint === SERVER_NEEDS_FILE)
    if (!ok && lacksOnlyFiles && findServerOf(file) === undefined) printNote(OFF_SERVER)
    for (const { site, city, country, airport } of placed)
      print(`site ${site} is in ${city}, ${country}, from the airport code ${airport}; "at" gives it another place`)
    for (const line of formatProven(proofs)) print(line)
    if (ok && configuration.services.length > 0) print(formatOutageTime(outage, configuration))
    const warned = formatPlainCount(warnings, 'warning')
    print(`${file}: ${ok ? 'valid' : `refused, ${formatPlainCount(errors, 'error')}`}, ${warned}`)
  }
  return ok ? ExitCode.done : ExitCode.refused
}

/** Looking for a server with this file parses it once more, and matters only if something is missing. */
async function readAsItIsUsed(file: string): ReturnType<typeof readConfiguration> {
  const read = await readConfiguration(file)
  const mayLack = read.configuration === undefined && basename(file) !== MAIN_FILE && findServerOf(file) === undefined
  return mayLack ? readConfiguration(file, { allowsFleetFile: true }) : read
}

/** A file of fleet settings has no state directory of its own. */
async function checkState({ file, stateDir, settings }: Configuration): Promise<readonly Problem[]> {
  const message = settings.isFleetFile ? undefined : await findStateRefusal(realMachine.disk, stateDir)
  return message === undefined ? [] : [{ severity: 'error', position: { file, line: 1, column: 1 }, message }]
}

/** Proves the guarantees of a configuration. Client maps are compiled only for them, or if their tables may be too large. */
function checkGuarantees(configuration: Configuration | undefined): {
  readonly proofs: readonly GuaranteeProof[]
  readonly problems: readonly Problem[]
} {
  const first = configuration?.guarantees?.[0]
  if (
    configuration === undefined ||
    (first === undefined && !mayBeTooLarge(configuration.geo.databases, configuration.geo.mapSpecs))
  ) {
    return { proofs: [], problems: [] }
  }
  const geography = new Geographies(realMachine).compile(configuration.geo)
  if ('refusal' in geography) {
    const at = first?.at ?? { position: { file: configuration.file, line: 1, column: 1 } }
    return { proofs: [], problems: [{ severity: 'error', message: geography.refusal, ...at }] }
  }
  const proofs = proveGuarantees(configuration, geography.maps)
  return { proofs, problems: proofProblems(proofs) }
}

/** What was proven, and then each assumption once. */
function formatProven(proofs: readonly GuaranteeProof[]): readonly string[] {
  const proven = proofs.filter(({ result }) => result === 'proven')
  const assumed = new Set(proven.flatMap(({ assumes }) => assumes))
  return [...proven.map(({ text }) => `proven: ${text}`), ...[...assumed].map((text) => `  assuming that ${text}`)]
}

/** A proof as `--json` has it. */
function proofAsJson({ name, text, result, message, counterexample, assumes }: GuaranteeProof): object {
  return { name, text, result, message: message ?? null, counterexample: counterexample ?? null, assumes }
}
