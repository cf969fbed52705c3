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

type Reading = Pick<Machine, 'clock' | 'disk'>

/** The files of checks in the local directory of this machine. */
export function openCheckFiles(directory: string | undefined, { clock, disk }: Reading = realMachine): CheckFiles {
  const guarded = guardDisk(disk, clock, directory)
  return new CheckFiles((name) => findLocalFile(guarded, directory, name), { clock, disk: guarded })
}

/**
 * The secrets, certificates and programs that checks name. They may be replaced at any time, so they are looked at before each
 * probe. While the disk hangs, probes go on with what was last read.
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

  /** Reads the files of a check for the other methods, which throw if one is unusable. Undefined if it has none. Never rejects. */
  load(check: ProbedCheck): Promise<unknown> | undefined {
    if (check.type === 'command') return this.#programs.load(check.argv[0])
    const names = textFilesOf(check as FileSettings)
    return names.length === 0 ? undefined : Promise.all(names.map((name) => this.#texts.load(name)))
  }

  pathOf(program: string): string {
    return this.#programs.get(program)
  }

  /** Without the newline that editors add at the end. */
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
  readonly #files = new Map<string, { readonly read: () => Promise<Loaded>; result?: Loaded | Error }>()

  constructor(clock: Reading['clock'], read: Read) {
    this.#clock = clock
    this.#read = read
  }

  async load(name: string): Promise<void> {
    const file = this.#files.get(name) ?? { read: freshOrLast<Loaded>(this.#clock, (last) => this.#read(name, last)) }
    this.#files.set(name, file)
    file.result = await file.read().catch((error: Error) => error)
  }

  get(name: string): string {
    const result = this.#files.get(name)?.result ?? new Error(`${name} was not read`)
    if ('value' in result) return result.value
    throw result
  }
}
