import { readDocument } from './read-document.ts'
import { type NetworkSettings, networkFileSchema } from './schema/geo.ts'

/**
 * A fast path for long lists of networks whose entries differ only in their prefixes and comments: each distinct form is parsed
 * once. Undefined for any other file, which must be parsed as YAML. (Parsing 60,000 networks as YAML takes five seconds.)
 */
export function readAlikeEntries(text: string): readonly NetworkSettings[] | undefined {
  const entries: NetworkSettings[] = []
  const known = new Map<string, NetworkSettings>()
  for (const entry of text.split(/^(?=- )/m)) {
    const [, before, prefix, after] = PREFIX.exec(entry) ?? []
    if (prefix === undefined) {
      if (entries.length > 0 || /^[ \t]*[^#\s]/m.test(entry)) return undefined
      continue
    }
    const settings = after!.replace(YAML_COMMENT, '$1')
    const [, key, quoted, plain, rest] = COMMENT.exec(settings) ?? []
    const comment = quoted ?? plain
    const alike = `${before}${STAND_IN}${comment === undefined ? settings : `${key}${STAND_IN}${rest}`}`
    const value = known.get(alike) ?? readEntry(alike)
    if (value === undefined || known.size === WAYS_MAX) return undefined
    if (comment !== undefined && value.comment !== STAND_IN) return undefined
    known.set(alike, value)
    entries.push({ ...value, prefix, ...(comment === undefined ? {} : { comment }) })
  }
  return entries
}

/** IPv6 prefixes must be in quotes, like all texts that YAML could read as something else. */
const PREFIX = /^(- .*?\bprefix: *(?:(?=[0-9])|"))([0-9./]+|(?<=")[0-9a-fA-F:./]+)((?:[\s,}"]|$).*)$/s
/** A YAML comment on the line of the prefix. Texts in quotes before it may contain a #. */
const YAML_COMMENT = /^((?:"|(?!"))(?:[^"'#\n]|"[^"\\\n]*")*)[ \t]#.*/
/** A comment without escapes, in quotes or not. */
const COMMENT =
  /^(.*?\bcomment: *)(?:"([^"\\\n]*)"|(?!(?:true|false|null)\b)([a-z][\w ./-]*(?<! )))(?= *(?:[,}\n]|$))(.*)$/is
const STAND_IN = '0.0.0.0/0'
/** If nearly every entry has a form of its own, this path saves nothing. */
const WAYS_MAX = 1000

function readEntry(text: string): NetworkSettings | undefined {
  const { document, problems } = readDocument('', text)
  const { data = [] } = networkFileSchema.safeParse(document?.value)
  return problems.length === 0 && data.length === 1 && data[0]!.prefix === STAND_IN ? data[0] : undefined
}
