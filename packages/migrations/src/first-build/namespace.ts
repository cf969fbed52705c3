/** What the keys in Redis began with, unless `health.prefix` or `--prefix` gave another word. */
const DEFAULT_PREFIX = 'windrose'

/** What the Redis keys of an installation may have begun with: `{PREFIX:NAMESPACE}`. Another prefix is now the start of the namespace. */
export function earlierKeyBases(namespace: string): readonly string[] {
  const splits = namespace
    .matchAll(/-/g)
    .map(({ index }) => `{${namespace.slice(0, index)}:${namespace.slice(index + 1)}}`)
    .toArray()
  return [`{${DEFAULT_PREFIX}:${namespace}}`, ...splits.filter((base) => !base.startsWith(`{${DEFAULT_PREFIX}:`))]
}
