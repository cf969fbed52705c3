import { createHash, hash } from 'node:crypto'
import type { Disk } from './host/disk.ts'
import { isDiskHang } from './host/guard-disk.ts'
import type { Log } from './log.ts'
import type { FileDraft } from './replace-file.ts'

/** What a state file holds. Another program may have written it, so its reader checks the values. */
export type SavedContent = Readonly<Record<string, unknown>>

/** A pure function from one format of stored data to the next. The first one of a list reads format 1. */
export type Upgrade<Data = SavedContent> = (data: Data) => Data

/** Brings data of a format up to the last one of these upgrades. */
export function applyUpgrades<Data>(upgrades: readonly Upgrade<Data>[], format: number, data: Data): Data {
  return upgrades.slice(format - 1).reduce((earlier, upgrade) => upgrade(earlier), data)
}

/** The path of a state file in a format. Format 1 of `state.json` has that name, and format 2 is `state.2.json`. */
export function pathOfFormat(path: string, format: number): string {
  return format === 1 ? path : path.replace(/\.json$/, `.${format}.json`)
}

/** How the log reports a file that cannot be used. */
interface Unreadable {
  /** Default: warn. */
  readonly level?: 'warn' | 'error'
  /** Default: state_unreadable. */
  readonly event?: string
}

/** Gets the path of a file that exists but cannot be used, and the reason. */
export type DamageReporter = (file: string, reason: string) => void

/** `overtaken` is a file of a later format that does not count, because the former one was written after it. */
type Read = { readonly content: SavedContent; readonly overtaken?: string } | { readonly problem: string } | undefined

/**
 * State that survives restarts, in a file that only its owner can read. The first line is the SHA-256 of the rest, which is JSON
 * with a format number. A crash leaves the old content or the new one.
 *
 * Each format has a file of its own, and only that of the last format is written. So the previous program still finds its state.
 * If it runs again, its file is the later one: a file records the checksums of the former ones, and counts only while they match.
 */
export class StateFile {
  /** Of the last format. */
  readonly path: string
  readonly #disk: Disk
  readonly #upgrades: readonly Upgrade[]
  readonly #reportDamage: DamageReporter | undefined
  /** The files of all other formats, the oldest first. */
  readonly #formers: readonly FormerFile[]
  /** Resolves when the newest write has ended, also if it has failed. */
  #ended: Promise<unknown> = Promise.resolve()
  #waiting: { content: () => object | undefined; readonly written: Promise<void> } | undefined

  /** `path` is that of format 1. */
  constructor(disk: Disk, path: string, upgrades: readonly Upgrade[] = [], reportDamage?: DamageReporter) {
    this.path = pathOfFormat(path, upgrades.length + 1)
    this.#disk = disk
    this.#upgrades = upgrades
    this.#reportDamage = reportDamage
    this.#formers = upgrades.map((_, i) => ({ path: pathOfFormat(path, i + 1), checksum: '' }))
  }

  /** The content in the last format. Undefined if there is no file; `problem` says why an existing one is not usable. */
  read(): Read {
    const checksums: string[] = []
    let latest: Read
    let format = 1
    let overtaken: string | undefined
    for (const [i, { path }] of [...this.#formers, this].entries()) {
      const { read, checksum } = readChecked(this.#disk, path, i + 1)
      if (read !== undefined && isOvertaken(read, checksums)) overtaken = path
      else if (read !== undefined) [latest, format, overtaken] = [read, i + 1, undefined]
      checksums.push(checksum)
    }
    if (latest === undefined) return undefined
    if ('problem' in latest) {
      this.#reportDamage?.(this.#formers[format - 1]?.path ?? this.path, latest.problem)
      return latest
    }
    const { format: _, formers: __, isRemoved, ...content } = latest.content
    return isRemoved === true
      ? undefined
      : { content: applyUpgrades(this.#upgrades, format, content), ...(overtaken && { overtaken }) }
  }

  /** Reads the file. One that is not usable is logged, and counts as missing. */
  load(log: Log, { level = 'warn', event = 'state_unreadable' }: Unreadable = {}): SavedContent | undefined {
    const read = this.read()
    if (read !== undefined && 'content' in read && read.overtaken !== undefined) {
      const why = 'another version has saved its own state since; changes that only this file has are lost'
      log.warn({ event: 'state_overtaken', file: read.overtaken }, `state file ${read.overtaken} ignored: ${why}`)
    }
    if (read === undefined || 'content' in read) return read?.content
    const file = this.path
    log[level]({ event, file }, `state file ${file} ignored: ${read.problem}`)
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

  async #write(content: object | undefined): Promise<void> {
    for (const former of this.#formers) await this.#lookAt(former)
    const checksums = this.#formers.map(({ checksum }) => checksum)
    const formers = checksums.join('') === '' ? undefined : checksums
    if (content === undefined && formers === undefined) return this.#disk.remove(this.path)
    // Without a file, the next start would go back to a former one.
    const whole = { format: this.#upgrades.length + 1, ...(content ?? { isRemoved: true }), formers }
    return this.#disk.replace(this.path, (draft) => writeChecked(draft, whole), 0o600)
  }

  /** The other process of a takeover may still write a former file, so each write looks again. */
  async #lookAt(former: FormerFile): Promise<void> {
    try {
      const { ino, size, ctimeMs } = await this.#disk.stat(former.path)
      const stamp = `${ino} ${size} ${ctimeMs}`
      if (stamp !== former.stamp) former.checksum = (await this.#disk.read(former.path)).toString('latin1', 0, 64)
      former.stamp = stamp
    } catch (error) {
      if (isDiskHang(error)) throw error
      Object.assign(former, { checksum: '', stamp: undefined })
    }
  }
}

interface FormerFile {
  readonly path: string
  /** Empty if the file cannot be read. */
  checksum: string
  stamp?: string | undefined
}

/** The checksum is empty unless the file is usable. */
function readChecked(disk: Disk, path: string, format: number): { readonly read: Read; readonly checksum: string } {
  const unusable = (problem?: string) => ({ read: problem === undefined ? undefined : { problem }, checksum: '' })
  let text: string
  try {
    text = disk.readSync(path).toString()
  } catch (error) {
    return unusable((error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : (error as Error).message)
  }
  const end = text.indexOf('\n')
  const checksum = text.slice(0, end)
  const body = text.slice(end + 1).trimEnd()
  if (hash('sha256', body, 'hex') !== checksum) return unusable('its checksum is wrong')
  const content = JSON.parse(body) as SavedContent
  if (content['format'] !== format) return unusable(`it has format ${content['format']}, expected ${format}`)
  return { read: { content }, checksum }
}

/** Whether a former file was written after this one. One that was deleted or is damaged changes nothing. */
function isOvertaken(read: NonNullable<Read>, checksums: readonly string[]): boolean {
  if ('problem' in read) return false
  const recorded = (read.content['formers'] ?? []) as readonly string[]
  return checksums.some((checksum, i) => checksum !== '' && checksum !== recorded[i])
}

async function writeChecked(draft: FileDraft, content: object): Promise<void> {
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
