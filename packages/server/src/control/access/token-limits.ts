import type { Grant } from '@windrose/config'
import { matchGlob } from '@windrose/health'
import { containsAddress, readAddress, readPrefix } from '@windrose/ip'
import { ApiError } from '../../core/api-error.ts'

/** What a request would change. */
export interface Touched {
  readonly site?: string | undefined
  readonly service?: string | undefined
  readonly source?: string | undefined
  readonly addresses?: readonly string[]
}

/** Says which limit of a token forbids a change; undefined if none does. Invalid addresses are left to the code that reads them. */
export function findExcess(grant: Grant | undefined, touched: Touched): string | undefined {
  if (grant === undefined) return undefined
  const describe = (kind: string, allowed: readonly string[], wanted: string): string =>
    `"${grant.name}" is limited to the ${kind} ${allowed.join(', ')}; this needs ${wanted.slice(0, 255)}`
  for (const kind of ['site', 'service', 'source'] as const) {
    const [name, allowed] = [touched[kind], grant[`${kind}s`]]
    if (name === undefined || allowed === undefined) continue
    if (!allowed.some((pattern) => matchGlob(pattern, name)))
      return describe(kind, allowed, name === '*' ? `all ${kind}s` : name)
  }
  if (grant.networks === undefined) return undefined
  const prefixes = grant.networks.map((text) => readPrefix(text)!.prefix)
  const outside = touched.addresses?.find((text) => {
    const address = readAddress(text)
    return address !== undefined && !prefixes.some((prefix) => containsAddress(prefix, address))
  })
  return outside === undefined ? undefined : describe('network', grant.networks, outside)
}

/** Throws an ApiError if a limit of the token forbids the change. */
export function refuseExcess(grant: Grant | undefined, touched: Touched): void {
  const problem = findExcess(grant, touched)
  if (problem !== undefined) throw new ApiError(403, problem)
}
