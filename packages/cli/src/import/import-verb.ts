import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { readConfiguration } from '@windrose/config'
import {
  findingSubject,
  groupFindings,
  type ImportFinding,
  type ImportResult,
  importFrom as importConfiguration,
  isLoss,
  readInput,
} from '@windrose/importers'
import { formatProblems } from '@windrose/system'
import { CommandFailure, ExitCode, ownStyles, print, printJson, printNote, surroundings } from '@windrose/terminal'
import { formatPlainCount } from '@windrose/text'
import type { InputOf } from '../verbs/define-verb.ts'
import type { IMPORT } from '../verbs/manage.ts'

/**
 * `windrose import SOURCE INPUT`: converts the configuration of another DNS server to one that `windrose check` accepts. Returns
 * the exit code: 1 if something was left out or changed.
 */
export async function importFrom({
  source,
  path,
  out,
  json,
  database,
  ...files
}: InputOf<typeof IMPORT>): Promise<ExitCode> {
  if (source !== 'route53' && (files.healthChecks ?? files.cidrBlocks) !== undefined) {
    throw new CommandFailure('--health-checks and --cidr-blocks are for "windrose import route53"', ExitCode.usage)
  }
  const databases = database === undefined ? [] : [resolve(database)]
  const result = await importConfiguration(source, path, { ...files, databases })
  const isWritten = out !== undefined && result.files.length > 0
  if (isWritten) writeFiles(result, out)
  const isWhole = result.files.length > 0 && !result.findings.some(isLoss)
  if (json) {
    const problems = isWritten ? (await readConfiguration(join(out, 'windrose.yaml'))).problems : []
    printJson({ ok: isWhole, ...result, written: isWritten ? out : null, problems })
  } else {
    if (result.findings.length > 0) printNote(formatFindings(result.findings))
    if (!isWritten && result.files.length > 0) print(result.files[0]!.text.trimEnd())
    printNote(summaryOf(result, isWritten ? ` in ${out}` : ''))
  }
  return isWhole ? ExitCode.done : ExitCode.refused
}

/** Never overwrites files: the import may be repeated after somebody has edited an earlier result. */
function writeFiles({ files }: ImportResult, out: string): void {
  const there = files.map(({ path }) => join(out, path)).find((path) => existsSync(path))
  if (there !== undefined) throw new CommandFailure(`${there} already exists: use another folder for --out`)
  try {
    for (const { path, text } of files) {
      mkdirSync(dirname(join(out, path)), { recursive: true })
      writeFileSync(join(out, path), text, { mode: path.startsWith('local/') ? 0o755 : 0o644 })
    }
  } catch (error) {
    throw new CommandFailure(`cannot write to ${out}: ${error instanceof Error ? error.message : String(error)}`)
  }
}

/** Formats findings like `windrose check` prints problems, with the lines of the source. Each cause is printed once. */
function formatFindings(findings: readonly ImportFinding[]): string {
  const files = new Map<string, readonly string[]>()
  const linesOf = (file: string): readonly string[] => {
    const known = files.get(file)
    if (known !== undefined) return known
    // A finding may be about a file that cannot be read.
    const input = readInput(file)
    const lines = 'problem' in input ? [] : input.text.split('\n')
    files.set(file, lines)
    return lines
  }
  const problems = groupFindings(findings).map((group) => {
    const { kind, position, message, hint } = group[0]!
    return {
      severity: kind === 'left out' ? ('error' as const) : ('warning' as const),
      position,
      message: `${kind}: ${message}${formatRepeats(group)}`,
      ...(hint === undefined ? {} : { hint }),
      sourceLine: linesOf(position.file)[position.line - 1] ?? '',
    }
  })
  return ownStyles(formatProblems(problems, { color: surroundings().stderr.isTTY === true }))
}

/** How often a cause was found, and the first few other places. */
function formatRepeats(group: readonly ImportFinding[]): string {
  if (group.length === 1) return ''
  const others = group.slice(1, 1 + NAMED_MAX).map((finding) => {
    const { file, line } = finding.position
    return `${findingSubject(finding)} (${file === group[0]!.position.file ? 'line ' : `${file}:`}${line})`
  })
  const rest = group.length > 1 + NAMED_MAX ? '; --json lists all' : ''
  return ` [${group.length} times, also ${others.join(', ')}${rest}]`
}

const NAMED_MAX = 4

function summaryOf({ counts, findings, files }: ImportResult, where: string): string {
  if (files.length === 0) return 'nothing was imported'
  const made = Object.entries(counts).map(([what, count]) => formatPlainCount(count, what.slice(0, -1)))
  const kinds = ['left out', 'changed', 'to do'].map((kind) => [
    kind,
    findings.filter((finding) => finding.kind === kind).length,
  ])
  const rest = kinds.flatMap(([kind, count]) => (count === 0 ? [] : `${count} ${kind}`)).join(', ')
  return `${made.join(', ')}${where}; ${rest === '' ? 'everything was imported' : rest}`
}
