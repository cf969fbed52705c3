/** What the keys in Redis began with, unless `health.prefix` or `--prefix` gave another word. */
export const DEFAULT_PREFIX = 'windrose'

/** Today's namespace for a prefix and a namespace. Installations that only their prefixes kept apart stay apart. */
export function joinNamespace(prefix: string, namespace = 'default'): string {
  return prefix === DEFAULT_PREFIX ? namespace : `${prefix}-${namespace}`
}

/** What the Redis keys of an installation may have begun with, `{PREFIX:NAMESPACE}`: the reverse of `joinNamespace`. */
export function earlierKeyBases(namespace: string): readonly string[] {
  const splits = [...namespace.matchAll(/-/g)].map(
    ({ index }) => `{${namespace.slice(0, index)}:${namespace.slice(index + 1)}}`,
  )
  return [`{${DEFAULT_PREFIX}:${namespace}}`, ...splits.filter((base) => !base.startsWith(`{${DEFAULT_PREFIX}:`))]
}
