import { createReadStream } from 'node:fs'
import { pipeline, type Readable } from 'node:stream'
import { TextDecoder } from 'node:util'
import { createGunzip } from 'node:zlib'

/** The lines of a file of any size, in batches: `-` is standard input, and `.gz` is unpacked. A line is cut at LINE_MAX. */
export async function* readLines(file: string): AsyncGenerator<readonly string[]> {
  const raw: Readable = file === '-' ? process.stdin : createReadStream(file)
  const stream = file.endsWith('.gz') ? pipeline(raw, createGunzip(), () => undefined) : raw
  let decoder: TextDecoder | undefined
  let rest = ''
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    decoder ??= new TextDecoder(chunk[0] === 0xff && chunk[1] === 0xfe ? 'utf-16le' : 'utf-8')
    // A carriage return at the end may be the first half of a line break.
    const lines = (rest + decoder.decode(chunk, { stream: true })).split(/\r?\n|\r(?!$)/)
    rest = lines.pop()!.slice(0, LINE_MAX)
    yield lines.map((line) => line.slice(0, LINE_MAX))
  }
  yield [rest]
}

/** The request of a log line comes first, and web servers refuse longer ones. */
const LINE_MAX = 8192
