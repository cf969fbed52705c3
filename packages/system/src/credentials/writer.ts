/** A process that writes to the stores, only under its own name. */
export interface EntryWriter {
  readonly kind: 'server' | 'agent'
  /** The place that its checks speak for. */
  readonly vantage: string
  readonly name: string
}

/** The key of a writer's beats, such as `agent:eu-west/probe-1`. In a store it follows `windrose:{NAMESPACE}:`. */
export function writerKey({ kind, vantage, name }: EntryWriter): string {
  return `${kind}:${vantage}/${name}`
}

/** Reads a writer key; undefined if the text is not one. */
export function readWriterKey(key: string): EntryWriter | undefined {
  const [, kind, vantage, name] = /^(server|agent):([^/:]+)\/([^/:]+)$/.exec(key) ?? []
  return isMemberName(vantage) && isMemberName(name) ? { kind: kind as EntryWriter['kind'], vantage, name } : undefined
}

/** Whether a value is a valid name, vantage or namespace. These are safe in a key, in a pattern of an ACL and in a URL. */
export function isMemberName(value: unknown): value is string {
  return typeof value === 'string' && /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(value)
}

/** The error message for a value that `isMemberName` refuses. */
export function nameProblem(value: string): string {
  return `invalid name "${value}": use up to 64 letters, digits, ".", "_" and "-", beginning with a letter or digit`
}
