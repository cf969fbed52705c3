import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { PlannedSourceBody } from '@windrose/api'
import type { Configuration, DeclaredSource } from '@windrose/config'
import type { AddedEndpoint } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import { TRIAL_LIMITS } from './try-checks.ts'

type Listed = Pick<AddedEndpoint, 'address' | 'weight' | 'standby'>

/** Reads a file or an SRV name once. A problem must not quote the file: the candidate may name any. */
export type ReadSource = (
  declared: DeclaredSource,
) => Promise<{ readonly endpoints: readonly Listed[] } | { readonly problem: string }>

/** What a plan has read from new or changed sources. */
export interface TriedSources {
  readonly sources: readonly PlannedSourceBody[]
  /** The endpoints of all sources after the change. */
  readonly added: readonly AddedEndpoint[]
}

/**
 * Reads the files and SRV names that are new or changed, and puts their endpoints in place of the present ones. A source that
 * cannot be read keeps its list, as it does in a server. Instead of a reader, `read` may be the reason why none is read.
 */
export async function trySources(
  before: Configuration,
  after: Configuration,
  added: readonly AddedEndpoint[],
  read: ReadSource | string,
): Promise<TriedSources> {
  const changed = changedSources(before, after)
  if (changed.length === 0) return { sources: [], added }
  const results = typeof read === 'string' ? [] : await readInTime(changed.slice(0, TRIAL_LIMITS.targets), read)
  const lists = new Map<string, AddedEndpoint[]>(changed.map((declared) => [sourceKey(declared), []]))
  for (const endpoint of added) lists.get(sourceKey(endpoint))?.push(endpoint)
  const replaced = new Map<string, readonly AddedEndpoint[]>()
  const sources = changed.map((declared, i): PlannedSourceBody => {
    const key = sourceKey(declared)
    const result = results[i]
    const { service, site, source } = declared
    const old = new Map(lists.get(key)!.map((endpoint) => [endpoint.address, endpoint]))
    const kept = { source: key, endpoints: old.size, added: 0, removed: 0 }
    if (result === undefined) {
      const limit =
        i < TRIAL_LIMITS.targets ? `for at most ${TRIAL_LIMITS.seconds} s` : `at most ${TRIAL_LIMITS.targets} sources`
      return { ...kept, outcome: 'not read', reason: typeof read === 'string' ? read : `a plan reads ${limit}` }
    }
    if ('problem' in result) return { ...kept, outcome: 'failed', reason: printableText(result.problem, 400) }
    const { endpoints } = result
    // A new address does not take one from a source that has listed it longer.
    const sinceOf = ({ address }: Listed): number =>
      old.has(address) ? (old.get(address)!.since ?? 0) : Number.MAX_VALUE
    replaced.set(
      key,
      endpoints.map((endpoint) => ({ ...endpoint, service, site, source, since: sinceOf(endpoint) })),
    )
    const staying = endpoints.filter(({ address }) => old.has(address)).length
    const counts = { endpoints: endpoints.length, added: endpoints.length - staying, removed: old.size - staying }
    return { source: key, ...counts, outcome: 'read', reason: null }
  })
  return {
    sources: sources.sort((a, b) => ORDER.indexOf(a.outcome) - ORDER.indexOf(b.outcome)),
    added: [...added.filter((endpoint) => !replaced.has(sourceKey(endpoint))), ...[...replaced.values()].flat()],
  }
}

const ORDER: readonly PlannedSourceBody['outcome'][] = ['failed', 'not read', 'read']

function sourceKey({ service, site, source }: Pick<AddedEndpoint, 'service' | 'site' | 'source'>): string {
  return `${service}/${site}/${source}`
}

/**
 * The sources that a change adds or alters, as the server would read them. A candidate in another folder is meant to replace the present
 * file, so its relative paths move.
 */
export function changedSources(before: Configuration, after: Configuration): readonly DeclaredSource[] {
  const from = dirname(resolve(after.file))
  const to = dirname(resolve(before.file))
  const withResolvers = (declared: DeclaredSource, { server }: Configuration): DeclaredSource =>
    declared.kind === 'srv' && declared.resolvers.length === 0 ? { ...declared, resolvers: server.resolvers } : declared
  return [...after.declaredSources].flatMap(([key, given]) => {
    const isRelative = given.kind === 'file' && !isAbsolute(given.origin)
    const is = isRelative ? { ...given, file: resolve(to, relative(from, given.file)) } : withResolvers(given, after)
    const was = before.declaredSources.get(key)
    return was !== undefined && isDeepStrictEqual(withResolvers(was, before), is) ? [] : [is]
  })
}

/** Reads sources within the time limit. Those that take longer have no result. */
async function readInTime(
  sources: readonly DeclaredSource[],
  read: ReadSource,
): Promise<readonly (Awaited<ReturnType<ReadSource>> | undefined)[]> {
  const signal = AbortSignal.timeout(TRIAL_LIMITS.seconds * 1000)
  const late = new Promise<undefined>((end) => signal.addEventListener('abort', () => end(undefined)))
  return Promise.all(sources.map((source) => Promise.race([read(source), late])))
}
