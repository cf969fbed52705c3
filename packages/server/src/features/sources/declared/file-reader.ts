import { stat } from 'node:fs/promises'
import { binaryProblem, decodeText, plainSpaces, readRegularFile, reasonOf } from '@windrose/system'
import { parseEndpointFile } from './parse-endpoint-file.ts'
import type { SourceReader, SourceReading } from './reading.ts'

/**
 * Reads a file when it has changed and then stood still. It polls the path, because inotify misses the swapped links of Kubernetes
 * volumes.
 */
export function fileReader(file: string, labels: Readonly<Record<string, string>>): SourceReader {
  let seen: { readonly stamp: string; readonly since: number; waitMs: number } | undefined

  async function read(timeMs: number): Promise<SourceReading | undefined> {
    const { stamp, mtimeMs, ctimeMs } = await stampOf(file)
    if (seen?.stamp !== stamp) {
      seen = { stamp, since: seen === undefined ? Math.min(timeMs, ctimeMs) : timeMs, waitMs: STILL_MS }
    }
    const stillMs = Math.abs(timeMs - seen.since)
    if (stillMs < seen.waitMs) return undefined
    const octets = readRegularFile(file, FILE_OCTETS_MAX)
    if ((await stampOf(file)).stamp !== stamp) return undefined
    const problem =
      'problem' in octets ? octets.problem.replace(' that are left for it', ' allowed') : binaryProblem(octets)
    if (problem !== undefined) throw new Error(problem)
    const text = plainSpaces(decodeText(octets as Uint8Array))
    // A writer may have paused after it has emptied the file, or in the middle of an address.
    if (stillMs < UNFINISHED_MS && !/[\n\]]$/.test(text)) {
      seen.waitMs = UNFINISHED_MS
      return undefined
    }
    seen.waitMs = Number.POSITIVE_INFINITY
    const endpoints = parseEndpointFile(text, labels)
    if (!('problem' in endpoints)) return { endpoints, modifiedAt: Math.floor(Math.min(mtimeMs, timeMs)) }
    return { problem: `${file}${endpoints.line === undefined ? '' : `:${endpoints.line}`}: ${endpoints.problem}` }
  }

  return (timeMs) =>
    read(timeMs).catch((error) => {
      seen = { stamp: '', since: timeMs, waitMs: STILL_MS }
      return { problem: `cannot read ${file}: ${reasonOf(error)}` }
    })
}

export const FILE_OCTETS_MAX: number = 4 << 20
const STILL_MS = 200
const UNFINISHED_MS = 5000

async function stampOf(file: string): Promise<{ stamp: string; mtimeMs: number; ctimeMs: number }> {
  const { dev, ino, size, mtimeMs, ctimeMs } = await stat(file)
  return { stamp: `${dev} ${ino} ${size} ${mtimeMs} ${ctimeMs}`, mtimeMs, ctimeMs }
}
