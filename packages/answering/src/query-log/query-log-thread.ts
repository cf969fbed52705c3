import { parentPort, workerData } from 'node:worker_threads'
import { AppendFile } from './append-file.ts'
import { formatLoggedQuery } from './format-logged-query.ts'
import { QueryRing, SLOTS } from './query-ring.ts'

/** Start data of the thread: one ring per answering thread. */
export interface QueryLogData {
  readonly rings: readonly SharedArrayBuffer[]
}

/** Messages to the thread: the file to write to from now on, null for none, or `end` to stop. */
export type QueryLogOrder = { readonly file: string | null } | 'end'

/** Sent when writing starts to fail, or fails with another error. */
export interface QueryLogFailure {
  readonly file: string
  readonly code: string
}

const rings = (workerData as QueryLogData).rings.map((memory) => new QueryRing(memory))
let log: AppendFile | undefined
let failure: string | undefined

/**
 * Writes the queries that are now in the rings. If the file takes none, or only slowly, new ones arrive all the time: so this ends
 * after a failure, and takes each ring once. Otherwise the thread would never read its orders.
 */
function write(file: AppendFile): void {
  for (const ring of rings) {
    const lines = takeLines(ring)
    if (lines.length === 0) continue
    const code = file.append(lines.join(''))
    if (code !== undefined) ring.lose(lines.length)
    if (code !== undefined && code !== failure) {
      parentPort!.postMessage({ file: file.path, code } satisfies QueryLogFailure)
    }
    failure = code
    if (code !== undefined) return
  }
}

/** Takes the queries of a ring as lines. Takes at most what a ring holds. */
function takeLines(ring: QueryRing): string[] {
  const lines: string[] = []
  for (let taken = 0; taken < SLOTS; taken++) {
    const query = ring.take()
    if (query === undefined) break
    const line = formatLoggedQuery(query)
    if (line === undefined) ring.lose(1)
    else lines.push(`${line}\n`)
  }
  return lines
}

const INTERVAL_MS = 100

let timer: NodeJS.Timeout | undefined
parentPort!.on('message', (order: QueryLogOrder) => {
  clearInterval(timer)
  if (log !== undefined) {
    write(log)
    log.close()
  }
  log = order === 'end' || order.file === null ? undefined : new AppendFile(order.file)
  if (order === 'end') parentPort!.close()
  else if (log !== undefined) timer = setInterval(write, INTERVAL_MS, log)
})
