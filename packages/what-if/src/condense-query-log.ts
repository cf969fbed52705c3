import { hash } from 'node:crypto'
import { formatName, formatRtype } from '@windrose/dns'
import { formatAddress, formatPrefix } from '@windrose/ip'
import { type BadLines, QueryLogReader, type RecordedQuery } from './read-query-log.ts'

/** A log in which equal queries stand once, with their count. */
export interface CondensedLog extends BadLines {
  /** JSON lines, as `readQueryLog` reads them. */
  readonly text: string
  /** The sampling rate: 1 if all different queries are in the log. Otherwise one in so many is, and counts for the others. */
  readonly oneIn: number
}

/** The most different queries in a condensed log. Their lines fit into a request to the control API. */
export const DIFFERENT_QUERIES_MAX = 150_000

interface Group {
  readonly line: number
  count: number
}

/** Condenses a log of any size in bounded memory. */
export async function condenseQueryLog(
  pieces: AsyncIterable<string> | Iterable<string>,
  max: number = DIFFERENT_QUERIES_MAX,
): Promise<CondensedLog> {
  const reader = new QueryLogReader()
  const groups = new Map<string, Group>()
  let oneIn = 1
  const isTaken = (key: string): boolean => oneIn === 1 || hash('sha1', key, 'buffer').readUInt32BE() % oneIn === 0
  const span = { first: Number.POSITIVE_INFINITY, last: Number.NEGATIVE_INFINITY }
  for await (const queries of reader.stream(pieces)) {
    for (const query of queries) {
      span.first = Math.min(span.first, query.timeMs ?? span.first)
      span.last = Math.max(span.last, query.timeMs ?? span.last)
      const key = queryKey(query)
      const known = groups.get(key)
      if (known !== undefined) known.count += query.count
      else if (isTaken(key)) groups.set(key, { line: query.line, count: query.count })
      while (groups.size > max) {
        oneIn *= 2
        for (const other of groups.keys()) if (!isTaken(other)) groups.delete(other)
      }
    }
  }
  const lines = [...groups].flatMap(([key, { line, count }], i) => {
    const format = (share: number, timeMs?: number): string =>
      `{${key},"line":${line},"count":${count * oneIn * share}${timeMs === undefined ? '' : `,"time":${timeMs / 1000}`}}\n`
    // Two queries carry the beginning and the end, from which rates are computed.
    if (span.first > span.last) return format(1)
    if (groups.size === 1) return [format(0.5, span.first), format(0.5, span.last)]
    return format(1, i === 0 ? span.first : span.last)
  })
  return { text: lines.join(''), oneIn, bad: reader.bad, badLeftOut: reader.badLeftOut }
}

function queryKey({ qname, qtype, client, resolver }: RecordedQuery): string {
  const fields = {
    name: formatName(qname),
    type: formatRtype(qtype),
    client: client && formatPrefix(client),
    resolver: formatAddress(resolver),
  }
  return JSON.stringify(fields).slice(1, -1)
}
