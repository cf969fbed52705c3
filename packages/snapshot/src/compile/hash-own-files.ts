import { type Configuration, digestOfContents, editHashOf, readAgain, readConfiguration } from '@windrose/config'
import { BuildCache } from '@windrose/zone'
import { countErrors } from '../start-refused.ts'
import type { CompileRefusal, ConfigurationFiles, OwnHashes } from './compiled.ts'

/**
 * The hashes of a server's own files, which it needs after each rollout. It returns `known` if the files are still the same, and
 * otherwise compiles them without client maps. So a result does not show that the server could start with them.
 */
export async function hashOwnFiles(
  { file, listen, contents: given, toleratesMistakes, heldKeys, before }: ConfigurationFiles,
  known: OwnHashes | undefined,
): Promise<OwnHashes | CompileRefusal> {
  const knownFiles = before?.files
  if (known?.read && digestOfContents(readAgain(known.read.paths, given, knownFiles)) === known.read.digest)
    return known
  const { configuration, contents, problems } = await readConfiguration(file, {
    ...(listen && { listen }),
    contents: given,
    toleratesMistakes,
    heldKeys,
    knownFiles,
    cache: new BuildCache(before?.builds),
  })
  if (configuration === undefined) return { refusal: countErrors(problems), problems: [] }
  const { revision, bareRevision, files: paths } = configuration
  return {
    editHash: editHashOf(configuration),
    revision,
    ...(bareRevision !== undefined && { bareRevision }),
    ...(!hasKeyFolders(configuration) && { read: { paths, digest: digestOfContents(contents) } }),
  }
}

/** A new key in a folder changes the hashes, but none of the files that were read. */
function hasKeyFolders({ zones }: Configuration): boolean {
  return zones.some(({ hasDnssec }) => hasDnssec)
}
