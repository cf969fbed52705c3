import { createHash } from 'node:crypto'
import type { Disk } from './host/disk.ts'
import type { Log } from './log.ts'
import type { Draft } from './replace-file.ts'

/** What a state file holds. An earlier or later release may have written it, so its reader checks the values. */
export type SavedContent = Readonly<Record<string, unknown>>

/** How the log reports a file that cannot be used. */
interface Unreadable {
  /** Default: warn. */
  readonly level?: 'warn' | 'error'
  /** Default: state_unreadable. */
  readonly event?: string
  /** What follows from it, in a sentence. */
  readonly loss?: string
}

/**
 * State that survives restarts, in a file that only its owner can read. The first line is the SHA-256 of the rest, which is JSON
 * with a format version. A crash leaves the old content or the new one.
 */
export class StateFile {
  readonly path: string
  readonly #disk: Disk
  readonly #format: number
  /** Resolves when the newest write has ended, also if it has failed. */
  #ended: Promise<unknown> = Promise.resolve()
  #waiting: { content: () => object | undefined; readonly written: Promise<void> } | undefined

  constructor(disk: Disk, path: string, format: number) {
    this.path = path
    this.#disk = disk
    this.#format = format
  }

  /** Undefined if there is no file; `problem` says why an existing one is not usable. */
  read(): { readonly content: SavedContent } | { readonly problem: string } | undefined {
    let text: string
    try {
      text = this.#disk.readSync(this.path).toString()
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
      return { problem: (error as Error).message }
    }
    const end = text.indexOf('\n')
    const body = text.slice(end + 1).trimEnd()
    if (createHash('sha256').update(body).digest('hex') !== text.slice(0, end))
      return { problem: 'its checksum is wrong' }
    const content = JSON.parse(body) as SavedContent
    const { format } = content
    return format === this.#format ? { content } : { problem: `it has format ${format}, expected ${this.#format}` }
  }

  /** Reads the file. One that is not usable is logged, and counts as missing. */
  load(log: Log, { level = 'warn', event = 'state_unreadable', loss }: Unreadable = {}): SavedContent | undefined {
    const read = this.read()
    if (read === undefined || 'content' in read) return read?.content
    const file = this.path
    log[level]({ event, file }, `state file ${file} ignored: ${read.problem}${loss === undefined ? '' : `; ${loss}`}`)
    return undefined
  }

  /**
   * Writes what `content` returns, or removes the file if that is undefined. Resolves when this is on the disk, which may take
   * long, and rejects with an error of node:fs. Calls during a write share the next one, which has the content of the last call.
   *
   * Large content is written in pieces, with other work of the thread in between: it must not change meanwhile.
   */
  save(content: () => object | undefined): Promise<void> {
    if (this.#waiting === undefined) {
      const written = this.#ended.then(() => {
        const latest = this.#waiting!.content
        this.#waiting = undefined
        return this.#write(latest())
      })
      this.#waiting = { content, written }
      this.#ended = written.catch(() => undefined)
    }
    this.#waiting.content = content
    return this.#waiting.written
  }

  /** Resolves when all writes until now have ended. */
  async settled(): Promise<void> {
    await this.#ended
  }

  #write(content: object | undefined): Promise<void> {
    if (content === undefined) return this.#disk.remove(this.path)
    return this.#disk.replace(this.path, (draft) => writeChecked(draft, { format: this.#format, ...content }), 0o600)
  }
}

async function writeChecked(draft: Draft, content: object): Promise<void> {
  const hash = createHash('sha256')
  await draft.writeFile(`${UNKNOWN_DIGEST}\n`)
  for (const piece of inPieces(content)) {
    hash.update(piece)
    await draft.writeFile(piece)
  }
  await draft.writeFile('\n')
  await draft.write(hash.digest('hex'), 0)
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
    const member = (value as SavedContent)[key]
    if (member === undefined) continue
    yield `${separator}${JSON.stringify(key)}:`
    yield* partsOf(member)
    separator = ','
  }
  yield '}'
}
