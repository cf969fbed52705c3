import { isUtf8 } from 'node:buffer'
import { closeSync, createReadStream, openSync } from 'node:fs'
import { pipeline, type Readable } from 'node:stream'
import { TextDecoder } from 'node:util'
import { createGunzip } from 'node:zlib'
import { binaryProblem, decodeText, encodingOf, plainSpaces } from './decode-text.ts'
import { type ReadProblem, readOpenFile } from './read-regular-file.ts'

/** Keys, tokens and certificates are far smaller. */
export const TEXT_OCTETS_MAX: number = 16 << 20

/** Reads a text file that a user wrote, however it was saved. It may be a pipe. Throws as `readFileSync` does. */
export function readText(path: string, octetsMax: number = TEXT_OCTETS_MAX): string {
  return plainSpaces(readDecoded(path, octetsMax))
}

/** Reads a password or token: all its characters count, but not the line break that editors add. */
export function readSecret(path: string): string {
  return secretOf(readDecoded(path, TEXT_OCTETS_MAX))
}

/** The secret in the text of its file. */
export function secretOf(text: string): string {
  return text.replace(/\n+$/, '')
}

function readDecoded(path: string, octetsMax: number): string {
  const descriptor = openSync(path, 'r')
  try {
    return decodeFile(path, readOpenFile(descriptor, octetsMax))
  } finally {
    closeSync(descriptor)
  }
}

/** The text of what was read from `path`. Throws if the read has failed, or the file is binary. */
export function decodeFile(path: string, octets: Uint8Array | ReadProblem): string {
  const problem = 'problem' in octets ? octets.problem : binaryProblem(octets)
  if (problem !== undefined) throw Object.assign(new Error(problem), { path })
  return decodeText(octets as Uint8Array)
}

/** The text of a file of any size, in pieces, as `readText` would give it. `-` is standard input, and `.gz` is unpacked. */
export async function* streamText(path: string, from: { readonly stdin: Readable } = process): AsyncGenerator<string> {
  const raw: Readable = path === '-' ? from.stdin : createReadStream(path)
  const stream = path.endsWith('.gz') ? pipeline(raw, createGunzip(), () => undefined) : raw
  let decoder: TextDecoder | undefined
  let isAfterReturn = false
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    if (decoder === undefined) {
      const problem = binaryProblem(chunk.subarray(0, 4))
      if (problem !== undefined) throw new Error(problem)
      // The first piece may end inside a character.
      const isLegacy = encodingOf(chunk) === 'utf-8' && !isUtf8(chunk.subarray(0, chunk.lastIndexOf(0x0a) + 1))
      decoder = new TextDecoder(isLegacy ? 'windows-1252' : encodingOf(chunk))
    }
    const text = decoder.decode(chunk, { stream: true })
    yield plainSpaces(text.slice(isAfterReturn && text[0] === '\n' ? 1 : 0).replace(/\r\n?/g, '\n'))
    isAfterReturn = text.endsWith('\r')
  }
}

/** The lines of such a file, in batches. A line is cut at LINE_MAX. */
export async function* streamLines(
  path: string,
  from?: { readonly stdin: Readable },
): AsyncGenerator<readonly string[]> {
  let rest = ''
  for await (const text of streamText(path, from)) {
    const lines = (rest + text).split('\n').map((line) => line.slice(0, LINE_MAX))
    rest = lines.pop()!
    yield lines
  }
  yield [rest]
}

/** The request of a log line comes first, and web servers refuse longer ones. */
const LINE_MAX = 8192
