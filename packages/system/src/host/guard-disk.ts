import { dirname, sep } from 'node:path'
import type { FileDraft } from '../replace-file.ts'
import type { Clock } from './clock.ts'
import type { Disk } from './disk.ts'

/**
 * Makes a disk that hangs fail like one that is full, which every caller handles already. A call without progress for five seconds
 * rejects, and so does each further call for its folder until that call has ended. The call itself may still take effect.
 *
 * A call that hangs cannot be cancelled, and occupies one of libuv's four threads, which lookups and crypto need too. So only two
 * calls run at a time, and only one for each folder. All files below `root` count as one folder.
 */
export function guardDisk(disk: Disk, clock: Pick<Clock, 'every'>, root?: string): Disk {
  const queue = new CallQueue(clock)
  const folderOf = (path: string): string =>
    root !== undefined && `${path}${sep}`.startsWith(`${root}${sep}`) ? root : dirname(path)
  const guard =
    <Rest extends unknown[], Result>(call: (path: string, ...rest: Rest) => Promise<Result>) =>
    (path: string, ...rest: Rest): Promise<Result> =>
      queue.run(folderOf(path), () => call(path, ...rest))
  return {
    ...disk,
    stat: guard(disk.stat),
    realPath: guard(disk.realPath),
    list: guard(disk.list),
    read: guard(disk.read),
    makeFolder: guard(disk.makeFolder),
    makePrivateFolder: guard(disk.makePrivateFolder),
    append: guard(disk.append),
    flush: guard(disk.flush),
    touch: guard(disk.touch),
    remove: guard(disk.remove),
    replace: (path, content, mode, signal) =>
      queue.run(folderOf(path), (onProgress) => {
        const watched =
          typeof content === 'function' ? (draft: FileDraft) => content(watch(draft, onProgress)) : content
        return disk.replace(path, watched, mode, signal)
      }),
  }
}

/** Whether an error, or a `ReadProblem`, means that the disk hangs. It then says nothing about the file. */
export function isDiskHang(error: unknown): boolean {
  return (error as NodeJS.ErrnoException | undefined)?.code === HANG_CODE
}

const HANG_CODE = 'ETIMEDOUT'
/** Less than the time for which commands wait for the control API. */
const HANG_SECONDS = 5
/**
 * A call has up to ten steps, and each waits for a turn of this thread. Each turn has one tick at most, and a hang takes many more.
 * So neither a pause of the process nor a slow processor is taken for a hang.
 */
const TICK_MS = 100
const RUNNING_MAX = 2

function watch(draft: FileDraft, onProgress: () => void): FileDraft {
  return {
    writeFile: (content) => draft.writeFile(content).then(onProgress),
    write: (text, position) => draft.write(text, position),
  }
}

interface Call {
  readonly start: (onProgress: () => void) => Promise<void>
  readonly reject: (error: unknown) => void
}

class CallQueue {
  readonly #clock: Pick<Clock, 'every'>
  /** By folder, in the order in which the folders take turns. */
  readonly #waiting = new Map<string, Call[]>()
  readonly #running = new Set<string>()
  readonly #hung = new Set<string>()

  constructor(clock: Pick<Clock, 'every'>) {
    this.#clock = clock
  }

  run<Result>(folder: string, work: (onProgress: () => void) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const call: Call = { start: async (onProgress) => resolve(await work(onProgress)), reject }
      if (this.#waiting.get(folder)?.push(call) === undefined) this.#waiting.set(folder, [call])
      this.#dispatch()
    })
  }

  #dispatch(): void {
    for (const [folder, calls] of this.#waiting) {
      if (this.#hung.has(folder) || this.#hung.size === RUNNING_MAX) {
        this.#waiting.delete(folder)
        for (const { reject } of calls) reject(this.#hangError())
      } else if (this.#running.size === RUNNING_MAX) {
        if (this.#hung.size === 0) return
      } else if (!this.#running.has(folder)) {
        const call = calls.shift()!
        this.#waiting.delete(folder)
        if (calls.length > 0) this.#waiting.set(folder, calls)
        void this.#start(folder, call)
      }
    }
  }

  async #start(folder: string, { start, reject }: Call): Promise<void> {
    this.#running.add(folder)
    let ticks = 0
    const cancel = this.#clock.every(TICK_MS, () => {
      if (++ticks !== (1000 * HANG_SECONDS) / TICK_MS) return
      this.#hung.add(folder)
      reject(this.#hangError())
      this.#dispatch()
    })
    await start(() => {
      ticks = 0
    }).catch(reject)
    cancel()
    this.#running.delete(folder)
    this.#hung.delete(folder)
    this.#dispatch()
  }

  #hangError(): Error {
    const message = `the disk of ${[...this.#hung].join(' and ')} has not responded for ${HANG_SECONDS} s`
    return Object.assign(new Error(message), { code: HANG_CODE })
  }
}
