import { existsSync, mkdirSync, readFileSync, renameSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { octetsOfText } from '@windrose/config'
import { describeFileError, replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { formatFirst, formatList } from '@windrose/text'
import { parseSettings, readToEdit, takesRevisions } from '../edits/edits.ts'
import { fileDigest } from '../file-content.ts'
import { ASIDE_FOLDER, OWN_FILE, pathBelowEtc, RECEIVERS_FILE } from '../layout.ts'
import { readProgress, writeProgress } from '../machine-progress.ts'
import { followReceivers, idOfReceiver, listReceiverIds, type Receiver } from './derive-receivers.ts'
import { copyPathOf, isSetting, type SharedFile, sharedFolderIn } from './sources.ts'
import {
  describeLostTokens,
  followTokens,
  formatTokenList,
  isUpToDate,
  listMissing,
  listUnequal,
  NO_TOKEN_LIST,
  readTokenList,
  type TokenList,
} from './token-list.ts'

/** What `derive` has done and found. Files are relative to the folder. */
export interface Derivation {
  readonly written: string[]
  /** Of the copies that were edited, and keep their own content. */
  readonly differences: string[]
  readonly notes: string[]
  readonly errors: string[]
}

/** The copies in the folder of one server. */
export class ServerFolder {
  readonly name: string
  /** Undefined if it has its tokens outside its folder, or none. */
  readonly tokenPath: string | undefined
  readonly tokens: TokenList
  readonly takesRevisions: boolean
  readonly #dir: string
  readonly #done: Derivation
  readonly #derived: Record<string, string>
  readonly #agreed: Readonly<Record<string, string>>
  readonly #earlier: string[]
  #receivers: readonly string[]

  constructor(dir: string, name: string, done: Derivation) {
    const settings = parseSettings(join(dir, name, OWN_FILE))
    const { agreed, derived, earlier, receivers } = readProgress(join(dir, name))
    this.name = name
    this.tokenPath = pathBelowEtc(settings.control?.tokens)
    this.tokens = this.tokenPath === undefined ? NO_TOKEN_LIST : readTokenList(join(dir, name, this.tokenPath))
    this.takesRevisions = takesRevisions(settings)
    this.#dir = dir
    this.#done = done
    this.#derived = { ...derived }
    this.#agreed = agreed
    this.#earlier = [...earlier]
    this.#receivers = receivers
  }

  get sourceNames(): readonly string[] {
    return Object.keys(this.#derived)
  }

  get hasSharedReceivers(): boolean {
    return this.#receivers.length > 0
  }

  /** True also before the first derivation. */
  hasEditedTokens(sourceName: string): boolean {
    return (
      this.tokenPath === undefined ||
      this.#digestOf(`${this.name}/${this.tokenPath}`) !== (this.#derived[sourceName] ?? '')
    )
  }

  /** `sourceDigest` is that of the shared file before this run. */
  followTokens(sourceName: string, source: TokenList, sourceDigest: string): void {
    if (this.tokenPath === undefined) return
    const copy = `${this.name}/${this.tokenPath}`
    const wanted = followTokens(this.tokens, source, this.hasEditedTokens(sourceName))
    const gained = listMissing(this.tokens, wanted)
    // If the copy has changed and its source has not, somebody has deleted them there.
    const isDeleted =
      this.#digestOf(copy) !== undefined &&
      this.hasEditedTokens(sourceName) &&
      sourceDigest === this.#derived[sourceName]
    if (gained.length > 0 && isDeleted) this.#done.errors.push(describeLostTokens(copy, gained))
    else if (gained.length > 0 && this.#digestOf(copy) !== undefined)
      this.#done.notes.push(`${copy} gets the token ${formatFirst(gained, 10)} from ${sourceName}`)
    if (!isUpToDate(this.tokens, wanted)) writeDerivedFile(this.#dir, copy, formatTokenList(wanted), 0o644, this.#done)
    const own = listUnequal(wanted, source)
    if (own.length === 0) this.#derived[sourceName] = this.#digestOf(copy) ?? ''
    else
      this.#done.differences.push(
        `${copy} has another token ${formatList(own)} than ${sourceName}. Delete the wrong entry`,
      )
  }

  followReceivers(shared: readonly Receiver[]): void {
    const copy = `${this.name}/${OWN_FILE}`
    const file = join(this.#dir, this.name, OWN_FILE)
    const before = readToEdit(file)
    const text = followReceivers(file, before, this.#receivers, shared)
    const has = listReceiverIds(file, text)
    // The URL of a receiver may be a secret.
    if (text !== before)
      this.#replace(
        copy,
        octetsOfText(text),
        shared.some((receiver) => 'url' in receiver) ? 0o600 : statSync(file).mode & 0o777,
      )
    this.#receivers = shared.map(idOfReceiver)
    const lacking = this.#receivers.flatMap((id, i) => (has.includes(id) ? [] : `${i + 1}`))
    if (lacking.length > 0)
      this.#done.differences.push(
        `${copy} lacks receiver ${formatList(lacking)} of ${sharedFolderIn(this.#dir)}/${RECEIVERS_FILE}, or has changed it. Make "notify" agree in both`,
      )
  }

  followFiles(sources: readonly SharedFile[]): void {
    const edited = sources.filter((source) => !this.#follow(source))
    if (edited.length === 0) return
    const copies = edited.map(({ path }) => `${this.name}/${path}`)
    const names = edited.map(({ name }) => name)
    this.#done.differences.push(
      `${formatList(copies)} ${copies.length === 1 ? 'differs' : 'differ'} from ${formatList(names)}, so ${this.name} keeps its own. ` +
        'To use the original, delete the copy. To use the copy everywhere, put it in place of the original',
    )
  }

  /** False if the copy was edited. */
  #follow({ name, path, isExecutable }: SharedFile): boolean {
    const copy = `${this.name}/${path}`
    const content = readFileSync(join(this.#dir, name))
    const present = this.#digestOf(copy)
    const digest = fileDigest(content)
    const isOwn = ![undefined, digest, this.#derived[name]].includes(present)
    // A copy of gslb/ that came from the machine, as with `fleet recover`, may be that of its first day. It holds no edit to send.
    const isFetched = isSetting(name) && this.#derived[name] === undefined && present === this.#agreed[path]
    if (isOwn && !isFetched) {
      this.#derived[name] ??= ''
      return false
    }
    if (isOwn) this.#putAside(copy)
    const gainsMode = (): boolean => isExecutable && (statSync(join(this.#dir, copy)).mode & 0o100) === 0
    if (present !== digest || gainsMode())
      this.#replace(copy, content, isSetting(name) ? 0o644 : isExecutable ? 0o700 : 0o600)
    this.#derived[name] = digest
    return true
  }

  /** Forgets a source, and puts its copy aside unless that was edited. */
  drop(name: string): void {
    const copy = `${this.name}/${copyPathOf(this.#dir, name)}`
    if (name in this.#derived && this.#digestOf(copy) === this.#derived[name]) this.#putAside(copy)
    delete this.#derived[name]
  }

  save(): void {
    const earlier = this.#earlier.slice(-EARLIER_MAX)
    writeProgress(join(this.#dir, this.name), { derived: this.#derived, earlier, receivers: this.#receivers })
  }

  #putAside(copy: string): void {
    const target = join(this.#dir, ASIDE_FOLDER, copy)
    mkdirSync(dirname(target), { recursive: true })
    renameSync(join(this.#dir, copy), target)
  }

  #replace(copy: string, content: string | Uint8Array, mode: number): void {
    const before = this.#digestOf(copy)
    if (before !== undefined && Object.keys(this.#agreed).length === 0) this.#earlier.push(before)
    writeDerivedFile(this.#dir, copy, content, mode, this.#done)
  }

  #digestOf(name: string): string | undefined {
    const file = join(this.#dir, name)
    return existsSync(file) ? fileDigest(readFileSync(file)) : undefined
  }
}

/** A folder for containers is never synced. */
const EARLIER_MAX = 1000

/** Writes a derived file, and records that in `done`. */
export function writeDerivedFile(
  dir: string,
  name: string,
  content: string | Uint8Array,
  mode: number,
  done: Derivation,
): void {
  try {
    mkdirSync(dirname(join(dir, name)), { recursive: true })
    replaceFileSync(join(dir, name), content, { mode })
    done.written.push(name)
  } catch (error) {
    throw new CommandFailure(`cannot write ${join(dir, name)}: ${describeFileError(error)}`)
  }
}
