import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { replaceFile } from '@windrose/system'

/**
 * Writes state that survives restarts, readable only by its owner. The first line is the SHA-256 of the rest, which is JSON with a
 * format version.
 *
 * The state of very many endpoints is written in pieces, with other work of the thread in between: `content` must not change
 * meanwhile. Resolves when the data is on the disk, which may take long. Call it for one write at a time per file.
 */
export async function writeCheckedFile(file: string, format: number, content: object): Promise<void> {
  const write = async (draft: {
    writeFile(t: string): Promise<void>
    write(t: string, p: number): Promise<unknown>
  }): Promise<void> => {
    const hash = createHash('sha256')
    await draft.writeFile(`${UNKNOWN_DIGEST}\n`)
    for (const piece of inPieces({ format, ...content })) {
      hash.update(piece)
      await draft.writeFile(piece)
    }
    await draft.writeFile('\n')
    await draft.write(hash.digest('hex'), 0)
  }
  await replaceFile(file, write, 0o600)
}

/** Takes the place of the digest until the rest is written. */
const UNKNOWN_DIGEST = '0'.repeat(64)

/** JSON in pieces that each take less than a millisecond to make. */
function* inPieces(value: object): Generator<string> {
  let piece = ''
  for (const part of partsOf(value)) {
    piece += part
    if (piece.length < PIECE_LENGTH) continue
    yield piece
    piece = ''
  }
  yield piece
}

const PIECE_LENGTH = 50_000

function* partsOf(value: unknown): Generator<string> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    yield JSON.stringify(value)
    return
  }
  let separator = ''
  yield '{'
  for (const key of Object.keys(value)) {
    const member = (value as CheckedContent)[key]
    if (member === undefined) continue
    yield `${separator}${JSON.stringify(key)}:`
    yield* partsOf(member)
    separator = ','
  }
  yield '}'
}

type CheckedContent = Readonly<Record<string, unknown>>

/** Undefined if there is no file; `problem` says why an existing one is not usable. */
export function readCheckedFile(
  file: string,
  format: number,
): { readonly content: CheckedContent } | { readonly problem: string } | undefined {
  let text: string
  try {
    text = readFileSync(file, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    return { problem: (error as Error).message }
  }
  const end = text.indexOf('\n')
  const body = text.slice(end + 1).trimEnd()
  if (digestOf(body) !== text.slice(0, end)) return { problem: 'its checksum is wrong' }
  const content = JSON.parse(body) as CheckedContent
  if (content['format'] !== format) return { problem: `it has format ${content['format']}, expected ${format}` }
  return { content }
}

function digestOf(body: string): string {
  return createHash('sha256').update(body).digest('hex')
}
