import { resolve } from 'node:path'
import { type RevisionFiles, revisionEntry, withRevisionUnpacked } from '@windrose/config'
import type { Call, Host } from '@windrose/core'
import { ApiError, callerKeyOf, flattenProblem } from '@windrose/core'
import type { Compiled } from '@windrose/snapshot'

/** A server's own files as a revision: as they were compiled, whatever the disk has now. Throws an ApiError. */
export async function packOwn(
  { whatIf }: Host,
  { configuration, contents: all }: Compiled,
  { request, signal }: Call,
  isUrgent = false,
): Promise<RevisionFiles> {
  const file = resolve(configuration.file)
  const saved = [...all].filter(([path]) => path === revisionEntry(file))
  const contents = saved.length === 0 ? all : withRevisionUnpacked(new Map(saved), file)
  const packed = await whatIf.run({ kind: 'pack', file, contents }, callerKeyOf(request), signal, isUrgent)
  if ('files' in packed) return packed
  if ('unavailable' in packed) throw new ApiError(503, packed.unavailable)
  // A team may not read these files.
  const problems = 'problems' in packed && request.caller?.team === undefined ? packed.problems.map(flattenProblem) : []
  throw new ApiError(
    422,
    `the local configuration of this server cannot be a revision: read ${file} on its machine`,
    problems,
  )
}
