import { basename, dirname, isAbsolute, resolve, sep } from 'node:path'
import {
  type FileContents,
  type RevisionFiles,
  readRevisionFiles,
  revisionIn,
  withRevisionUnpacked,
} from '@windrose/config'
import type { Caller } from '@windrose/core'
import { ApiError, administersFleet, orThrow } from '@windrose/core'
import { type Compiled, type ConfigurationFiles, withServedKeys } from '@windrose/snapshot'
import { type Disk, decodeText, isDiskHang } from '@windrose/system'
import type { Problem } from '@windrose/text'
import type { WhatIfRefusal } from '@windrose/what-if'
import { adviseOverruling, withTeamsOf } from './with-teams.ts'

/** Another configuration that a caller wants to try. */
export interface Candidate {
  readonly files: ConfigurationFiles
  /** Removes from a problem the text that this caller may not see. Its position stays. */
  readonly conceal: (problem: Problem) => Promise<Problem>
  /** Chooses the problems that concern the caller. By default all do. */
  readonly select?: (problems: readonly Problem[]) => readonly Problem[]
  /** A rollback waits for its plan. */
  readonly isUrgent?: boolean
}

/** `orThrow` for a task with a candidate, whose problems may quote files. */
export async function orThrowConcealed<Body extends object>(
  result: Body | WhatIfRefusal | { readonly unavailable: string },
  candidate: Candidate | undefined,
): Promise<Body> {
  if (candidate === undefined || !('refusal' in result)) return orThrow<Body>(result)
  const { select, conceal } = candidate
  const problems = await Promise.all((select?.(result.problems) ?? result.problems).map(conceal))
  return orThrow<Body>({ ...result, refusal: select ? result.refusal : adviseOverruling(result), problems })
}

/**
 * Decides whose files are read for a plan, simulation or replay. Throws an ApiError if the caller may not name this path.
 *
 *   sent texts   any role      nothing is read from the disk; errors quote what was sent
 *   a path       administer    anywhere; errors quote it if it is named like YAML, but never the state directory
 *                other roles   in the folder of the configuration; errors quote nothing
 */
export async function admitCandidate(
  disk: Disk,
  config: string,
  sent: Readonly<Record<string, string>> | undefined,
  caller: Caller | undefined,
  { configuration, contents }: InForce,
): Promise<Candidate> {
  const folder = dirname(resolve(configuration.file))
  const { teams } = revisionIn(contents, configuration.file) ?? {}
  if (sent !== undefined) {
    const own = new Map(Object.entries(sent).map(([path, text]) => [resolve(folder, path), ENCODER.encode(text)]))
    // The results of patterns are among the contents, and would hide a new file.
    const inForce = [...withRevisionUnpacked(contents, configuration.file)].filter(([path]) => !path.includes('*'))
    const sandbox = { databases: configuration.geo.databases }
    const files = { file: resolve(folder, config), contents: new Map([...inForce, ...own]), sandbox, teams }
    return { files, conceal: quoting((file) => own.has(resolve(file))) }
  }
  const files = { file: config, teams }
  if (administersFleet(caller)) {
    const isYaml = /\.ya?ml\b/i.test(basename(config))
    return { files, conceal: quoting(async (file) => isYaml && !(await isWithin(disk, file, configuration.stateDir))) }
  }
  if ((await isWithin(disk, config, folder)) && !(await isWithin(disk, config, configuration.stateDir)))
    return { files, conceal: quoting(() => false) }
  throw new ApiError(403, `this path needs the role administer: name a file in ${folder}, or send its text in "files"`)
}

/**
 * Admits a revision as a candidate, for any role: it reads only what the server's own file names. Errors quote what was sent. The own file
 * is read from the disk, as `apply` reads it: it may name a new key.
 */
export function admitRevision(
  sent: unknown,
  caller: Caller | undefined,
  compiled: InForce,
  overrule?: readonly string[],
): Candidate {
  const own = readRevisionFiles(sent)
  if ('problem' in own) throw new ApiError(400, own.problem)
  const revision = withTeamsOf(own, revisionIn(compiled.contents, compiled.configuration.file), overrule)
  const isSent = (path: string): boolean => Object.hasOwn(revision.files, path)
  const files = { file: resolve(compiled.configuration.file), contents: copiesIn(compiled), revision, isSent: true }
  return {
    files: withServedKeys(files, compiled),
    conceal: quoting((path) => administersFleet(caller) || isSent(path)),
  }
}

/** What a rollback returns to, for an administrator: a stored revision, or with undefined the own files on the disk. */
export function admitWayBack(revision: RevisionFiles | undefined, compiled: InForce): Candidate {
  const contents = revision === undefined ? copiesIn(compiled) : compiled.contents
  const files = { file: resolve(compiled.configuration.file), contents, revision, holdsGuarantees: false }
  return { files: withServedKeys(files, compiled), conceal: quoting(() => true), isUrgent: true }
}

/** A revision in which only the files of one team are new. Those of a rollback were not sent. */
export function admitTeamRevision(
  revision: RevisionFiles,
  { team, isSent }: { readonly team: string; readonly isSent: boolean },
  compiled: InForce,
  select: NonNullable<Candidate['select']>,
): Candidate {
  const { files, conceal } = admitWayBack(revision, compiled)
  return {
    files: { ...files, team, isSent, isRollback: !isSent, holdsGuarantees: true },
    conceal,
    select,
    isUrgent: !isSent,
  }
}

type InForce = Pick<Compiled, 'configuration' | 'contents' | 'kept'>

/** The zones that were transferred. */
function copiesIn({ configuration: { transfers }, contents }: InForce): FileContents {
  return new Map(contents.entries().filter(([path]) => transfers.some((transfer) => transfer.file === path)))
}

/** Whether this machine has the same texts at the same paths. Only an administrator may learn that. */
export async function isOnDisk(disk: Disk, sent: Readonly<Record<string, string>>): Promise<boolean> {
  try {
    for (const [path, text] of Object.entries(sent)) {
      // The results of patterns are not files.
      if (path.includes('*')) continue
      if (!isAbsolute(path)) return false
      const found = await disk.stat(path)
      // No encoding has more than four octets for a character, or for its byte order mark.
      if (!found.isFile() || found.size > 4 * (text.length + 1)) return false
      if (decodeText(await disk.read(path)) !== text) return false
    }
    return true
  } catch {
    return false
  }
}

const ENCODER = new TextEncoder()

function quoting(mayQuote: (file: string) => boolean | Promise<boolean>): Candidate['conceal'] {
  const answers = new Map<string, ReturnType<typeof mayQuote>>()
  return async (problem) => {
    const { severity, position } = problem
    if (!answers.has(position.file)) answers.set(position.file, mayQuote(position.file))
    if (await answers.get(position.file)) return problem
    return {
      severity,
      position,
      message: 'invalid; the text of this file is not shown',
      hint: 'run "windrose check" on it',
    }
  }
}

/** Whether a file is in a folder. With links followed. False if the file does not exist. */
async function isWithin(disk: Disk, file: string, folder: string): Promise<boolean> {
  try {
    const real = await disk.realPath(folder)
    return (await disk.realPath(file)).startsWith(real.endsWith(sep) ? real : real + sep)
  } catch (error) {
    // A file of the state directory must not pass as one outside it.
    if (isDiskHang(error)) throw new ApiError(503, (error as Error).message)
    return false
  }
}
