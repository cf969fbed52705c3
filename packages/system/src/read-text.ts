import { createReadStream, openSync } from 'node:fs'
import { pipeline, type Readable } from 'node:stream'
import { TextDecoder } from 'node:util'
import { createGunzip } from 'node:zlib'
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { findUndecoded, findUnreadable, formatUnreadable, lineComments, type Unreadable } from '@windrose/text'
import { decodeText } from './decode-text.ts'
import { ownDescriptor } from './owned-descriptor.ts'
import { type ReadProblem, readOpenFile } from './read-regular-file.ts'

/** The size limit of a text file. Keys, tokens and certificates are far smaller. */
export const TEXT_OCTETS_MAX: number = 16 << 20

/** Reads a text file that a user wrote. It may be a pipe. Throws as `readFileSync` does, and for what `findTextProblem` finds. */
export function readText(path: string, octetsMax: number = TEXT_OCTETS_MAX): string {
  return textOfFile(path, readOctets(path, octetsMax))
}

/** Reads a password or token: all its characters count, but not the line break that editors add. Throws if it is not text. */
export function readSecret(path: string): string {
  return secretOfFile(path, readOctets(path, TEXT_OCTETS_MAX))
}

/** The secret in the text of its file. */
export function secretOf(text: string): string {
  return text.replace(/\n+$/, '')
}

/** Why a file of keys, certificates or settings cannot be read as it is written, with the place. Undefined if it can. */
export function findTextProblem(text: string): string | undefined {
  const found = findUnreadable(text, (all) => withoutUsualComments(withoutPemComments(all)))
  return found && formatUnreadable(found)
}

const withoutUsualComments = lineComments(/(?<!\S)(?:#|;|\/\/)/)

/** What stands around the blocks of a PEM file is a comment (RFC 7468 section 2). */
function withoutPemComments(text: string): string {
  if (!/^-----BEGIN /m.test(text)) return text
  let isInside = false
  return text.replace(/[^\n]+/g, (line) => {
    const isKept = isInside || line.includes('-----BEGIN')
    isInside = isKept && !line.includes('-----END')
    return isKept ? line : ''
  })
}

function readOctets(path: string, octetsMax: number): Uint8Array | ReadProblem {
  using file = ownDescriptor(openSync(path, 'r'))
  return readOpenFile(file.fd, octetsMax)
}

/** `readText` of what was read from `path`. */
export function textOfFile(path: string, octets: Uint8Array | ReadProblem): string {
  const text = decodeFile(path, octets)
  const problem = findTextProblem(text)
  if (problem !== undefined) throw Object.assign(new Error(problem), { path })
  return text
}

/** `readSecret` of what was read from `path`. */
export function secretOfFile(path: string, octets: Uint8Array | ReadProblem): string {
  const text = decodeFile(path, octets)
  refuse(path, findUndecoded(withoutPemComments(text)))
  return secretOf(text)
}

function decodeFile(path: string, octets: Uint8Array | ReadProblem): string {
  if ('problem' in octets) throw Object.assign(new Error(octets.problem), { path })
  return decodeText(octets)
}

function refuse(path: string, found: Unreadable | undefined): void {
  if (found !== undefined) throw Object.assign(new Error(formatUnreadable(found)), { path })
}

/**
 * The text of a log of any size, in pieces, with LF as its line ends. `-` is standard input, and `.gz` is unpacked. Throws if
 * it begins with something else than text; the reader of its lines judges the rest.
 */
export async function* streamText(path: string, from: { readonly stdin: Readable } = process): AsyncGenerator<string> {
  const raw: Readable = path === '-' ? from.stdin : createReadStream(path)
  const stream = path.endsWith('.gz') ? pipeline(raw, createGunzip(), () => undefined) : raw
  let decoder: TextDecoder | undefined
  let isAfterReturn = false
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    const isFirst = decoder === undefined
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8')
    const text = decoder.decode(chunk, { stream: true })
    if (isFirst && text.slice(0, HEAD_LENGTH).includes('\0')) refuse(path, findUndecoded(text))
    yield text.slice(isAfterReturn && text[0] === '\n' ? 1 : 0).replace(/\r\n?/g, '\n')
    isAfterReturn = text.endsWith('\r')
  }
}

/** Further on, a NUL is more likely what a crash has left in a log. */
const HEAD_LENGTH = 256

/** The lines of a log as `streamText` reads it, in batches. A line is cut at LINE_MAX. */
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
