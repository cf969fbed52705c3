import type { ProbedCheck, TlsOptions } from '@windrose/health'
import {
  findLocalFile,
  freshOrLast,
  guardDisk,
  isDiskHang,
  loadSecret,
  type Machine,
  realMachine,
} from '@windrose/system'
import { TokenBucket } from '../token-bucket.ts'

type Reading = Pick<Machine, 'clock' | 'disk'>

/** The files of checks in the local directory of this machine. */
export function openCheckFiles(directory: string | undefined, { clock, disk }: Reading = realMachine): CheckFiles {
  const guarded = guardDisk(disk, clock, directory)
  return new CheckFiles((name) => findLocalFile(guarded, directory, name), { clock, disk: guarded })
}

/**
 * The secrets, certificates and programs that checks name. They may be replaced at any time, so they are looked at before each
 * probe, but at most a few times a second. While the disk hangs, probes go on with what was last read.
 */
export class CheckFiles {
  readonly #texts: LoadedFiles
  readonly #programs: LoadedFiles

  /** `find` gives the path of a name, or rejects with a readable message. */
  constructor(find: (name: string) => Promise<string>, { clock, disk }: Reading = realMachine) {
    this.#programs = new LoadedFiles(clock, async (name) => ({ value: await find(name) }))
    this.#texts = new LoadedFiles(clock, async (name, last) => {
      const path = await find(name)
      try {
        const { ino, size, ctimeMs } = await disk.stat(path)
        const stamp = `${ino} ${size} ${ctimeMs}`
        // A quick second write may leave the time as it is, so only large files, such as bundles of authorities, rely on it.
        return size > SECRET_LIMIT && last?.stamp === stamp ? last : { value: await loadSecret(disk, path), stamp }
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException
        throw isDiskHang(error) ? error : new Error(`cannot read ${name}: ${code ?? message}`)
      }
    })
  }

  /** Reads the files of a check for the other methods, which throw if one is unusable. Undefined if none is due. Never rejects. */
  load(check: ProbedCheck): Promise<unknown> | undefined {
    if (check.type === 'command') return this.#programs.load(check.argv[0])
    const loads = FILES.getOrInsertComputed(check, () => textFilesOf(check as FileSettings)).flatMap(
      (name) => this.#texts.load(name) ?? [],
    )
    return loads.length === 0 ? undefined : Promise.all(loads)
  }

  pathOf(program: string): string {
    return this.#programs.get(program)
  }

  /** The text of a file, without the newline that editors add at the end. */
  textOf(name: string): string {
    return this.#texts.get(name)
  }

  secretOf(name: string): string {
    const secret = this.textOf(name)
    if (secret !== '' && secret.length <= SECRET_LIMIT) return secret
    throw new Error(`the secret in ${name} is ${secret === '' ? 'empty' : 'too long'}`)
  }
}

const SECRET_LIMIT = 4096
const READS_BURST = 20
const READ_MS = 500
const FILES = new WeakMap<ProbedCheck, readonly string[]>()

/** The settings with which any type of check names a file. */
interface FileSettings extends Pick<TlsOptions, 'caFile' | 'certFile' | 'keyFile'> {
  readonly passwordFile?: string
  readonly tokenFile?: string
  readonly tls?: FileSettings
  readonly auth?: FileSettings
}

function textFilesOf({ caFile, certFile, keyFile, passwordFile, tokenFile, tls, auth }: FileSettings): string[] {
  const own = [caFile, certFile, keyFile, passwordFile, tokenFile].filter((name) => name !== undefined)
  return own.concat(tls ? textFilesOf(tls) : [], auth ? textFilesOf(auth) : [])
}

interface Loaded {
  readonly value: string
  readonly stamp?: string
}

type Read = (name: string, last: Loaded | undefined) => Promise<Loaded>

/** The last result of reading each file, by name. */
class LoadedFiles {
  readonly #clock: Reading['clock']
  readonly #read: Read
  readonly #files = new Map<
    string,
    { readonly reads: TokenBucket; readonly read: () => Promise<Loaded>; result?: Loaded | Error }
  >()

  constructor(clock: Reading['clock'], read: Read) {
    this.#clock = clock
    this.#read = read
  }

  load(name: string): Promise<unknown> | undefined {
    const file = this.#files.get(name) ?? {
      reads: new TokenBucket(READS_BURST, READ_MS),
      read: freshOrLast<Loaded>(this.#clock, (last) => this.#read(name, last)),
    }
    const now = this.#clock.monotonicMs()
    this.#files.set(name, file)
    if (!file.reads.tryTake(now) && file.result !== undefined) return undefined
    const take = (result: Loaded | Error): void => {
      file.result = result
    }
    const reading = file.read().then(take, take)
    // A file that many probes use was read a moment ago, and none of them waits for the disk.
    return file.result === undefined || file.reads.has(now, 1 / 4) ? reading : undefined
  }

  get(name: string): string {
    const result = this.#files.get(name)?.result ?? new Error(`${name} was not read`)
    if ('value' in result) return result.value
    throw result
  }
}
