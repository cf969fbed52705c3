import { decodeText, describeFileError, FileWatcher, loadRegularFile, type Machine } from '@windrose/system'
import type { SourceReading } from './list-publisher.ts'
import { parseEndpointFile } from './parse-endpoint-file.ts'

/**
 * Returns a function that reads a file when it has changed and then stood still, and otherwise resolves to undefined. Call it every
 * moment, but not before its last call has ended.
 */
export function fileReader(
  host: Machine,
  file: string,
  labels: Readonly<Record<string, string>>,
): () => Promise<SourceReading | undefined> {
  const watcher = new FileWatcher(host, file, { stillMs: STILL_MS })

  const unreadable = (why: string): SourceReading => ({ problem: `cannot read ${file}: ${why}` })

  async function read(): Promise<SourceReading | undefined> {
    const version = await watcher.poll()
    if (version === undefined) return undefined
    const { info, stillMs } = version
    if (info.size > FILE_OCTETS_MAX) return unreadable(`it has more than the ${FILE_OCTETS_MAX >> 20} MiB allowed`)
    const octets = await loadRegularFile(host.disk, file, FILE_OCTETS_MAX)
    if (await watcher.hasChanged()) return undefined
    if ('problem' in octets) throw new Error(octets.problem)
    const text = decodeText(octets)
    const endpoints = parseEndpointFile(text, labels)
    // A writer may have paused after it has emptied the file, in the middle of an address, or before the group that is wanted.
    const isEmpty = !('problem' in endpoints) && endpoints.length === 0
    const looksWhole = isEmpty ? /^\s*\[/.test(text) : /[\n\]]$/.test(text)
    if (stillMs < UNFINISHED_MS && !looksWhole) {
      watcher.reportAgain(UNFINISHED_MS)
      return undefined
    }
    if ('problem' in endpoints) {
      return { problem: `${file}${endpoints.line === undefined ? '' : `:${endpoints.line}`}: ${endpoints.problem}` }
    }
    return { endpoints, modifiedAt: Math.floor(Math.min(info.mtimeMs, host.clock.wallMs())) }
  }

  return () =>
    read().catch((error) => {
      // A file may become readable without a new write.
      watcher.reportAgain()
      return unreadable(describeFileError(error))
    })
}

/** The size limit of a file of endpoints. */
export const FILE_OCTETS_MAX: number = 4 << 20
const STILL_MS = 200
const UNFINISHED_MS = 5000
