import type { ConfigBody } from '@windrose/api'
import {
  type LaidOutRevision,
  layOutRevision,
  type RevisionFiles,
  readRevisionFiles,
  readRevisionTexts,
} from '@windrose/config'
import { CommandFailure, foreignLines } from '@windrose/terminal'

/** Turns a revision from the API into the files of a pulled folder. */
export function layOut(body: ConfigBody): LaidOutRevision {
  return layOutRevision(orInvalid(readRevisionFiles(revisionTexts(body))))
}

/** The paths are written to, so they are checked. */
export function revisionTexts({ files = {} }: ConfigBody): RevisionFiles {
  return orInvalid(
    readRevisionTexts(
      Object.fromEntries(Object.entries(files).map(([name, text]) => [name, foreignLines(text).join('\n')])),
    ),
  )
}

function orInvalid(read: RevisionFiles | { readonly problem: string }): RevisionFiles {
  if ('problem' in read) throw new CommandFailure(`invalid response of the server: ${read.problem}`)
  return read
}
