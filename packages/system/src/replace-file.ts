import {
  closeSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { open, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { threadId } from 'node:worker_threads'

/** The new content of a file, while it is written. */
export interface FileDraft {
  /** Adds to the end. */
  writeFile(content: string | Uint8Array): Promise<void>
  /** Overwrites from this offset on. */
  write(text: string, position: number): Promise<unknown>
}

/**
 * Replaces a file in one step: `write` fills a draft beside it, which is flushed and renamed. Readers, and the next start after a
 * crash, find either the old content or the new one. The umask limits `mode`.
 *
 * Resolves when the data is on the disk, which may take long, and rejects with an error of node:fs. Call it for one write at a
 * time per file. If `signal` is aborted before the draft is flushed, the file stays as it is.
 */
export async function replaceFile(
  file: string,
  write: (draft: FileDraft) => Promise<void>,
  mode = 0o666,
  signal?: AbortSignal,
): Promise<void> {
  const draft = draftOf(file)
  await rm(draft, { force: true })
  try {
    await using handle = await open(draft, NEW_FILE, mode)
    await write(handle)
    await handle.sync()
    signal?.throwIfAborted()
    await rename(draft, file)
  } catch (error) {
    // On a full disk, half a file would take the last free space.
    await rm(draft, { force: true })
    throw error
  }
  await open(dirname(file))
    .then((folder) => folder.sync().finally(() => folder.close()))
    .catch(allowUnflushedFolder)
}

interface Access {
  readonly mode: number
  /** By default the user and group of this process. */
  readonly uid?: number
  readonly gid?: number
}

/**
 * `replaceFile` for callers that cannot go on without the file, such as commands. The file keeps its owner, group and mode, because
 * the server that reads it is another user than root. A new file can be read by everybody. Throws an error of node:fs.
 */
export function replaceFileSync(
  file: string,
  content: string | Uint8Array,
  { mode, uid, gid }: Access = statSync(file, { throwIfNoEntry: false }) ?? { mode: 0o644 },
): void {
  const draft = draftOf(file)
  rmSync(draft, { force: true })
  const descriptor = openSync(draft, NEW_FILE, 0o600)
  try {
    writeFileSync(descriptor, content)
    if (uid !== undefined && gid !== undefined) giveTo(descriptor, { mode, uid, gid })
    fchmodSync(descriptor, mode & 0o777)
    fsyncSync(descriptor)
    renameSync(draft, file)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  } finally {
    closeSync(descriptor)
  }
  let folder: number | undefined
  try {
    folder = openSync(dirname(file), 'r')
    fsyncSync(folder)
  } catch (error) {
    allowUnflushedFolder(error)
  } finally {
    if (folder !== undefined) closeSync(folder)
  }
}

/** Never through a link: the folder may belong to another user than root. */
const NEW_FILE = 'wx'

/** Each writer has its own: during a takeover, two processes write the same files. */
function draftOf(file: string): string {
  return `${file}.new-${process.pid}-${threadId}`
}

/** A folder may be closed to reading, and some file systems cannot flush one. The file is replaced all the same. */
function allowUnflushedFolder(error: unknown): void {
  if (!['EACCES', 'EINVAL', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
}

function giveTo(descriptor: number, { mode, uid, gid }: Required<Access>): void {
  const isRoot = process.getuid?.() === 0
  try {
    fchownSync(descriptor, isRoot ? uid : -1, gid)
  } catch (error) {
    // Other users can only choose among their own groups. That harms if only the old group can read the file.
    if (isRoot || (mode & 0o044) === 0o040) throw error
  }
}
